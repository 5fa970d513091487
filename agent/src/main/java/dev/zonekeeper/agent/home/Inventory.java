package dev.zonekeeper.agent.home;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.Copies;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What {@code inventory.json} says: how far the zone files of a member have been.
 *
 * @param number one more with each inventory of this disk; 0 before the first
 * @param serials up to where each zone file led, with its journal, by its name
 */
public record Inventory(long number, Map<String, ZoneSerial> serials) {
  private static final Logger LOG = LoggerFactory.getLogger(Inventory.class);
  private static final JsonMapper JSON = new JsonMapper();

  public Inventory {
    serials = Copies.of(serials);
  }

  /** Reads it. One that is not there, or is damaged, vouches for nothing: it has number 0. */
  public static Inventory read(Path file) throws IOException {
    try {
      JsonNode json = JSON.readTree(Files.readAllBytes(file));
      Map<String, ZoneSerial> serials = new HashMap<>();
      json.path("serials")
          .forEachEntry((name, serial) -> serials.put(name, new ZoneSerial(serial.asLong())));
      return new Inventory(json.path("number").asLong(), serials);
    } catch (NoSuchFileException
        | JacksonException
        | CharConversionException
        | IllegalArgumentException e) {
      LOG.debug("no inventory", e);
      return new Inventory(0, Map.of());
    }
  }

  /** Durable when this returns. */
  public void write(Path file) throws IOException {
    ObjectNode json = JSON.createObjectNode().put("number", number);
    ObjectNode all = json.putObject("serials");
    new TreeMap<>(serials).forEach((name, serial) -> all.put(name, serial.value()));
    AtomicFile.write(file, JSON.writeValueAsBytes(json), "rw-r--r--");
  }

  /** The names of the files that do not lead as far now as they did (RFC 1982). */
  public Set<String> older(Map<String, ZoneSerial> now) {
    Set<String> older = new TreeSet<>(now.keySet());
    older.removeIf(name -> !serials.getOrDefault(name, now.get(name)).isAfter(now.get(name)));
    return older;
  }
}
