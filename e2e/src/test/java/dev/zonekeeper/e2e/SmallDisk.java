package dev.zonekeeper.e2e;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** A member's data folder on a small file system of its own, which can be filled. Needs root. */
final class SmallDisk implements AutoCloseable {
  private static final int CHUNK = 64 * 1024;

  /** Many more than a member has. */
  private static final int FILES = 4096;

  private final LocalCluster cluster;
  private final String member;
  private final Path data;
  private final Path aside;

  private SmallDisk(LocalCluster cluster, String member) {
    this.cluster = cluster;
    this.member = member;
    this.data = cluster.agent(member).data();
    this.aside = data.resolveSibling("data-aside");
  }

  /** Puts the member's data on the small disk and brings the cluster back to whole. */
  static SmallDisk under(LocalCluster cluster, String member) {
    assumeTrue("root".equals(System.getProperty("user.name")), "only root may mount a tmpfs");
    SmallDisk disk = new SmallDisk(cluster, member);
    cluster.kill(member, What.BOTH, Signal.KILL);
    run("mv", disk.data.toString(), disk.aside.toString());
    run("mkdir", disk.data.toString());
    Program.Outcome mounted =
        Program.of(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "size=64m,nr_inodes=" + FILES,
                "tmpfs",
                disk.data.toString())
            .run();
    run("cp", "-a", disk.aside + "/.", disk.data.toString());
    cluster.start(member);
    cluster.awaitWhole();
    assumeTrue(mounted.exit() == 0, () -> "no tmpfs can be mounted here: " + mounted);
    return disk;
  }

  /** Until not one byte more fits. */
  void fill() {
    byte[] zeros = new byte[CHUNK];
    try (OutputStream out = Files.newOutputStream(filler(), CREATE, APPEND)) {
      for (int size = CHUNK; size > 0; ) {
        size = writes(out, size == CHUNK ? zeros : Arrays.copyOf(zeros, size)) ? size : size / 2;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Until so many bytes are left. */
  void fillAllBut(int bytes) throws IOException {
    Files.write(filler(), new byte[Math.toIntExact(data.toFile().getUsableSpace() - bytes)]);
  }

  /** There is room, and not for one more file: so are quotas, and file systems without inodes. */
  void useUpFiles() {
    try {
      Files.createDirectories(filler());
      for (int i = 0; i < FILES; i++) {
        Files.createTempFile(filler(), "", "");
      }
      throw new AssertionError("there is room for any number of files");
    } catch (FileSystemException full) {
      // as it shall be
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A member makes room: it deletes removed zones, and puts new files in the place of old ones. */
  void stayFull() {
    if (Files.isDirectory(filler())) {
      useUpFiles();
    } else {
      fill();
    }
  }

  private static boolean writes(OutputStream out, byte[] bytes) {
    try {
      out.write(bytes);
      return true;
    } catch (IOException full) {
      return false;
    }
  }

  /** Gives the room back. */
  void free() {
    run("rm", "-r", filler().toString());
  }

  private Path filler() {
    return data.resolve("filler");
  }

  /** Puts the data back where it was. */
  @Override
  public void close() {
    cluster.kill(member, What.BOTH, Signal.KILL);
    run("rm", "-rf", aside.toString(), filler().toString());
    run("cp", "-a", data.toString(), aside.toString());
    await("nobody uses the disk")
        .atMost(LocalCluster.HEALING)
        .until(() -> Program.of("umount", data.toString()).run().exit() == 0);
    run("rmdir", data.toString());
    run("mv", aside.toString(), data.toString());
    cluster.start(member);
  }

  private static void run(String... command) {
    Program.of(command).run().expect(0);
  }
}
