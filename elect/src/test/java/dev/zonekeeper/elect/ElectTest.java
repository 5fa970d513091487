package dev.zonekeeper.elect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real processes with a lease in a file. Their program holds a lock while it runs, as does a child
 * of it that has gone its own ways; who finds the lock taken says so.
 */
@EnabledOnOs(OS.LINUX)
class ElectTest {
  private static final Duration SOON = Duration.ofSeconds(60);

  private static final String PROGRAM =
      """
      exec 9>lock; flock -n 9 || { echo "$NAME found another one" >>trouble; exit 9; }
      trap 'echo "$NAME ends" >>story; exit 7' TERM
      trap 'echo "$NAME reads its configuration" >>story' HUP
      setsid sleep 600 &
      echo "$NAME leads $ZONEKEEPER_TERM" >>story
      while [ ! -e "end-$NAME" ]; do sleep 0.05; done
      exit 5
      """;

  @TempDir private Path folder;
  private final List<Replica> replicas = new ArrayList<>();
  private List<String> container = List.of();

  @BeforeEach
  void aProgram() throws IOException {
    Files.writeString(folder.resolve("program"), PROGRAM);
    Files.createFile(folder.resolve("story"));
  }

  @AfterEach
  void never_were_there_two() throws Exception {
    for (Replica replica : replicas) {
      replica.close();
    }
    assertThat(folder.resolve("trouble")).doesNotExist();
  }

  private Replica start(String name, String... options) throws IOException {
    return start(name, Map.of(), options);
  }

  private Replica start(String name, Map<String, String> environment, String... options)
      throws IOException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--lease-file", folder.resolve("lease").toString()));
    arguments.addAll(List.of(options));
    if (arguments.stream().noneMatch(option -> option.startsWith("--lease-duration"))) {
      arguments.addAll(List.of("--lease-duration=4", "--renew-deadline=2", "--retry-period=0.5"));
    }
    if (!arguments.contains("--dir")) {
      arguments.addAll(
          List.of("--", "bash", "-c", "cd '" + folder + "'; NAME=" + name + "; . ./program"));
    }
    Replica replica = Replica.start(container, folder, name, environment, arguments);
    replicas.add(replica);
    return replica;
  }

  private void awaitStory(String part) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(Files.readString(folder.resolve("story"))).as(this::outputs).contains(part));
  }

  /** Which term it is depends on the machine: on a busy one a replica may lose one, and go on. */
  private void awaitHigherTerm(String part) throws IOException {
    awaitStory(part);
    List<Long> terms =
        Files.readAllLines(folder.resolve("story")).stream()
            .filter(line -> line.contains(" leads "))
            .map(line -> Long.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
            .toList();
    assertThat(terms).hasSizeGreaterThan(1).isSorted().doesNotHaveDuplicates();
  }

  private String outputs() {
    return replicas.stream().map(Replica::output).toList().toString();
  }

  @Test
  void who_is_told_to_end_ends_its_program_first_and_the_next_one_leads() throws Exception {
    // Where the lease is about to run out the program is killed, and not told: so it is a long one.
    Replica a = start("a", "--lease-duration=40", "--renew-deadline=20", "--retry-period=0.5");
    awaitStory("a leads 2");
    String http = freeAddress();
    start("b", "--http", http);
    await().atMost(SOON).until(() -> outputs().contains("stands by: a_"));
    assertThat(ask(http, "leader")).isEqualTo(503);
    assertThat(ask(http, "candidate")).isEqualTo(200);

    Replica.signal(a.shell(), "HUP");
    awaitStory("a reads its configuration");
    Replica.signal(a.shell(), "TERM");

    awaitHigherTerm("a ends\nb leads");
    assertThat(a.exit(20)).as("the program's exit code").isEqualTo(Optional.of(7));
    await().atMost(SOON).until(() -> ask(http, "leader") == 200);
  }

  @Test
  void requests_that_never_end_do_not_end_a_replica() throws Exception {
    String http = freeAddress();
    start("a", "--http", http);
    awaitStory("a leads");
    URI at = URI.create("http://" + http);
    String headers =
        IntStream.range(0, 170).mapToObj("a%d: b\r\n"::formatted).collect(Collectors.joining());
    String request = "POST /readyz/leader HTTP/1.1\r\nContent-Length: 9\r\n" + headers + "\r\n";

    List<Socket> clients = new ArrayList<>();
    try {
      for (int i = 0; i < 480; i++) {
        clients.add(new Socket(at.getHost(), at.getPort()));
        clients.getLast().getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      }
      clients.forEach(ElectTest::awaitEnd);
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }

    assertThat(ask(http, "leader")).isEqualTo(200);
  }

  private static void awaitEnd(Socket client) {
    try {
      client.setSoTimeout((int) SOON.toMillis());
      client.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      // the server has not read all
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Not on 127.0.0.1, where any connection of another test may take the port meanwhile. */
  private static String freeAddress() throws IOException {
    String host = "127.254.18.1";
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral(host))) {
      return host + ":" + socket.getLocalPort();
    }
  }

  private static int ask(String address, String what) throws IOException {
    URI uri = URI.create("http://" + address + "/readyz/" + what);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    connection.setReadTimeout((int) SOON.toMillis());
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }

  @Test
  void a_program_that_ends_by_itself_ends_the_replica_with_its_code() throws Exception {
    Replica a = start("a");
    awaitStory("a leads");
    Files.createFile(folder.resolve("end-a"));

    assertThat(a.exit(20)).isEqualTo(Optional.of(5));
    start("b");
    awaitStory("b leads");
  }

  @Test
  void the_program_ends_in_time_when_java_stands_still_or_is_killed() throws Exception {
    Replica a = start("a");
    awaitStory("a leads");
    Replica b = start("b");
    await().atMost(SOON).until(() -> outputs().contains("stands by: a_"));

    Replica.signal(a.java(), "STOP");
    awaitHigherTerm("a ends\nb leads");
    Replica.signal(a.java(), "CONT");
    await().atMost(SOON).until(() -> a.output().contains("stands by: b_"));

    Replica.signal(b.java(), "KILL");
    awaitHigherTerm("b ends\na leads");
    assertThat(b.exit(20)).isEqualTo(Optional.of(137));
  }

  @Test
  void the_program_is_killed_when_what_runs_it_stands_still_or_is_killed() throws Exception {
    Replica a = start("a");
    awaitStory("a leads");
    Replica b = start("b");

    Replica.signal(a.shell(), "STOP");
    awaitHigherTerm("b leads");

    start("c");
    Replica.signal(b.shell(), "KILL");
    awaitHigherTerm("c leads");
  }

  @Test
  void a_daemon_is_killed_when_the_first_process_of_its_container_stands_still() throws Exception {
    assumeTrue(
        new ProcessBuilder("unshare", "-pf", "--mount-proc", "true").start().waitFor() == 0,
        "needs namespaces");
    Files.writeString(
        folder.resolve("program"),
        PROGRAM.replace("setsid sleep 600 &", "setsid -f env -i /bin/sleep 600"));
    container = List.of("unshare", "-pf", "--mount-proc", "--kill-child");
    Replica a = start("a");
    awaitStory("a leads");
    start("b");

    Replica.signal(a.shell().children().findFirst().orElseThrow(), "STOP");
    awaitStory("b leads");
  }

  @Test
  void in_a_container_the_program_leaves_processor_time_to_those_who_end_it() throws Exception {
    Files.writeString(folder.resolve("program"), "echo \"$NAME is nice by $(nice)\" >>story");

    start("a", Map.of("KUBERNETES_SERVICE_HOST", "192.0.2.1"));

    awaitStory("a is nice by 19");
  }

  @Test
  void where_proc_may_hide_the_program_none_is_started() throws Exception {
    assumeTrue(
        new ProcessBuilder("unshare", "-pf", "--mount-proc", "true").start().waitFor() == 0,
        "needs namespaces");
    Process hidden =
        new ProcessBuilder(
                "unshare",
                "-pf",
                "--mount-proc",
                "bash",
                "-c",
                "mount -o remount,hidepid=2 /proc && setpriv --reuid=65534 --regid=65534 --clear-groups bash -c \"$0\" elect false none -- true",
                Files.readString(Path.of("../scripts/elect")))
            .redirectErrorStream(true)
            .start();

    assertThat(hidden.inputReader().readAllAsString()).contains("/proc is mounted with hidepid");
    assertThat(hidden.waitFor()).isEqualTo(2);
  }

  @Test
  void nor_where_the_states_of_another_user_could_not_be_deleted() throws Exception {
    assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "needs root");
    Files.setAttribute(Files.createFile(folder.resolve("lease")), "unix:uid", 65_534);
    Files.setAttribute(folder, "unix:mode", 01777);

    assertThat(start("a").exit(20)).isEqualTo(Optional.of(2));
  }

  /** A shell with job control leaves its loops when that signal stops one of its jobs. */
  @Test
  void a_program_that_is_suspended_for_a_while_goes_on() throws Exception {
    Replica a = start("a");
    awaitStory("a leads");
    ProcessHandle java = a.java();
    ProcessHandle program =
        a.shell().children().filter(child -> !child.equals(java)).findFirst().orElseThrow();

    Replica.signal(program, "TSTP");
    long before = changesOfTheLease();
    await("the lease is renewed").atMost(SOON).until(() -> changesOfTheLease() > before + 4);
    Replica.signal(program, "CONT");

    Files.createFile(folder.resolve("end-a"));
    assertThat(a.exit(20)).isEqualTo(Optional.of(5));
  }

  private long changesOfTheLease() throws IOException {
    try (FileLease lease = new FileLease(folder.resolve("lease"), Instant.EPOCH)) {
      return Long.parseLong(lease.read().orElseThrow().version());
    }
  }

  @Test
  void what_a_killed_replica_has_left_is_gone_before_another_one_leads() throws Exception {
    Replica a = start("a");
    awaitStory("a leads");
    a.close(); // kills Java and the shell, and the program, but not its child

    start("b");
    awaitStory("b leads");
  }

  /** As cron starts its jobs: nothing but their parents tells whose they are. */
  @Test
  void a_job_that_nothing_marks_is_ended_with_its_parent() throws Exception {
    Files.writeString(
        folder.resolve("program"),
        """
        exec 9>lock; flock -n 9 || { echo "$NAME found another one" >>trouble; exit 9; }
        (setsid env -i /bin/bash -c 'echo >job; exec /bin/sleep 600'; echo never) &
        until [ -e job ]; do sleep 0.05; done
        echo "$NAME leads $ZONEKEEPER_TERM" >>story
        wait
        """);
    Replica a = start("a");
    awaitStory("a leads");
    start("b");

    Replica.signal(a.shell(), "TERM");
    awaitStory("b leads");
  }

  @Test
  void what_a_job_starts_while_it_is_ended_is_ended_with_it() throws Exception {
    Files.writeString(
        folder.resolve("program"),
        """
        exec 9>lock; flock -n 9 || { echo "$NAME found another one" >>trouble; exit 9; }
        job='trap "/bin/sleep 0.5; /bin/sleep 60" TERM; echo >job; /bin/sleep 600 & wait'
        [ "$NAME" = b ] || (setsid env -i /bin/bash -c "$job"; echo never) &
        until [ -e job ]; do sleep 0.05; done
        echo "$NAME leads $ZONEKEEPER_TERM" >>story
        sleep 600
        """);
    Replica a = start("a", "--stop-within=2");
    awaitStory("a leads");
    start("b");

    Replica.signal(a.shell(), "TERM");
    awaitStory("b leads");
  }

  @Test
  void jobs_that_replace_their_children_are_killed_with_all_of_them() throws Exception {
    Files.writeString(
        folder.resolve("program"),
        """
        exec 9>lock; flock -n 9 || { echo "$NAME found another one" >>trouble; exit 9; }
        job='trap "" TERM; while :; do /bin/sleep 60; done'
        [ "$NAME" = b ] || for _ in {1..20}; do setsid env -i /bin/bash -c "$job" & done
        echo "$NAME leads $ZONEKEEPER_TERM" >>story
        sleep 600
        """);
    Replica a = start("a", "--stop-within=2");
    awaitStory("a leads");
    start("b");
    await().atMost(SOON).until(() -> outputs().contains("stands by: a_"));

    Replica.signal(a.shell(), "TERM");
    awaitStory("b leads");
  }

  @Test
  void a_program_may_be_hundreds_of_processes_deep() throws Exception {
    Files.writeString(
        folder.resolve("program"),
        """
        exec 9>lock; flock -n 9 || { echo "$NAME found another one" >>trouble; exit 9; }
        below() {
          if [ "$1" = 0 ]; then echo "$NAME leads" >>story; sleep 600; else (below $(($1 - 1))); fi
        }
        [ "$NAME" = a ] && below 200 || below 0
        """);
    // Where it takes most of the lease to find them all, they get KILL in the place of TERM.
    Replica a = start("a", "--lease-duration=12", "--renew-deadline=8", "--retry-period=0.5");
    awaitStory("a leads");
    start("b");
    await().atMost(SOON).until(() -> outputs().contains("stands by: a_"));

    Replica.signal(a.shell(), "TERM");

    awaitStory("b leads");
    assertThat(a.exit(20)).isEqualTo(Optional.of(143));
  }

  @Test
  void a_job_is_ended_that_is_begun_while_the_program_ends() throws Exception {
    Files.writeString(
        folder.resolve("program"),
        """
        exec 9>lock; flock -n 9 || { echo "$NAME found another one" >>trouble; exit 9; }
        trap 'sleep 0.5; setsid env -i /bin/sleep 60 & sleep 3; exit' TERM
        echo "$NAME leads $ZONEKEEPER_TERM" >>story
        sleep 600 & wait
        """);
    Replica a = start("a");
    awaitStory("a leads");
    start("b");

    Replica.signal(a.shell(), "TERM");
    awaitStory("b leads");
  }

  @Test
  void so_is_one_of_a_helper_that_a_script_has_left_in_the_background() throws Exception {
    Files.writeString(
        folder.resolve("program"),
        """
        exec 9>lock; flock -n 9 || { echo "$NAME found another one" >>trouble; exit 9; }
        ( (setsid env -i /bin/bash -c 'echo >job; exec /bin/sleep 60'; echo never) &)
        until [ -e job ]; do sleep 0.05; done
        echo "$NAME leads $ZONEKEEPER_TERM" >>story
        sleep 600
        """);
    Replica a = start("a");
    awaitStory("a leads");
    start("b");

    Replica.signal(a.shell(), "TERM");
    awaitStory("b leads");
  }

  /** A scheduler that crashes leaves its jobs to nobody. */
  @Test
  void a_job_is_ended_though_its_parent_has_ended_by_itself() throws Exception {
    Files.writeString(
        folder.resolve("program"),
        """
        exec 9>lock; flock -n 9 || { echo "$NAME found another one" >>trouble; exit 9; }
        (setsid env -i /bin/bash -c 'echo >job; exec /bin/sleep 600'; echo never) &
        until [ -e job ]; do sleep 0.05; done
        echo "$NAME leads $ZONEKEEPER_TERM" >>story
        [ "$NAME" = b ] || sleep 3
        [ "$NAME" = b ] || kill -KILL $$
        wait
        """);
    Replica a = start("a");
    awaitStory("a leads");
    start("b");

    assertThat(a.exit(30)).isEqualTo(Optional.of(137));
    awaitStory("b leads");
  }

  @Test
  void the_program_has_the_environment_that_the_replica_was_given() throws Exception {
    Files.writeString(
        folder.resolve("program"),
        """
        echo "$state $term $command $given ${known-none}" >>story
        sleep 600
        """);
    Map<String, String> odd =
        Map.of("state", "Texas", "term", "winter", "command", "ls -l", "given", "a 'b' \"c\"\n$d");
    Replica a = start("a", odd);

    awaitStory("Texas winter ls -l a 'b' \"c\"");
    assertThat(folder.resolve("story")).content().contains("none");
    Replica.signal(a.shell(), "TERM");
    assertThat(a.exit(20)).isNotEmpty();
  }

  @Test
  void what_the_environment_tells_shells_does_not_keep_a_replica_from_handing_over()
      throws Exception {
    Map<String, String> forShells =
        Map.of("FUNCNEST", "2", "SHELLOPTS", "noglob", "BASH_FUNC_kill%%", "() { :; }");
    Replica a = start("a", forShells);
    awaitStory("a leads 2");
    start("b");

    Replica.signal(a.shell(), "TERM");

    awaitHigherTerm("a ends\nb leads");
  }

  /** As some supervisors start their programs. */
  @Test
  void without_any_input_and_output_the_exit_code_is_the_programs() throws Exception {
    Process closed =
        new ProcessBuilder(
                "bash",
                "-c",
                "exec \"$@\" <&- >&- 2>&-",
                "bash",
                Path.of("../scripts/elect").toAbsolutePath().normalize().toString(),
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                Replica.javaArguments(folder).toString(),
                "--lease-file",
                folder.resolve("lease").toString(),
                "--",
                "sh",
                "-c",
                "exit 7")
            .start();
    try {
      assertThat(closed.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(closed.exitValue()).isEqualTo(7);
    } finally {
      closed.destroyForcibly();
    }
  }

  /** Linux calls such a process a zombie, though its other threads work on. */
  @Test
  void a_child_whose_first_thread_has_ended_is_ended_like_any_other() throws Exception {
    Files.writeString(
        folder.resolve("program"), PROGRAM.replace("setsid sleep 600", "python3 threads.py"));
    Files.writeString(
        folder.resolve("threads.py"),
        """
        import ctypes, signal, threading, time
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        threading.Thread(target=time.sleep, args=(600,)).start()
        open('threads', 'w').close()
        ctypes.CDLL(None).pthread_exit(None)
        """);
    Replica a = start("a");
    awaitStory("a leads");
    await().atMost(SOON).until(() -> folder.resolve("threads").toFile().exists());
    start("b");

    Replica.signal(a.shell(), "TERM");
    awaitStory("b leads");
  }

  /** Two that are called like leftovers, by chance or in another container. */
  @Test
  void a_process_that_is_no_leftover_is_left_alone() throws Exception {
    List<Process> others = new ArrayList<>();
    for (String mark : List.of("true", "99999999.1.1.1")) {
      ProcessBuilder other = new ProcessBuilder("sleep", "1000");
      other.environment().put("ZONEKEEPER_ELECT", mark);
      others.add(other.start());
    }
    try {
      start("a");
      awaitStory("a leads");
      assertThat(others).allMatch(Process::isAlive);
    } finally {
      others.forEach(Process::destroyForcibly);
    }
  }

  @Test
  void beside_another_program_files_and_scripts_say_who_leads() throws Exception {
    Path files = Files.createDirectory(folder.resolve("files"));
    String told = "echo \"$0 told $(cat '%s/role')\" >>'%s/story'".formatted(files, folder);
    Replica a =
        start(
            "a",
            "--dir",
            files.toString(),
            "--on-lead",
            "echo lead $ZONEKEEPER_TERM >>'" + folder + "/story'",
            "--on-follow",
            told);
    awaitStory("told standby\nlead 2");
    await().atMost(SOON).until(() -> Files.exists(files.resolve("ready")));
    assertThat(files.resolve("role")).hasContent("leader");

    Files.delete(files.resolve("ready")); // as a program that clears the folder at its start
    Files.delete(files.resolve("role"));
    await("they come again").atMost(SOON).until(() -> Files.exists(files.resolve("ready")));
    assertThat(files.resolve("role")).hasContent("leader");

    Replica.signal(a.java(), "STOP");
    await("a file that nobody can vouch for is gone")
        .atMost(SOON)
        .until(() -> Files.notExists(files.resolve("ready")));
    awaitStory("lead 2\nbash told standby");
    assertThat(files.resolve("role")).hasContent("standby");
  }

  /** As when the shell stood still while orders came. A script gives them here, in Java's place. */
  @Test
  void an_order_that_is_read_after_the_end_of_its_term_makes_no_ready_file() throws Exception {
    Files.writeString(
        folder.resolve("@orders"),
        """
        hear() { while read -r word _; do [ "$word" != "$1" ] || return 0; done; exit 1; }
        exec >&3
        never=$((1 << 60))
        echo "files $PWD"
        echo "lead 2 $never $never"
        hear running
        echo "end 1000"
        hear ended
        echo "lead 2 $never $never running"
        hear here
        """);
    String script = Path.of("../scripts/elect").toAbsolutePath().normalize().toString();
    Process shell = new ProcessBuilder(script, "bash", "orders").directory(folder.toFile()).start();
    try {
      assertThat(shell.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(folder.resolve("role")).hasContent("standby");
      assertThat(folder.resolve("ready")).doesNotExist();
    } finally {
      shell.destroyForcibly();
    }
  }

  /** Its exit code is nobody's business: the replica has to hear of its next term. */
  @Test
  void a_script_that_fails_when_the_time_is_over_keeps_nobody_from_leading_again()
      throws Exception {
    Path files = Files.createDirectory(folder.resolve("files"));
    // The first time is at the start. The second time it hangs, so that it has to be killed.
    String script =
        "cd '" + folder + "'; echo >>calls; [ $(wc -l <calls) != 2 ] || sleep 100; false";
    Replica a = start("a", "--dir", files.toString(), "--on-follow", script);
    await().atMost(SOON).until(() -> Files.exists(files.resolve("ready")));

    Replica.signal(a.java(), "STOP");
    await().atMost(SOON).until(() -> Files.readAllLines(folder.resolve("calls")).size() == 3);
    Replica.signal(a.java(), "CONT");

    await().atMost(SOON).until(() -> Files.exists(files.resolve("ready")));
  }

  @Test
  void what_is_left_of_on_follow_is_gone_before_on_lead_begins() throws Exception {
    String here = "cd '" + folder + "'; ";
    start(
        "a",
        "--dir",
        folder.toString(),
        "--on-follow",
        here + "exec 9>lock; flock 9; sleep 600 &",
        "--on-lead",
        here + "flock -n lock true || echo left >trouble; echo a leads >>story");

    awaitStory("a leads");
  }

  @Test
  void on_follow_comes_after_all_of_an_on_lead_that_was_told_to_end() throws Exception {
    Files.writeString(
        folder.resolve("promote"),
        "trap : TERM; echo begun >>story; sleep 600 & wait; trap '' TERM; sleep 1; echo promoted >>story");
    String here = "cd '" + folder + "'; ";
    Replica a =
        start(
            "a",
            "--dir",
            folder.toString(),
            "--on-lead",
            here + "bash promote && true",
            "--on-follow",
            here + "echo demoted >>story");
    awaitStory("begun");

    Replica.signal(a.shell(), "TERM");

    assertThat(a.exit(SOON.toSeconds())).isNotEmpty();
    assertThat(folder.resolve("story")).content().endsWith("demoted\n");
  }

  /** As one that asks at the terminal. */
  @Test
  void a_replica_whose_script_stands_still_ends() throws Exception {
    Replica a = start("a", "--dir", folder.toString(), "--on-lead", "kill -STOP 0");

    assertThat(a.exit(SOON.toSeconds())).as(a::output).contains(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ABRT", "KILL"})
  void no_file_says_that_it_leads_when_what_writes_them_has_ended(String signal) throws Exception {
    Path files = Files.createDirectory(folder.resolve("files"));
    Replica a = start("a", "--dir", files.toString());
    await().atMost(SOON).until(() -> Files.exists(files.resolve("ready")));

    ProcessHandle java = a.java();

    Replica.signal(a.shell(), signal);

    await("Java has given the lease back")
        .atMost(SOON)
        .until(() -> java.info().command().isEmpty());
    assertThat(files).isEmptyDirectory();
  }

  @Test
  void a_leader_that_cannot_say_so_any_more_ends() throws Exception {
    Path files = Files.createDirectory(folder.resolve("files"));
    Replica a = start("a", "--dir", files.toString());
    await().atMost(SOON).until(() -> Files.exists(files.resolve("ready")));

    Files.move(files, folder.resolve("elsewhere"));

    assertThat(a.exit(SOON.toSeconds())).as(a::output).contains(1);
  }

  @Test
  void the_file_ready_is_as_old_as_the_renewal_and_not_as_the_answer_to_it() throws Exception {
    Files.writeString(
        folder.resolve("@orders"),
        """
        hear() { while read -r word _; do [ "$word" != "$1" ] || return 0; done; exit 1; }
        exec >&3
        end=$((($(cut -d. -f1 /proc/uptime) + 1000) * 1000))
        echo "files $PWD"
        echo "deadline 5000000"
        echo "lead 2 $end $end"
        hear running
        cp -p ready seen
        """);
    String script = Path.of("../scripts/elect").toAbsolutePath().normalize().toString();
    Process shell = new ProcessBuilder(script, "bash", "orders").directory(folder.toFile()).start();

    assertThat(shell.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(Files.getLastModifiedTime(folder.resolve("seen")).toInstant())
        .isBefore(Instant.now().minusSeconds(3_900));
  }

  @Test
  void a_role_that_cannot_be_written_is_none_instead_of_that_of_before() throws Exception {
    Path files = Files.createDirectory(folder.resolve("files"));
    Replica a = start("a", "--dir", files.toString());
    await().atMost(SOON).until(() -> Files.exists(files.resolve("ready")));

    Files.createDirectory(files.resolve(".role")); // as a disk that is full
    Replica.signal(a.shell(), "TERM");
    assertThat(a.exit(20)).isNotEmpty();
    assertThat(files.resolve("role")).doesNotExist();
  }

  @Test
  void a_wrong_command_line_is_refused_in_words() throws Exception {
    Replica none = Replica.start(folder, "none", Map.of(), List.of("--", "true"));
    replicas.add(none);
    assertThat(none.exit(30)).isEqualTo(Optional.of(2));
    assertThat(none.output()).contains("which lease?");

    Replica wrong =
        Replica.start(
            folder,
            "wrong",
            Map.of("LEASE_RENEW_DEADLINE_SECONDS", "20"),
            List.of("--lease-file", "lease", "--", "true"));
    replicas.add(wrong);
    assertThat(wrong.exit(30)).isEqualTo(Optional.of(2));
    assertThat(wrong.output())
        .contains(
            "the lease (15 s) must last at least a second longer than the renew deadline (20 s)");
  }
}
