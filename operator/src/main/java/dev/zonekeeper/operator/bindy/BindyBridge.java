package dev.zonekeeper.operator.bindy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.operator.bindy.Translation.Made;
import dev.zonekeeper.operator.resource.ApiGroup;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes ours of Bindy's resources, keeps them the same, and tells in their status what came of it.
 * Does nothing where Bindy's definitions are not installed.
 */
public final class BindyBridge implements AutoCloseable {
  static final String GROUP = "bindy.firestoned.io";
  private static final String API = GROUP + "/v1beta1";
  private static final String OURS = ApiGroup.NAME + "/" + ApiGroup.VERSION;

  /** Label of the servers that Bindy has made itself; the records of its Scout have it, too. */
  private static final String MADE_THERE = GROUP + "/managed-by";

  /** Annotation of ours: what they were made of. */
  static final String OF = "zonekeeper.dev/of";

  /** Annotation of ours: the definitions that there were when they were made. */
  private static final String DEFINITIONS = "zonekeeper.dev/definitions";

  /** Value of {@link Translation#FROM} when there is nothing any more that it comes from. */
  private static final String LEFT = "bindy-left";

  private static final String FIELD_MANAGER = "zonekeeper-bindy";
  private static final String PROVIDER = "ClusterBind9Provider";

  private static final List<String> KINDS =
      List.of(
          "Bind9Cluster",
          PROVIDER,
          "Bind9Instance",
          "DNSZone",
          "ARecord",
          "AAAARecord",
          "CNAMERecord",
          "MXRecord",
          "TXTRecord",
          "NSRecord",
          "SRVRecord",
          "CAARecord",
          "PTRRecord");

  /** The kinds that are made of them. */
  private static final List<String> BECOME =
      Stream.concat(KINDS.stream(), Stream.of(Translation.INLINE)).toList();

  private static final Logger LOG = LoggerFactory.getLogger(BindyBridge.class);
  private static final Duration LOOK_FOR_DEFINITIONS = Duration.ofSeconds(5);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(30);

  /** Several changes that come together are one round. */
  private static final Duration GATHER = Duration.ofMillis(200);

  private final KubernetesClient client;
  private final String home;
  private final Mirror mirror;
  private final Semaphore news = new Semaphore(0);
  private final List<SharedIndexInformer<GenericKubernetesResource>> theirs = new ArrayList<>();
  private final Map<String, SharedIndexInformer<GenericKubernetesResource>> ours = new HashMap<>();
  private final Attempts attempts = new Attempts();
  private boolean isLeft;
  private Optional<String> definitions = Optional.empty();
  private volatile boolean isClosed;
  private Thread thread;

  /**
   * Does nothing yet.
   *
   * @param home where clusters are that do not say it
   */
  public BindyBridge(KubernetesClient client, String home, InstantSource clock) {
    this.client = client;
    this.home = home;
    this.mirror = new Mirror(client, clock);
  }

  /** Begins. */
  public void start() {
    thread = Thread.ofVirtual().name("bindy").start(this::run);
  }

  private void run() {
    try {
      while (!isClosed) {
        try {
          if (!theirs.isEmpty()) {
            boolean _ = news.tryAcquire(LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
            Thread.sleep(GATHER);
            int _ = news.drainPermits();
            round();
          } else if (isServed()) {
            LOG.info("Bindy's resources are translated");
            follow();
            isLeft = false;
          } else {
            if (!isLeft) {
              leave();
              isLeft = true;
            }
            Thread.sleep(LOOK_FOR_DEFINITIONS);
          }
        } catch (RuntimeException e) {
          if (!isClosed) {
            LOG.warn("Bindy's resources could not be translated; it is tried again", e);
            Thread.sleep(LOOK_FOR_DEFINITIONS);
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * What tells these definitions from others of the same names. Empty if one is missing, or being
   * deleted: with it go all resources of its kind.
   */
  private Optional<String> installed() {
    StringBuilder all = new StringBuilder();
    for (String kind : KINDS) {
      CustomResourceDefinition definition =
          client
              .apiextensions()
              .v1()
              .customResourceDefinitions()
              .withName(kind.toLowerCase(Locale.ROOT) + "s." + GROUP)
              .get();
      if (definition == null || definition.isMarkedForDeletion()) {
        return Optional.empty();
      }
      all.append(definition.getMetadata().getUid());
    }
    return Optional.of(
        UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8)).toString());
  }

  /** A moment after they are installed. */
  private boolean isServed() {
    definitions = installed();
    APIResourceList served = definitions.isEmpty() ? null : client.getApiResources(API);
    return served != null
        && served.getResources().stream()
            .map(APIResource::getKind)
            .collect(Collectors.toSet())
            .containsAll(KINDS);
  }

  private void follow() {
    for (String kind : BECOME) {
      ours.computeIfAbsent(kind, _ -> inform(selectOurs(kind)));
    }
    theirs.addAll(
        KINDS.stream()
            .map(kind -> inform(client.genericKubernetesResources(API, kind).inAnyNamespace()))
            .toList());
  }

  private FilterWatchListDeletable<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      selectOurs(String kind) {
    return client
        .genericKubernetesResources(OURS, kind)
        .inAnyNamespace()
        .withLabel(Translation.FROM, "bindy");
  }

  private SharedIndexInformer<GenericKubernetesResource> inform(
      Informable<GenericKubernetesResource> kind) {
    return kind.inform(
        new ResourceEventHandler<>() {
          @Override
          public void onAdd(GenericKubernetesResource resource) {
            news.release();
          }

          @Override
          public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource now) {
            news.release();
          }

          @Override
          public void onDelete(GenericKubernetesResource resource, boolean isGuess) {
            news.release();
          }
        });
  }

  /** Who looked before all is known would take what is not there yet for deleted. */
  private boolean isAllKnown() {
    return Stream.concat(theirs.stream(), ours.values().stream())
        .allMatch(SharedIndexInformer::hasSynced);
  }

  private void round() {
    if (!isAllKnown()) {
      news.release();
      return;
    }
    Map<String, List<Foreign>> byNamespace = new TreeMap<>();
    Set<String> failed = new TreeSet<>();
    for (SharedIndexInformer<GenericKubernetesResource> kind : theirs) {
      for (GenericKubernetesResource resource : kind.getStore().list()) {
        if (Foreign.isTooDeep(resource)) {
          String namespace = Objects.toString(resource.getMetadata().getNamespace(), "");
          LOG.error(
              "{} {} of namespace {} has fields too deep to be read; the resources there stay as they are",
              resource.getKind(),
              resource.getMetadata().getName(),
              namespace);
          failed.add(namespace);
          continue;
        }
        Foreign one = new Foreign(resource);
        if (one.kind().matches("Bind9.*") && one.labels().containsKey(MADE_THERE)) {
          continue; // what Bindy has made of others
        }
        byNamespace.computeIfAbsent(one.namespace(), _ -> new ArrayList<>()).add(one);
      }
    }
    if (endsWithDefinitions()) {
      return;
    }
    List<Foreign> providers = byNamespace.getOrDefault("", List.of());
    Set<String> shared = providers.stream().map(Foreign::name).collect(Collectors.toSet());
    Set<String> wanted = new HashSet<>();
    Set<String> unfinished = new HashSet<>();
    byNamespace.keySet().removeAll(failed);
    byNamespace.forEach((namespace, all) -> {
      try {
        Translation translation =
            namespace.isEmpty()
                ? Translation.ofProviders(providers, home)
                : Translation.of(namespace, all, shared, zoneNames(namespace));
        if (!bring(translation, all, wanted)) {
          unfinished.add(namespace);
          news.release();
        }
      } catch (RuntimeException e) {
        LOG.error("the resources of namespace {} stay as they are", namespace, e);
        failed.add(namespace);
      }
    });
    attempts.retain(wanted);
    unfinished.addAll(failed);
    if (!unfinished.contains("")) { // what providers become is in any namespace
      removeOthers(wanted, unfinished);
    }
    if (!failed.isEmpty()) {
      throw new IllegalStateException("it has failed for the namespaces " + failed);
    }
  }

  /** Of the zones that are there, by the resource of Bindy's that each was made of. */
  private Map<String, String> zoneNames(String namespace) {
    String ofZone = source("DNSZone", "");
    Map<String, String> names = new HashMap<>();
    for (GenericKubernetesResource one : oursIn(namespace, "DNSZone").toList()) {
      annotation(one, OF)
          .filter(of -> of.startsWith(ofZone))
          .ifPresent(of ->
              names.put(
                  of.substring(ofZone.length()), new Foreign(one).field("zoneName").asText()));
    }
    return names;
  }

  /** Not those that are being deleted. */
  private Stream<GenericKubernetesResource> oursIn(String namespace, String kind) {
    return ours.get(kind).getIndexer().byIndex("namespace", namespace).stream()
        .filter(one -> !one.isMarkedForDeletion());
  }

  /**
   * Follows Bindy's resources no more if their definitions are going. To be asked after a look at
   * them and before anything is made of it: they go one kind after the other.
   */
  private boolean endsWithDefinitions() {
    if (installed().equals(definitions)) {
      return false;
    }
    theirs.forEach(SharedIndexInformer::close);
    theirs.clear();
    isLeft = false;
    return true;
  }

  /**
   * Makes what the resources of one namespace ask for.
   *
   * @param wanted gets the keys of all that
   * @return false: that is more than its share of a round
   */
  private boolean bring(Translation anew, List<Foreign> sources, Set<String> wanted) {
    Present present = new Present(kind -> oursIn(sources.getFirst().namespace(), kind));
    Translation translation = new Translation(present.fit(anew.made(), wanted), anew.cannot());
    Map<String, String> cannot = new HashMap<>(translation.cannot());
    List<Made> all = new ArrayList<>();
    Comparator<Made> holdersFirst = Comparator.comparing(made -> !isThere(made));
    for (Made made : translation.made().stream().sorted(holdersFirst).toList()) {
      if (wanted.add(made.key())) {
        all.add(made);
      } else {
        tell(made, cannot, "another resource asks for a %s of this name".formatted(made.kind()));
      }
    }
    attempts.toTryAgain(all).forEach(this::attempt);
    List<Made> untried = attempts.untried(all, made -> state(made, find(made)));
    untried.stream().limit(Attempts.SHARE).forEach(this::attempt);
    if (untried.size() > Attempts.SHARE) {
      return false;
    }
    all.forEach(made -> attempts.failure(made).ifPresent(why -> tell(made, cannot, why)));
    return mirror.tell(sources, translation, cannot, this::seen);
  }

  private Mirror.Seen seen(Made made) {
    GenericKubernetesResource there = find(made);
    return new Mirror.Seen(there, attempts.wasTried(made, state(made, there)));
  }

  /** Whether what has its name was made of the same resources. */
  private boolean isThere(Made made) {
    GenericKubernetesResource there = find(made);
    return there != null && annotation(there, OF).equals(Optional.of(sources(made)));
  }

  static String sources(Made made) {
    return made.sources().stream()
        .map(one -> source(one.kind(), one.name()))
        .sorted()
        .collect(Collectors.joining(" "));
  }

  private GenericKubernetesResource find(Made made) {
    String key = made.namespace().isEmpty() ? made.name() : made.namespace() + "/" + made.name();
    return ours.get(made.kind()).getStore().getByKey(key);
  }

  private String manifest(Made made) {
    ObjectNode manifest = made.manifest().deepCopy();
    ((ObjectNode) manifest.get("metadata"))
        .putObject("annotations")
        // Labels are copied, and with them that by which Argo CD knows what it has made.
        .put("argocd.argoproj.io/sync-options", "Prune=false,Delete=false")
        .put("argocd.argoproj.io/compare-options", "IgnoreExtraneous")
        .put(DEFINITIONS, definitions.orElseThrow())
        .put(OF, sources(made));
    return manifest.toString();
  }

  /** Another one when something else is wanted, or somebody has changed what was made. */
  private String state(Made made, GenericKubernetesResource there) {
    return there == null
        ? manifest(made)
        : manifest(made) + there.getMetadata().getGeneration() + there.getMetadata().getLabels();
  }

  private void attempt(Made made) {
    String before = state(made, find(made));
    GenericKubernetesResource resource =
        client
            .getKubernetesSerialization()
            .unmarshal(manifest(made), GenericKubernetesResource.class);
    try {
      GenericKubernetesResource there = client.resource(resource).get();
      if (there != null && !new Foreign(there).labels().containsKey(Translation.FROM)) {
        String why =
            "there is a %s %s of zonekeeper.dev already".formatted(made.kind(), made.name());
        attempts.note(made, before, Optional.of(why));
        return;
      }
      if (there != null) {
        resource.getMetadata().getLabels().putAll(made.keptOf(there.getMetadata().getLabels()));
      }
      GenericKubernetesResource now =
          client
              .resource(resource)
              .patch(
                  new PatchContext.Builder()
                      .withPatchType(PatchType.SERVER_SIDE_APPLY)
                      .withFieldManager(FIELD_MANAGER)
                      .withForce(true)
                      .build());
      attempts.note(made, state(made, now), Optional.empty());
    } catch (KubernetesClientException refused) {
      String why =
          refused.getStatus() == null || refused.getStatus().getMessage() == null
              ? refused.getMessage()
              : refused.getStatus().getMessage();
      attempts.note(
          made, before, Optional.of(Objects.requireNonNullElse(why, "the API server refuses it")));
    }
  }

  private static void tell(Made made, Map<String, String> cannot, String why) {
    made.by().forEach(one -> cannot.put(one.uid(), why));
  }

  /** Deletes what came from here and whose sources are gone, but in those namespaces. */
  private void removeOthers(Set<String> wanted, Set<String> spared) {
    List<GenericKubernetesResource> others =
        ours.values().stream()
            .flatMap(kind -> kind.getStore().list().stream())
            .filter(one -> !one.isMarkedForDeletion())
            .filter(one -> !wanted.contains(key(one)))
            .filter(one -> !spared.contains(Objects.toString(one.getMetadata().getNamespace(), "")))
            .filter(one -> one.getKind().equals(Translation.INLINE) || !hasSource(one))
            .filter(one -> !isOfInstancesAndHasZones(one))
            .toList();
    if (others.isEmpty() || endsWithDefinitions()) {
      return;
    }
    Map<String, Integer> removed = new HashMap<>();
    for (GenericKubernetesResource one : others) {
      if (removed.merge(one.getMetadata().getNamespace(), 1, Integer::sum) > Attempts.SHARE) {
        news.release();
      } else {
        remove(one);
      }
    }
  }

  /** One that the API server keeps, as by a policy, must not keep those of others. */
  private void remove(GenericKubernetesResource one) {
    try {
      Claim claim = Claim.on(one, client);
      if (claim == Claim.NONE && definitions.equals(annotation(one, DEFINITIONS))) {
        var _ = client.resource(one).delete();
      } else if (claim != Claim.TAKEN) {
        leave(one);
      }
    } catch (KubernetesClientException refused) {
      LOG.warn("{} could not be removed; it is tried again: {}", key(one), refused.getMessage());
    }
  }

  /** Who replaces instances has not asked for an end of the zones, and those cannot move. */
  private boolean isOfInstancesAndHasZones(GenericKubernetesResource cluster) {
    return cluster.getKind().equals("Bind9Cluster")
        && annotation(cluster, OF).filter(of -> of.startsWith("Bind9Instance/")).isPresent()
        && isInUse(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
  }

  /** By whatever zone or provider, also one that was not made here. */
  private boolean isInUse(String namespace, String cluster) {
    var zones = client.genericKubernetesResources(OURS, "DNSZone").inNamespace(namespace).list();
    var providers = client.genericKubernetesResources(OURS, PROVIDER).list();
    return Stream.concat(zones.getItems().stream(), providers.getItems().stream())
        .map(Foreign::new)
        .filter(one -> one.text("namespace").orElse(one.namespace()).equals(namespace))
        .anyMatch(one -> one.field("clusterRef").asText().equals(cluster));
  }

  static Optional<String> annotation(GenericKubernetesResource ours, String name) {
    return Optional.ofNullable(ours.getMetadata().getAnnotations()).map(all -> all.get(name));
  }

  /** It may ask for something else now, or for nothing that can be: that deletes no zone. */
  private boolean hasSource(GenericKubernetesResource ours) {
    List<String> sources = List.of(annotation(ours, OF).orElse("").split(" "));
    String namespace = ours.getMetadata().getNamespace();
    return theirs.stream()
        .flatMap(kind -> kind.getStore().list().stream())
        .filter(one ->
            one.getMetadata().getNamespace() == null
                || one.getMetadata().getNamespace().equals(namespace))
        .anyMatch(one -> sources.contains(source(one.getKind(), one.getMetadata().getName())));
  }

  static String source(String kind, String name) {
    return kind + "/" + name;
  }

  /**
   * Who takes Bindy's definitions away has not asked for an end of the zones: what was made of the
   * resources that go with them stays, and belongs to nobody but its reader.
   */
  private void leave() {
    for (String kind : BECOME) {
      selectOurs(kind).list().getItems().forEach(this::leave);
    }
  }

  private void leave(GenericKubernetesResource one) {
    LOG.info("what {} came from is gone; it stays as it is", key(one));
    var _ =
        client
            .resource(one)
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\":{\"labels\":{\"%s\":\"%s\"}}}".formatted(Translation.FROM, LEFT));
  }

  static String key(GenericKubernetesResource ours) {
    return Translation.key(
        ours.getKind(),
        Objects.requireNonNullElse(ours.getMetadata().getNamespace(), ""),
        ours.getMetadata().getName());
  }

  @Override
  public void close() {
    isClosed = true;
    if (thread != null) {
      thread.interrupt();
    }
    theirs.forEach(SharedIndexInformer::close);
    ours.values().forEach(SharedIndexInformer::close);
  }
}
