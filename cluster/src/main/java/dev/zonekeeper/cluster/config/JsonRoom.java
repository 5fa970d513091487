package dev.zonekeeper.cluster.config;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.zonekeeper.dns.net.Heap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How much JSON a process can parse and go on working: some other file may be in the place of ours.
 *
 * @param heap in bytes
 */
record JsonRoom(long heap) {
  static final JsonRoom OF_THIS_PROCESS = new JsonRoom(Heap.planned());

  private static final int HEAP_PER_BYTE = 16;

  /** One takes up to a third of that in the tree. */
  private static final int HEAP_PER_TOKEN = 200;

  private static final JsonFactory TOKENS =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  /** Of an agent that begins with so many zones, less what its collector keeps free. */
  static JsonRoom ofAgent(int zones) {
    long heap = (long) ZoneMemory.heapMib(zones) << 20;
    return new JsonRoom(heap - heap / 29);
  }

  /** What the file has, if that fits. */
  byte[] content(Path file) throws IOException, ConfigException {
    checkSize(file, Files.size(file));
    byte[] content = Files.readAllBytes(file);
    check(file, content);
    return content;
  }

  /** Returns if this content of the file fits. */
  void check(Path file, byte[] content) throws IOException, ConfigException {
    checkSize(file, content.length);
    long most = heap / HEAP_PER_TOKEN;
    try (JsonParser parser = TOKENS.createParser(content)) {
      for (long count = 1; parser.nextToken() != null; count++) {
        if (count > most) {
          throw ConfigException.at(
              file, "", "expected " + most + " names, values and brackets at most");
        }
      }
    } catch (JsonProcessingException broken) {
      // Who parses it gets no further, and says why.
    }
  }

  private void checkSize(Path file, long size) throws ConfigException {
    long most = heap / HEAP_PER_BYTE;
    if (size > most) {
      throw ConfigException.at(
          file, "", "expected %d KiB at most, found %d".formatted(most >> 10, size >> 10));
    }
  }
}
