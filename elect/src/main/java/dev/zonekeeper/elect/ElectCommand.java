package dev.zonekeeper.elect;

import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.elect.Arguments.Wrong;
import dev.zonekeeper.elect.kubernetes.Api;
import dev.zonekeeper.elect.kubernetes.ApiLease;
import dev.zonekeeper.elect.kubernetes.ByHand;
import dev.zonekeeper.elect.kubernetes.OwnPod;
import dev.zonekeeper.elect.kubernetes.PodRoles;
import dev.zonekeeper.elect.kubernetes.Token;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code zonekeeper elect}: one of several replicas leads, for any program. */
final class ElectCommand {
  /** The script beside this process says here where it listens. */
  private static final String ORDERS = "ZONEKEEPER_ELECT_ORDERS";

  private static final Duration AFTER_THE_START = Duration.ofSeconds(10);

  /** As long as names of machines and pods may be. */
  private static final int LONGEST_NAME = 253;

  /** In the mode of a folder: only its owner deletes a file. */
  private static final int STICKY = 1 << 9;

  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
  private static final Uptime UPTIME = Uptime.of(Path.of("/proc/uptime"));

  /** RFC 1123, as Kubernetes names objects. */
  private static final Pattern OBJECT = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

  private static final Pattern LABEL =
      Pattern.compile("([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?");

  private final Arguments given;

  /** What is closed at the end, the newest first. */
  private final List<AutoCloseable> open = new ArrayList<>();

  private final Lines lines = keep(new Lines(System.err));
  private final Bell bell = new Bell();
  private final InstantSource clock = InstantSource.system();

  ElectCommand(Arguments given) {
    this.given = given;
  }

  /** Returns the exit code of the program that was run. */
  int run() throws Exception {
    String orders = given.environment().get(ORDERS);
    if (orders == null) {
      throw new Wrong("this is started by the script zonekeeper, which runs the program");
    }
    Timing timing = timing();
    check();
    Shell shell =
        new Shell(
            new PrintStream(new FileOutputStream(orders), true, StandardCharsets.UTF_8),
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
            UPTIME,
            bell::ring);
    try {
      Candidate candidate = candidate(timing, shell);
      Optional<String> http = given.get(Option.HTTP);
      if (http.isPresent()) {
        open.add(probes(http.get(), candidate));
      }
      if (given.command().isEmpty()) {
        shell.beside(
            given.get(Option.DIR).map(dir -> Path.of(dir).toAbsolutePath()),
            timing.end(),
            given.get(Option.ON_LEAD),
            given.get(Option.ON_FOLLOW));
      }
      shell.start();
      Thread.ofPlatform().daemon().name("tidy").start(ElectCommand::tidy);
      return run(candidate);
    } finally {
      for (AutoCloseable one : open.reversed()) {
        one.close();
      }
    }
  }

  private static Probes probes(String at, Candidate candidate) {
    try {
      return Probes.start(address(at), candidate);
    } catch (IOException e) {
      throw new Wrong("--http " + at + ": " + e.getMessage());
    }
  }

  /** A third of the heap is what the start has left, and this process lives long after it. */
  private static void tidy() {
    try {
      Thread.sleep(AFTER_THE_START);
      System.gc();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private int run(Candidate candidate) throws InterruptedException {
    while (true) {
      switch (candidate.turn()) {
        case Turn.Done done -> {
          return done.code();
        }
        case Turn.Pause pause -> bell.await(pause.atMost());
      }
    }
  }

  private Candidate candidate(Timing timing, Hands hands) throws IOException {
    Path account = Path.of(given.get(Option.SERVICE_ACCOUNT).orElseThrow());
    Optional<String> ownPod = Token.pod(account);
    String self = given.get(Option.NAME).or(() -> ownPod).orElseGet(ElectCommand::hostName);
    if (self.length() > LONGEST_NAME) {
      throw new Wrong(
          "%s: at most %d characters".formatted(given.saidBy(Option.NAME), LONGEST_NAME));
    }
    // No other process may ever pass for this one, such as the next one in the same pod.
    String identity =
        self + "_" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    LeaseStore store;
    Nomination nomination = Nomination.OPEN;
    Announcer announcer = Announcer.NONE;
    Optional<String> file = given.get(Option.LEASE_FILE);
    if (file.isPresent()) {
      store = fileLease(Path.of(file.get()));
    } else {
      String lease =
          given
              .get(Option.LEASE)
              .orElseThrow(
                  () -> new Wrong("which lease? Give --lease, LEASE_NAME or --lease-file"));
      checkName(Option.LEASE, lease, OBJECT);
      Api api = keep(Api.ofPod(given.environment(), account, timing.renewDeadline().dividedBy(3)));
      String namespace = namespace(account);
      ApiLease inApi = new ApiLease(api, namespace, lease, timing, log());
      store = inApi;
      Optional<String> byHand = given.get(Option.BY_HAND);
      if (byHand.isPresent()) {
        String[] at = byHand.get().split("/", 2);
        checkName(Option.BY_HAND, at[0], OBJECT);
        String key = at.length == 2 ? at[1] : "leader";
        nomination =
            keep(new ByHand(api, namespace, at[0], key, self, timing.retry(), bell::ring, log()));
      }
      String label = given.get(Option.LABEL).orElseThrow();
      if (!label.equals("none")) {
        checkName(Option.LABEL, label, LABEL);
        String pod = given.environment().getOrDefault("POD_NAME", ownPod.orElse(self));
        checkName(Option.NAME, pod, OBJECT);
        PodRoles roles =
            keep(
                new PodRoles(
                    api, namespace, pod, inApi.of(identity), label, podRules(), timing, log()));
        Optional<String> foreign = roles.foreignLabel();
        if (foreign.isPresent()) {
          throw new Wrong(
              "--label: the pod has %s=%s already, for something else"
                  .formatted(label, foreign.get()));
        }
        announcer = roles;
        nomination = nomination.and(roles);
      }
    }
    keep(store);
    Thread.ofPlatform()
        .daemon()
        .name("lease-changes")
        .start(() -> ringAtChanges(store, timing.retry()));
    return new Candidate(
        new Surroundings(
            identity,
            store,
            nomination,
            hands,
            announcer,
            timing,
            given.seconds(Option.STOP_WITHIN),
            UPTIME,
            clock,
            log()));
  }

  private LeaseStore fileLease(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new Wrong("--lease-file: " + file + " is a folder; name a file in it");
    }
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new Wrong("--lease-file: " + file + " is no file that can be written");
    }
    if (Files.exists(file) && isMountedAlone(file.toRealPath())) {
      throw new Wrong(
          "--lease-file: "
              + file
              + " is mounted alone; mount its folder: what decides is beside it");
    }
    if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
      throw new Wrong("--lease-file: there is no folder for " + file + "; is its disk mounted?");
    }
    FileLease lease = new FileLease(file, clock.instant());
    if (isOfAnotherUserAlone(file.toRealPath())) {
      throw new Wrong(
          "--lease-file: "
              + file
              + " is another user's, in a folder where users cannot delete each other's files;"
              + " give it one without the sticky bit");
    }
    return lease;
  }

  /** An old state that stays may pass for the newest to who reads the folder slowly. */
  private static boolean isOfAnotherUserAlone(Path file) throws IOException {
    return ((int) Files.getAttribute(file.getParent(), "unix:mode") & STICKY) != 0
        && !Files.getAttribute(file, "unix:uid")
            .equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
  }

  /** proc_pid_mountinfo(5) has the place of each mount as its fifth word. */
  private static boolean isMountedAlone(Path file) throws IOException {
    try (Stream<String> mounts = Files.lines(MOUNTS, StandardCharsets.ISO_8859_1)) {
      return mounts.anyMatch(mount -> mount.split(" ", 6)[4].equals(file.toString()));
    }
  }

  private void ringAtChanges(LeaseStore store, Duration atMost) {
    try {
      while (true) {
        store.awaitChange(atMost);
        bell.ring();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private <T extends AutoCloseable> T keep(T one) {
    open.add(one);
    return one;
  }

  /** Each remembers for itself what goes on failing. */
  private Log log() {
    return new Log(lines, clock);
  }

  private String namespace(Path account) throws IOException {
    String said = given.environment().getOrDefault("POD_NAMESPACE", "");
    String namespace =
        said.isEmpty() ? Files.readString(account.resolve("namespace")).strip() : said;
    if (!OBJECT.matcher(namespace).matches()) {
      throw new Wrong("POD_NAMESPACE: Kubernetes takes no such name: \"" + namespace + "\"");
    }
    return namespace;
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      return "localhost";
    }
  }

  // What was given.

  private Timing timing() {
    try {
      return new Timing(
          given.seconds(Option.LEASE_DURATION),
          given.seconds(Option.RENEW_DEADLINE),
          given.seconds(Option.RETRY_PERIOD));
    } catch (IllegalArgumentException e) {
      throw new Wrong(e.getMessage());
    }
  }

  private OwnPod.Rules podRules() {
    return new OwnPod.Rules(
        given.get(Option.ONLY_WITH),
        Optional.of(Option.UNREADY_FOR).filter(given::has).map(given::seconds),
        given.has(Option.BY_HAND));
  }

  private void check() {
    boolean beside =
        given.has(Option.DIR) || given.has(Option.ON_LEAD) || given.has(Option.ON_FOLLOW);
    if (beside && !given.command().isEmpty()) {
      throw new Wrong("--dir, --on-lead and --on-follow are for a program that runs anyway");
    }
    if (Stream.of(Option.ON_LEAD, Option.ON_FOLLOW)
        .anyMatch(script -> given.get(script).orElse("").contains("\n"))) {
      throw new Wrong("--on-lead and --on-follow are one line each; put more into a file");
    }
    if (given.get(Option.DIR).filter(dir -> !Files.isDirectory(Path.of(dir))).isPresent()) {
      throw new Wrong("--dir: there is no such folder");
    }
    if (given.has(Option.LEASE_FILE) && given.has(Option.LEASE)) {
      throw new Wrong("--lease and --lease-file: only one of them can decide");
    }
    if (given.has(Option.LEASE_FILE) && given.has(Option.BY_HAND)) {
      throw new Wrong("--by-hand needs a ConfigMap, and --lease-file is for where there is none");
    }
    boolean isLabelled =
        !given.has(Option.LEASE_FILE) && !given.get(Option.LABEL).orElseThrow().equals("none");
    for (Option option : List.of(Option.ONLY_WITH, Option.UNREADY_FOR)) {
      if (given.has(option) && !isLabelled) {
        throw new Wrong(
            option.word + " needs a pod that is labelled: no --lease-file, no --label none");
      }
    }
    given.get(Option.ONLY_WITH).ifPresent(this::checkOnlyWith);
  }

  private void checkOnlyWith(String label) {
    String own = given.get(Option.LABEL).orElseThrow();
    String[] parts = label.split("=", -1);
    if (parts.length != 2 || parts[0].equals(own)) {
      throw new Wrong(
          "--only-with: expected KEY=VALUE of another label than %s, found \"%s\""
              .formatted(own, label));
    }
    checkName(Option.ONLY_WITH, parts[0], LABEL);
    checkName(Option.ONLY_WITH, parts[1], LABEL);
  }

  private static void checkName(Option option, String value, Pattern form) {
    if (!form.matcher(value).matches()) {
      throw new Wrong(option.word + ": Kubernetes takes no such name: \"" + value + "\"");
    }
  }

  private static InetSocketAddress address(String text) {
    int colon = text.lastIndexOf(':');
    try {
      int port = Integer.parseInt(text.substring(colon + 1));
      return colon <= 0
          ? new InetSocketAddress(port)
          : new InetSocketAddress(text.substring(0, colon).replace("[", "").replace("]", ""), port);
    } catch (IllegalArgumentException e) {
      throw new Wrong("--http: expected [ADDRESS:]PORT, found \"" + text + "\"");
    }
  }
}
