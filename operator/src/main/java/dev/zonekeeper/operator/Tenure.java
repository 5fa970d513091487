package dev.zonekeeper.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.Lock;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * How long this replica may act. The election finds out by itself that it is over, but after a
 * freeze its thread is one of many that wake up, and the others go on with what they had decided.
 */
final class Tenure implements Interceptor {
  private final LongSupplier nanoTime;
  private final Runnable onOver;

  /** Empty: it has never had the lease, or there is no election. */
  private volatile OptionalLong until = OptionalLong.empty();

  /**
   * @param onOver ends the process
   */
  Tenure(LongSupplier nanoTime, Runnable onOver) {
    this.nanoTime = nanoTime;
    this.onOver = onOver;
  }

  /** To be called right before something is changed. */
  void check() {
    if (until.stream().anyMatch(end -> nanoTime.getAsLong() - end >= 0)) {
      onOver.run();
    }
  }

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    check();
  }

  /** The same lock, whose renewals count here. */
  Lock of(Lock lock) {
    return new Lock() {
      @Override
      public LeaderElectionRecord get(KubernetesClient client) {
        return lock.get(client);
      }

      @Override
      public void create(KubernetesClient client, LeaderElectionRecord record) {
        write(record, () -> lock.create(client, record));
      }

      @Override
      public void update(KubernetesClient client, LeaderElectionRecord record) {
        write(record, () -> lock.update(client, record));
      }

      private void write(LeaderElectionRecord record, Runnable request) {
        long sent = nanoTime.getAsLong();
        request.run();
        if (identity().equals(record.getHolderIdentity())) {
          until = OptionalLong.of(sent + record.getLeaseDuration().toNanos());
        }
      }

      @Override
      public String identity() {
        return lock.identity();
      }

      @Override
      public String describe() {
        return lock.describe();
      }
    };
  }
}
