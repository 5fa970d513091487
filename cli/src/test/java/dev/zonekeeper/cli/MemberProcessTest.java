package dev.zonekeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.MemberProcess;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberProcessTest {
  /**
   * Its first thread ends at TERM; another keeps a port for a while, as one does at a slow disk.
   */
  private static final String LINGERS =
      """
      import ctypes, os, signal, socket, threading, time
      signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
      port = socket.create_server(("127.0.0.1", 0))
      ending = threading.Event()
      threading.Thread(target=lambda: (ending.wait(), time.sleep(1), os._exit(0))).start()
      print(port.getsockname()[1], flush=True)
      signal.sigwait([signal.SIGTERM])
      ending.set()
      ctypes.CDLL(None).pthread_exit(None)
      """;

  @TempDir private Path temp;

  @Test
  void aMemberIsStoppedOnlyWhenItsLastThreadHasEnded() throws Exception {
    Path python = Path.of("/usr/bin/python3");
    assumeTrue(Files.isExecutable(python), "python3 is not installed");
    ClusterFolder.MemberFolder member = new ClusterFolder(temp).member("primary-0");
    Process agent =
        new ProcessBuilder(python.toString(), "-c", LINGERS, member.root().toString()).start();
    int port = Integer.parseInt(agent.inputReader(UTF_8).readLine());
    Files.createDirectories(member.run());
    Files.writeString(member.agentPid(), agent.pid() + "\n");

    assertThat(new MemberProcess(member).stop()).isTrue();

    assertThatCode(() -> new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close())
        .doesNotThrowAnyException();
  }
}
