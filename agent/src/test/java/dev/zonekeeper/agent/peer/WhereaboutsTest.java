package dev.zonekeeper.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.config.AnswerOptions;
import dev.zonekeeper.cluster.config.ClusterFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WhereaboutsTest {
  @TempDir private Path folder;

  private static InetSocketAddress at(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** As after a start, with a file that has the members of these numbers. */
  private Whereabouts started(int... numbers) {
    List<ClusterFile.Member> members =
        IntStream.of(numbers)
            .mapToObj(n ->
                new ClusterFile.Member(
                    "primary-" + n,
                    ClusterFile.Kind.PRIMARY,
                    at(100 + n),
                    at(200 + n),
                    at(300 + n),
                    List.of()))
            .toList();
    ClusterFile file =
        new ClusterFile(
            "demo", 1, members, List.of(), List.of(), Optional.empty(), AnswerOptions.NONE, 0);
    return new Whereabouts(() -> file, List.of(at(200)), Optional.of(folder.resolve("peers")));
  }

  @Test
  void a_member_that_was_taken_out_of_the_file_is_found_after_a_restart() {
    List<InetSocketAddress> before = started(0, 1).of("primary-1");

    assertThat(started(0).of("primary-1")).hasSize(1).isEqualTo(before);
  }

  @Test
  void but_not_from_a_copy_of_the_folder(@TempDir Path copy) throws IOException {
    assertThat(started(0, 1).of("primary-1")).hasSize(1);

    Files.copy(folder.resolve("peers"), copy.resolve("peers"));
    folder = copy;

    assertThat(started(0).of("primary-1")).isEmpty();
  }

  @Test
  void a_member_is_found_that_only_others_have_read_of() {
    Whereabouts missedIt = started(0);
    assertThat(missedIt.of("primary-1")).isEmpty();

    List<InetSocketAddress> known = started(0, 1).of("primary-1");

    assertThat(missedIt.of("primary-1")).hasSize(1).isEqualTo(known);
  }
}
