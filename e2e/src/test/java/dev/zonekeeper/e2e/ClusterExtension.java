package dev.zonekeeper.e2e;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Gives each test a cluster that is whole. Starting one takes seconds, so a test gets the one that
 * the test before it left, healed if need be, and a new one only if that one cannot be healed. When
 * a test fails its message ends with what the members logged meanwhile, and their folders are kept
 * in {@code target/e2e}.
 */
final class ClusterExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {
  private static final Namespace NAMESPACE = Namespace.create(ClusterExtension.class);
  private static final int LINES_PER_MEMBER = 60;

  private final boolean shared;
  private final Supplier<LocalCluster> start;
  private Holder holder = new Holder();

  private ClusterExtension(boolean shared, Supplier<LocalCluster> start) {
    this.shared = shared;
    this.start = start;
  }

  /** The cluster that all test classes of this JVM share which want nothing special. */
  static ClusterExtension shared() {
    return new ClusterExtension(true, () -> LocalCluster.up("--secondaries", "1"));
  }

  /** A cluster of the test class alone, started with these options of {@code local up}. */
  static ClusterExtension own(String... options) {
    return new ClusterExtension(false, () -> LocalCluster.up(options));
  }

  /** The same, as {@link LocalCluster#patient} starts it. */
  static ClusterExtension patient(String... options) {
    return new ClusterExtension(false, () -> LocalCluster.patient(options));
  }

  /** The cluster, started when it is needed first. */
  LocalCluster cluster() {
    if (holder.cluster == null) {
      holder.cluster = start.get();
    }
    return holder.cluster;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Store store =
        shared
            ? context.getStore(StoreScope.LAUNCHER_SESSION, NAMESPACE)
            : context.getStore(NAMESPACE);
    // A store looks into that of the whole run, too, so a cluster of one class has a key of its
    // own.
    String name = shared ? "cluster" : context.getUniqueId();
    holder = store.computeIfAbsent(name, key -> new Holder(), Holder.class);
    if (holder.cluster != null) {
      makeWhole(); // what a class does before its first test finds it so, too
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    makeWhole();
    cluster().logs().mark();
  }

  private void makeWhole() {
    if (cluster().status().whole() && !holder.hasFailed) {
      return;
    }
    holder.hasFailed = false;
    try {
      holder.cluster.upAgain();
      holder.cluster.awaitWhole();
    } catch (AssertionError e) {
      System.err.println("A new cluster, for the old one did not heal: " + e.getMessage());
      holder.close();
      holder.cluster = start.get();
    }
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    throw withLogs(context, thrown);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    throw withLogs(context, thrown);
  }

  @Override
  public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    throw withLogs(context, thrown);
  }

  private Throwable withLogs(ExtensionContext context, Throwable thrown) {
    if (thrown instanceof TestAbortedException || holder.cluster == null) {
      return thrown;
    }
    holder.hasFailed = true;
    Path kept =
        Path.of("target", "e2e", context.getRequiredTestClass().getSimpleName())
            .resolve(context.getTestMethod().map(Method::getName).orElse("all"))
            .resolve(context.getDisplayName().replaceAll("[^A-Za-z0-9]+", "_"))
            .toAbsolutePath();
    holder.cluster.logs().keep(kept);
    return new AssertionError(
        "%s%n%n%s%nThe whole of it is in %s"
            .formatted(
                thrown.getMessage(), holder.cluster.logs().sinceMark(LINES_PER_MEMBER), kept),
        thrown);
  }

  /** What the store closes when the class, or the whole run, is over. */
  private static final class Holder implements AutoCloseable {
    private LocalCluster cluster;

    /** A test has, and may have left a zone that would fail those after it. */
    private boolean hasFailed;

    @Override
    public void close() {
      if (cluster != null) {
        cluster.close();
        cluster = null;
      }
    }
  }
}
