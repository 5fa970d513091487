package dev.zonekeeper.e2e;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestWatcher;

/** Gives tests the one Kubernetes, and the one release on it; what is left goes with the run. */
final class KubernetesExtension implements BeforeAllCallback {
  private static final Namespace NAMESPACE = Namespace.create(KubernetesExtension.class);

  private Holder holder = new Holder();

  /**
   * The cluster of the tests, installed and whole. Once that cannot be had, one test fails and
   * those after it are skipped: each would wait for minutes, and bury the failure that counts.
   */
  KubernetesRelease release() {
    assumeFalse(holder.isBroken, "an earlier test has left the cluster broken");
    holder.isBroken = true;
    holder.release.install();
    holder.isBroken = false;
    return holder.release;
  }

  /** Kubernetes with the image, and whatever of the release is there. */
  KubernetesRelease cluster() {
    return holder.release;
  }

  /** The pods of a test that has failed would take the processors from all tests after it. */
  TestWatcher deletingAfterFailure(String namespace) {
    return new TestWatcher() {
      @Override
      public void testFailed(ExtensionContext context, Throwable cause) {
        cluster().kubectl("delete", "namespace", namespace, "--wait=false").run();
      }
    };
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    holder =
        context
            .getRoot()
            .getStore(NAMESPACE)
            .computeIfAbsent("release", key -> new Holder(), Holder.class);
    if (holder.release == null) {
      holder.release = KubernetesRelease.start();
    }
  }

  private static final class Holder implements AutoCloseable {
    private KubernetesRelease release;
    private boolean isBroken;

    @Override
    public void close() {
      if (release != null) {
        release.close();
      }
    }
  }
}
