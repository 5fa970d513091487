package dev.zonekeeper.operator;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.kubernetes.Api;
import dev.zonekeeper.operator.bindy.BindyBridge;
import dev.zonekeeper.operator.resource.ClusterBind9Provider;
import dev.zonekeeper.operator.resource.DnsRecord;
import dev.zonekeeper.operator.resource.Kinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectorBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.ResolvedControllerConfiguration;
import io.javaoperatorsdk.operator.api.config.informer.InformerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.event.rate.LinearRateLimiter;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The operator: one controller for each kind of resource, and what they share. */
public final class ZonekeeperOperator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ZonekeeperOperator.class);
  private static final int FAILED = 1;
  private static final Duration REQUEST = Duration.ofSeconds(10);

  /** Each may hold a connection to the API server, and one to a name server. */
  private static final int AT_A_TIME = 48;

  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);

  /** Whatever was missed is seen by then. */
  private static final Duration LOOK_AGAIN = Duration.ofMinutes(10);

  private static final Duration LAST_RETRY = Duration.ofSeconds(30);
  static final String FINALIZER = "zonekeeper.dev/operator";
  private static final String FIELD_MANAGER = "zonekeeper-operator";

  private final OperatorSettings settings;
  private final Resources resources = new Resources();
  private final Tenure tenure = new Tenure(System::nanoTime, this::stopAtOnce);
  private final SerialWatch serials;
  private final KubernetesClient client;
  private final LeftOut leftOut;
  private final Api api;
  private final Operator operator;
  private final BindyBridge bindy;
  private final ExecutorService electionThreads = Executors.newVirtualThreadPerTaskExecutor();
  private CompletableFuture<?> turn;
  private volatile boolean isActing;
  private volatile boolean isClosing;

  /** Registers all controllers; {@link #start} has them begin. */
  public ZonekeeperOperator(OperatorSettings wished, Config config, InstantSource clock) {
    this.client = client(config, tenure);
    this.leftOut = new LeftOut(wished.watched(), client);
    this.settings = wished.without(leftOut.namespaces());
    this.api = Api.of(config, REQUEST);
    this.operator = new Operator(this::configure);
    this.bindy = new BindyBridge(client, settings.namespace(), clock);
    Silence silence = new Silence();
    Verdicts verdicts = new Verdicts();
    Followers followers = new Followers(resources);
    Events events = new Events(client, settings.instance(), clock);
    Clusters clusters =
        new Clusters(
            resources,
            client,
            api,
            followers,
            new LeftOver(events, clock),
            new Deletions(clock),
            tenure,
            settings.watched().isEmpty());

    Statuses statuses = new Statuses(events);
    Shares strangers = new Shares(resources);
    this.serials = new SerialWatch(silence);
    register(
        dev.zonekeeper.operator.resource.DnsZone.class,
        new ZoneReconciler(
            resources,
            clusters,
            verdicts,
            serials,
            silence,
            strangers,
            new ZoneImport(resources, clusters, client),
            events,
            clock));
    for (Class<? extends DnsRecord<?>> kind : Kinds.RECORDS) {
      registerRecord(kind, verdicts, statuses, clock);
    }
    register(
        dev.zonekeeper.operator.resource.UpdateKey.class,
        new UpdateKeyReconciler(
            resources, clusters, strangers, client, settings.watched(), events, clock));
    register(
        ClusterBind9Provider.class,
        new ProviderReconciler(resources, clusters, settings, statuses, clock));
    register(
        dev.zonekeeper.operator.resource.Bind9Cluster.class,
        new ClusterReconciler(
            resources,
            clusters,
            new ClusterUpkeep(client, api, events),
            api,
            settings,
            statuses,
            clock));
    register(
        dev.zonekeeper.operator.resource.Bind9Instance.class,
        new InstanceReconciler(resources, clusters, followers, client, settings, statuses, clock));
  }

  private <R extends DnsRecord<?>> void registerRecord(
      Class<R> kind, Verdicts verdicts, Statuses statuses, InstantSource clock) {
    register(kind, new RecordReconciler<>(resources, verdicts, statuses, clock));
  }

  /**
   * Resources of another version of this program may have fields that this one does not know. And
   * no value may keep a resource from being read, or none of its kind is.
   */
  private static KubernetesClient client(Config config, Tenure tenure) {
    JsonFactory unbounded = // the API server has its own bounds, and wider ones
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();
    ObjectMapper json =
        new ObjectMapper(unbounded)
            .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false)
            .addHandler(new AnyInteger())
            .addMixIn(Quantity.class, AnyQuantity.class)
            .addMixIn(ObjectMeta.class, WithoutManagedFields.class);
    return new KubernetesClientBuilder()
        .withConfig(new ConfigBuilder(config).withHttp2Disable(true).build())
        .withHttpClientFactory(new JdkHttpClientFactory())
        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("tenure", tenure))
        .withKubernetesSerialization(new KubernetesSerialization(json, true))
        .build();
  }

  /** They are half of each resource, and of no use here. */
  @JsonIgnoreProperties("managedFields")
  private interface WithoutManagedFields {}

  /** Not on virtual threads: nothing takes the processor from those, and some work is long. */
  private void configure(ConfigurationServiceOverrider sdk) {
    sdk.withKubernetesClient(client)
        .withCloseClientOnStop(false)
        .withResourceCloner(new ShallowCopy())
        .checkingCRDAndValidateLocalModel(false)
        .withConcurrentReconciliationThreads(AT_A_TIME)
        .withExecutorService(
            Executors.newFixedThreadPool(
                AT_A_TIME, Thread.ofPlatform().daemon().name("reconcile-", 0).factory()));
  }

  private <R extends HasMetadata> void register(Class<R> kind, Reconciler<R> reconciler) {
    InformerConfiguration<R>.Builder informer = InformerConfiguration.builder(kind);
    boolean isOfAll = settings.watched().isEmpty() || kind == ClusterBind9Provider.class;
    if (isOfAll) {
      informer.withWatchAllNamespaces();
    } else {
      informer.withNamespaces(settings.watched());
    }
    // A new one gets its finalizer first, and is looked at when it has that.
    informer.withOnUpdateFilter((now, before) ->
        Bell.isAnother(now, before)
            || now.hasFinalizer(FINALIZER) != before.hasFinalizer(FINALIZER));
    var _ =
        operator.register(
            reconciler,
            new ResolvedControllerConfiguration<>(
                kind.getSimpleName().toLowerCase(java.util.Locale.ROOT),
                false,
                reconciler.getClass().getCanonicalName(),
                new GenericRetry()
                    .setInitialInterval(FIRST_RETRY)
                    .setMaxInterval(LAST_RETRY.toMillis())
                    .withoutMaxAttempts(),
                new LinearRateLimiter(),
                LOOK_AGAIN,
                FINALIZER,
                null,
                FIELD_MANAGER,
                operator.getConfigurationService(),
                informer.buildForController(),
                false,
                true,
                null));
  }

  /** Begins, or waits for its turn. Returns when it acts, or knows that another one does. */
  public void start() {
    if (settings.election().isEmpty()) {
      act();
      return;
    }
    OperatorSettings.Election election = settings.election().get();
    turn =
        new LeaderElectorBuilder(client, electionThreads)
            .withConfig(
                new LeaderElectionConfig(
                    tenure.of(
                        new LeaseLock(election.namespace(), election.lease(), settings.instance())),
                    election.duration(),
                    election.renewDeadline(),
                    election.retryPeriod(),
                    new LeaderCallbacks(
                        () -> Thread.ofPlatform().name("begin").start(this::actOrEnd),
                        this::stopAtOnce,
                        leader -> LOG.info("{} acts; this is {}", leader, settings.instance())),
                    true,
                    election.lease()))
            .build()
            .start();
  }

  private void act() {
    operator.start();
    resources.areComplete();
    serials.start();
    if (settings.watched().isEmpty()) {
      bindy.start();
    }
    isActing = true;
  }

  /** Who leads and does not act would keep the others from it. */
  private void actOrEnd() {
    try {
      act();
    } catch (RuntimeException e) {
      LOG.error("cannot begin", e);
      Runtime.getRuntime().halt(FAILED);
    }
  }

  /** Another replica may act from now on: whatever is under way here must not go on. */
  private void stopAtOnce() {
    if (!isClosing) {
      LOG.error("the lease could not be renewed in time; another replica goes on");
      Runtime.getRuntime().halt(FAILED);
    }
  }

  /** Whether it sees what the API server has. */
  public boolean isHealthy() {
    return !leftOut.isOneBack()
        && (!isActing || operator.getRuntimeInfo().allEventSourcesAreHealthy());
  }

  /** Ends in order: what is under way is finished, and another replica need not wait. */
  @Override
  public void close() {
    isClosing = true;
    bindy.close();
    serials.close();
    operator.stop();
    if (turn != null) {
      turn.cancel(true); // gives the lease back
    }
    electionThreads.close();
    api.close();
    client.close();
  }
}
