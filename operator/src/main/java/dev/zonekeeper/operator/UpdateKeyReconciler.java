package dev.zonekeeper.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.operator.Clusters.Place;
import dev.zonekeeper.operator.cluster.ClusterWishes;
import dev.zonekeeper.operator.resource.Conditions;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.UpdateKey;
import dev.zonekeeper.operator.resource.UpdateKeySpec;
import dev.zonekeeper.operator.resource.UpdateKeyStatus;
import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.ServerFailure;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/** Makes keys for clients, says at the cluster what they may do, and replaces them in time. */
final class UpdateKeyReconciler implements Reconciler<UpdateKey>, Cleaner<UpdateKey> {
  /** Label of a Secret: the key that it is of. */
  private static final String OF_KEY = "zonekeeper.dev/update-key";

  private static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration LOOK = Duration.ofHours(1);

  /** Keys wait for each other, and for the one Secret of their cluster. */
  private static final int AT_A_TIME = 12;

  /** Forbidden and Unprocessable Content (RFC 9110 15.5.4, 15.5.21). */
  private static final Set<Integer> REFUSALS = Set.of(403, 422);

  private static final Duration AGAIN = Duration.ofSeconds(10);

  private final Resources resources;
  private final Shares threads;
  private final Clusters clusters;
  private final Shares strangers;
  private final KubernetesClient client;
  private final Set<String> watched;
  private final Events events;
  private final Statuses statuses;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Object> turns = new ConcurrentHashMap<>();

  UpdateKeyReconciler(
      Resources resources,
      Clusters clusters,
      Shares strangers,
      KubernetesClient client,
      Set<String> watched,
      Events events,
      InstantSource clock) {
    this.watched = Set.copyOf(watched);
    this.resources = resources;
    this.threads = new Shares(resources, AT_A_TIME);
    this.clusters = clusters;
    this.strangers = strangers;
    this.client = client;
    this.events = events;
    this.statuses = new Statuses(events);
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, UpdateKey>> prepareEventSources(
      EventSourceContext<UpdateKey> context) {
    List<EventSource<?, UpdateKey>> sources = new ArrayList<>(resources.keep(context, _ -> {}));
    sources.add(Labelled.objects(Secret.class, OF_KEY, watched, context));
    return sources;
  }

  @Override
  public UpdateControl<UpdateKey> reconcile(UpdateKey key, Context<UpdateKey> context)
      throws InterruptedException {
    resources.awaitComplete();
    key.setStatus(ownStatus(key));
    try {
      return threads.with(key, () -> bringOrTell(key, context));
    } catch (NotReady waits) {
      return UpdateControl.<UpdateKey>noUpdate().rescheduleAfter(waits.pause());
    }
  }

  /**
   * That of a copy, as from a backup in another namespace, names the keys of the original: they are
   * not this one's to change or revoke.
   */
  private static UpdateKeyStatus ownStatus(UpdateKey key) {
    UpdateKeyStatus said = key.getStatus();
    if (said == null || said.keyName() == null) {
      return said;
    }
    if (!Rotation.isOf(key, said.keyName())) {
      return new UpdateKeyStatus(
          said.conditions(), said.observedGeneration(), null, null, null, null, null);
    }
    return new UpdateKeyStatus(
        said.conditions(),
        said.observedGeneration(),
        said.keyName(),
        said.cluster(),
        said.secretName(),
        said.rotatedAt(),
        Optional.ofNullable(said.previousKeyName())
            .filter(name -> Rotation.isOf(key, name))
            .orElse(null));
  }

  private UpdateControl<UpdateKey> bringOrTell(UpdateKey key, Context<UpdateKey> context) {
    try {
      return bring(key, context);
    } catch (NotReady no) {
      if (no.reason().equals(Shares.WAITING)) {
        return UpdateControl.<UpdateKey>noUpdate().rescheduleAfter(no.pause());
      }
      return notReady(key, no.reason(), no.getMessage(), no.pause());
    } catch (ServerFailure notYet) {
      return notReady(key, notYet.reason().word(), notYet.getMessage(), SOON);
    } catch (ConfigException | IllegalArgumentException wrong) {
      return notReady(key, "Invalid", wrong.getMessage(), NotReady.LONG);
    } catch (IOException away) {
      return notReady(key, "ClusterUnreachable", away.getMessage(), SOON);
    } catch (KubernetesClientException no) { // of its Secret: by a quota, for instance
      if (!REFUSALS.contains(no.getCode())) {
        throw no;
      }
      return notReady(key, "Refused", no.getStatus().getMessage(), AGAIN);
    }
  }

  /**
   * What a key is for.
   *
   * @param missing the first grant that cannot be given now, and why
   */
  private record Purpose(
      Place place, List<Name> zones, List<ClusterFile.Grant> grants, Optional<NotReady> missing) {
    Purpose with(List<ClusterFile.Grant> others) {
      return new Purpose(place, zones, others, missing);
    }
  }

  /**
   * Rights that cannot be given are left out: whoever had them may not have them any more. But a
   * misspelt name or type takes none away, nor does a zone of another cluster, wherever in the
   * list, nor one that goes from one resource to another.
   */
  private Purpose purpose(UpdateKey key) throws NotReady, IOException, ConfigException {
    Optional<Place> place = Optional.empty();
    List<Name> zones = new ArrayList<>();
    List<ClusterFile.Grant> grants = new ArrayList<>();
    Optional<NotReady> missing = Optional.empty();
    for (UpdateKeySpec.Grant grant : thoseAtItsClusterFirst(key)) {
      try {
        DnsZone zone = zone(key.getMetadata().getNamespace(), grant.zoneRef());
        Name name = ZoneClaims.name(zone);
        Place at = place(zone, name);
        if (place.isPresent() && !place.get().equals(at)) {
          throw new NotReady(
              "Invalid", "grants: the zones are of several clusters, and a key is of one");
        }
        try {
          grants.addAll(Rights.of(grant, Optional.ofNullable(key.getSpec().client()), name));
        } catch (IllegalArgumentException misspelt) {
          if (placeWas(key).equals(Optional.of(at))) {
            grants.addAll(given(key, at, name));
            place = Optional.of(at);
          }
          throw misspelt;
        }
        place = Optional.of(at);
        zones.add(name);
      } catch (IllegalArgumentException wrong) {
        missing = missing.or(() -> Optional.of(new NotReady("Invalid", wrong.getMessage())));
      } catch (NotReady no) {
        if (no.reason().equals("ClusterNotFound") && isAtCluster(key, grant)) {
          throw no; // who makes a provider anew has taken no right from anybody
        }
        Optional<Name> handed = beingHandedOver(key, grant);
        if (handed.isPresent() && (place.isEmpty() || place.equals(placeWas(key)))) {
          place = placeWas(key);
          grants.addAll(given(key, place.orElseThrow(), handed.get()));
        }
        missing = missing.or(() -> Optional.of(no));
      } catch (IOException unknown) {
        if (isAtCluster(key, grant)) {
          throw unknown;
        }
        missing =
            missing.or(
                () -> Optional.of(new NotReady("ClusterUnreachable", unknown.getMessage(), SOON)));
      }
    }
    place = place.or(() -> placeWas(key));
    if (place.isEmpty()) {
      throw missing.orElseThrow();
    }
    return new Purpose(
        place.get(),
        zones.stream().distinct().toList(),
        grants.stream().distinct().toList(),
        missing);
  }

  private List<UpdateKeySpec.Grant> thoseAtItsClusterFirst(UpdateKey key) {
    var areThere =
        key.getSpec().grants().stream()
            .collect(Collectors.partitioningBy(grant -> isAtCluster(key, grant)));
    return Stream.concat(areThere.get(true).stream(), areThere.get(false).stream()).toList();
  }

  /** The zone of a grant, from when the resource before is deleted until this one serves it. */
  private Optional<Name> beingHandedOver(UpdateKey key, UpdateKeySpec.Grant grant) {
    String namespace = key.getMetadata().getNamespace();
    return placeWas(key)
        .flatMap(place ->
            resources
                .find(DnsZone.class, namespace, grant.zoneRef())
                .filter(zone -> !zone.isMarkedForDeletion() && clusters.asksFor(zone, place))
                .filter(zone -> zone.getStatus() == null || zone.getStatus().serial() == null)
                .filter(zone ->
                    Tenancy.waitsFor(zone, resources).isPresent()
                        || ZoneIds.inherited(zone).isPresent())
                .map(ZoneClaims::name)
                .filter(name -> !Tenancy.isAnothers(namespace, name, place, resources)));
  }

  /** What the key may do in a zone now. */
  private List<ClusterFile.Grant> given(UpdateKey key, Place place, Name zone)
      throws NotReady, IOException, ConfigException {
    return new NamespaceKeys(key, clusters.wishes(place).keys())
        .given()
        .filter(grant -> grant.zone().equals(zone))
        .toList();
  }

  /** Whether the zone is on the cluster that has the key: another one may not keep rights there. */
  private boolean isAtCluster(UpdateKey key, UpdateKeySpec.Grant grant) {
    return placeWas(key).isPresent()
        && resources
            .find(DnsZone.class, key.getMetadata().getNamespace(), grant.zoneRef())
            .flatMap(Clusters::placeWas)
            .equals(placeWas(key));
  }

  /** Where the zone is, if its namespace may still change it there. */
  private Place place(DnsZone zone, Name name) throws NotReady, IOException {
    Place _ = clusters.placeOf(zone, name);
    Place at = Clusters.placeWas(zone).orElseThrow();
    if (!clusters.isExternal(at) && !clusters.has(zone, name, at)) {
      throw new NotReady(
          "ZoneNotReady",
          "DNSZone %s does not have its zone any more".formatted(zone.getMetadata().getName()),
          SOON);
    }
    return at;
  }

  /** One that has been given to its namespace, whether its server answers now or not. */
  private DnsZone zone(String namespace, String name) throws NotReady {
    return resources
        .find(DnsZone.class, namespace, name)
        .map(zone -> Tenancy.waitsFor(zone, resources).orElse(zone))
        .filter(zone -> !zone.isMarkedForDeletion() && Clusters.placeWas(zone).isPresent())
        .filter(zone -> zone.getSpec().importFrom() == null || zone.getStatus().serial() != null)
        .orElseThrow(() ->
            new NotReady(
                "ZoneNotReady",
                "DNSZone %s is not there, or not served".formatted(name),
                // One that comes has the keys of its namespace looked at.
                resources.find(DnsZone.class, namespace, name).isPresent() ? SOON : NotReady.LONG));
  }

  private static Optional<Place> placeWas(UpdateKey key) {
    return Optional.ofNullable(key.getStatus())
        .map(UpdateKeyStatus::cluster)
        .map(text -> text.split("/", 2))
        .map(parts -> new Place(parts[0], parts[1]));
  }

  private UpdateControl<UpdateKey> bring(UpdateKey key, Context<UpdateKey> context)
      throws NotReady, IOException, ConfigException {
    Purpose purpose = purpose(key);
    String secretName =
        key.getSpec().secretName() == null
            ? key.getMetadata().getName()
            : key.getSpec().secretName();
    Optional<Place> was = placeWas(key);
    if (was.isPresent() && !was.get().equals(purpose.place)) {
      takeAway(key, was.get());
      tellRevoked(key, key.getStatus().keyName());
    }
    if (clusters.isExternal(purpose.place)) {
      throw new NotReady(
          "External", "somebody else runs the server of these zones, and makes its keys");
    }
    ClusterWishes wishes = clusters.wishes(purpose.place);
    NamespaceKeys there = new NamespaceKeys(key, wishes.keys());
    Rotation names = Rotation.of(key, clock.instant(), there.own());
    if (there.isTaken(names.now())) {
      throw new NotReady(
          "NameTaken",
          "the cluster has a key %s for itself; give this resource another name"
              .formatted(names.now()));
    }
    UpdateKeyStatus next =
        new UpdateKeyStatus(
            key.getStatus() == null ? null : key.getStatus().conditions(),
            key.getMetadata().getGeneration(),
            names.now(),
            purpose.place.path(),
            secretName,
            names.since().toString(),
            names.before().orElse(null));
    if (was.isEmpty() || !was.get().equals(purpose.place)) {
      note(key, context, next); // whoever deletes it must know where it is, from the beginning
    }
    TsigKey secret = ask(key, purpose, names, wishes);
    if (purpose.missing.isPresent()) {
      throw purpose.missing.get();
    }
    Rotation.check(key.getSpec());
    checkOwn(key, secretName);
    NameServer server = NameServer.service(clusters.updates(purpose.place), Optional.of(secret));
    // Who finds the Secret can use the key at once.
    var _ =
        clusters.isOfStranger(key, purpose.place)
            ? strangers.with(key, () -> tryOut(key, purpose, server))
            : tryOut(key, purpose, server);
    write(
        key,
        new ClientSettings(
            secret,
            secretName,
            host(purpose.place),
            server.at().getAddress().getHostAddress(),
            purpose.zones));
    forgetSecret(key, secretName);
    Condition known =
        Conditions.next(
            key.getStatus(),
            Conditions.READY,
            true,
            "Known",
            "the cluster takes it",
            clock.instant());
    UpdateKeyStatus ready =
        new UpdateKeyStatus(
            List.of(known),
            next.observedGeneration(),
            next.keyName(),
            next.cluster(),
            next.secretName(),
            next.rotatedAt(),
            next.previousKeyName());
    tell(key, names);
    Duration due =
        names.due(key.getSpec()).map(then -> Duration.between(clock.instant(), then)).orElse(LOOK);
    return statuses
        .next(key, ready)
        .rescheduleAfter(
            Duration.ofMillis(Math.clamp(due.toMillis(), SOON.toMillis(), LOOK.toMillis())));
  }

  /**
   * Members know a key a moment before its rights are committed, and a secondary that is refused
   * asks again only after minutes.
   */
  private static SOARecord tryOut(UpdateKey key, Purpose purpose, NameServer server)
      throws ServerFailure {
    SOARecord soa = server.soa(purpose.zones.getFirst());
    if (Rights.transfers(key.getSpec())) {
      server.checkTransfer(soa);
    }
    return soa;
  }

  /** The keys of a namespace one after the other: each must see what the others have taken. */
  private TsigKey ask(UpdateKey key, Purpose purpose, Rotation names, ClusterWishes wishes)
      throws NotReady, IOException, ConfigException {
    String namespace = key.getMetadata().getNamespace();
    if (namespace.equals(purpose.place.namespace())) {
      return askNow(key, purpose, names, wishes);
    }
    synchronized (turns.computeIfAbsent(namespace, _ -> new Object())) {
      NamespaceKeys there = new NamespaceKeys(key, wishes.keys());
      try {
        there.checkShare(purpose.grants);
      } catch (NotReady tooMany) {
        if (!there.own().isEmpty()) { // rights that end do so all the same
          askNow(key, purpose.with(there.thoseGiven(purpose.grants)), names, wishes);
        }
        throw tooMany;
      }
      return askNow(key, purpose, names, wishes);
    }
  }

  /** Has the cluster take these keys of the resource, and no others. Returns the one of now. */
  private TsigKey askNow(UpdateKey key, Purpose purpose, Rotation names, ClusterWishes wishes)
      throws IOException, ConfigException {
    boolean transfers = Rights.transfers(key.getSpec()) && !purpose.grants.isEmpty();
    if (names.before().isPresent()) {
      Optional<TsigKey> before = wishes.clientKey(name(names.before().get()));
      if (before.isPresent()) {
        wishes.clientKey(before.get(), purpose.grants, transfers);
      }
    }
    TsigKey secret =
        wishes.clientKey(name(names.now())).orElseGet(() -> TsigKey.generate(names.now(), random));
    wishes.clientKey(secret, purpose.grants, transfers);
    Set<String> gone = new HashSet<>(new NamespaceKeys(key, wishes.keys()).own());
    names.gone().ifPresent(gone::add);
    gone.remove(names.now());
    names.before().ifPresent(gone::remove);
    for (String name : gone) {
      wishes.withoutClientKey(name(name));
    }
    return secret;
  }

  private void tell(UpdateKey key, Rotation names) {
    names.gone().ifPresent(gone -> tellRevoked(key, gone));
    if (!names.now().equals(key.getStatus().keyName())) {
      events.tell(
          key,
          false,
          "KeyRotated",
          "the Secret has key %s now; %s is taken, too, until the overlap ends"
              .formatted(names.now(), key.getStatus().keyName()));
    }
  }

  private void tellRevoked(UpdateKey key, String name) {
    events.tell(key, false, "KeyRevoked", "the cluster takes key %s no more".formatted(name));
  }

  private static void note(UpdateKey key, Context<UpdateKey> context, UpdateKeyStatus status) {
    UpdateKey copy = new UpdateKey();
    copy.setMetadata(key.getMetadata());
    Statuses.writeNow(copy, status, context);
    key.setStatus(status);
  }

  private static String host(Place place) {
    return "%s-rw.%s.svc".formatted(place.name(), place.namespace());
  }

  private static Name name(String text) {
    return ClusterFile.domain(text);
  }

  /**
   * A Secret of that name that is somebody else's stays as it is.
   *
   * @throws NotReady there is one
   */
  private void checkOwn(UpdateKey key, String name) throws NotReady {
    Secret there =
        client.secrets().inNamespace(key.getMetadata().getNamespace()).withName(name).get();
    if (there != null && !isOf(key, there) && !isOrphanOf(key, there)) {
      throw new NotReady(
          "SecretTaken",
          "secretName: there is a Secret %s that is not this key's".formatted(name),
          // It may be that of this key under its last name, which is about to be deleted.
          there.getMetadata().getLabels().containsKey(OF_KEY) ? SOON : NotReady.LONG);
    }
  }

  private static boolean isOf(UpdateKey key, Secret secret) {
    return secret.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> owner.getUid().equals(key.getMetadata().getUid()));
  }

  /** As after the resource was deleted with {@code --cascade=orphan}, and applied again. */
  private static boolean isOrphanOf(UpdateKey key, Secret secret) {
    return secret.getMetadata().getOwnerReferences().isEmpty()
        && Labelled.value(key).equals(secret.getMetadata().getLabels().get(OF_KEY));
  }

  /** The one of before, when the key is in another one now. */
  private void forgetSecret(UpdateKey key, String name) {
    client
        .secrets()
        .inNamespace(key.getMetadata().getNamespace())
        .withLabel(OF_KEY, Labelled.value(key))
        .list()
        .getItems()
        .stream()
        .filter(secret -> isOf(key, secret) && !secret.getMetadata().getName().equals(name))
        .forEach(secret -> client.resource(secret).delete());
  }

  private void write(UpdateKey key, ClientSettings settings) {
    String name = settings.secretName();
    String namespace = key.getMetadata().getNamespace();
    Secret there = client.secrets().inNamespace(namespace).withName(name).get();
    Map<String, String> data =
        settings.data(Optional.ofNullable(key.getSpec().client())).entrySet().stream()
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey,
                    field -> Base64.getEncoder().encodeToString(field.getValue().getBytes(UTF_8))));
    if (there != null && data.equals(there.getData())) {
      return;
    }
    var _ =
        client
            .resource(
                new SecretBuilder()
                    .withNewMetadata()
                    .withName(name)
                    .withNamespace(namespace)
                    .addToLabels(OF_KEY, Labelled.value(key))
                    .withOwnerReferences(
                        new OwnerReferenceBuilder()
                            .withApiVersion(key.getApiVersion())
                            .withKind(key.getKind())
                            .withName(key.getMetadata().getName())
                            .withUid(key.getMetadata().getUid())
                            .build())
                    .endMetadata()
                    .withType("Opaque")
                    .withData(data)
                    .build())
            .forceConflicts()
            .serverSideApply();
  }

  private UpdateControl<UpdateKey> notReady(
      UpdateKey key, String reason, String message, Duration pause) {
    UpdateKeyStatus before = key.getStatus();
    UpdateKeyStatus next =
        new UpdateKeyStatus(
            List.of(
                Conditions.next(before, Conditions.READY, false, reason, message, clock.instant())),
            key.getMetadata().getGeneration(),
            before == null ? null : before.keyName(),
            before == null ? null : before.cluster(),
            before == null ? null : before.secretName(),
            before == null ? null : before.rotatedAt(),
            before == null ? null : before.previousKeyName());
    return statuses.next(key, next).rescheduleAfter(pause);
  }

  /** No member takes the key any more, a second or two later. */
  @Override
  public DeleteControl cleanup(UpdateKey key, Context<UpdateKey> context) throws Exception {
    resources.awaitComplete();
    key.setStatus(ownStatus(key));
    try {
      return threads.with(key, () -> revoke(key));
    } catch (NotReady waits) {
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(waits.pause());
    }
  }

  private DeleteControl revoke(UpdateKey key) throws IOException, ConfigException {
    try {
      for (Place place : placeWas(key).map(Set::of).orElseGet(() -> placesOfZones(key))) {
        takeAway(key, place);
      }
    } catch (IOException | ConfigException failed) {
      events.tell(key, true, "NotRevoked", "the cluster may take it yet: " + failed.getMessage());
      throw failed;
    }
    placeWas(key).ifPresent(_ -> tellRevoked(key, key.getStatus().keyName()));
    return DeleteControl.defaultDelete();
  }

  /** One that has come from a backup has no status, and its key is at the cluster all the same. */
  private Set<Place> placesOfZones(UpdateKey key) {
    Set<Place> places = new HashSet<>();
    for (DnsZone zone : resources.in(key.getMetadata().getNamespace(), DnsZone.class).toList()) {
      try {
        places.add(clusters.placeOf(zone, ZoneClaims.name(zone)));
      } catch (NotReady | IllegalArgumentException _) {
        // it is on none
      }
    }
    return places;
  }

  /** From a cluster that is gone, or is going with its namespace, nothing is to be taken. */
  private void takeAway(UpdateKey key, Place place) throws IOException, ConfigException {
    if (!clusters.isThere(place)) {
      return;
    }
    UpdateKeyStatus status = key.getStatus();
    try {
      ClusterWishes wishes = clusters.wishes(place);
      NamespaceKeys there = new NamespaceKeys(key, wishes.keys());
      Set<String> names = new HashSet<>(there.own());
      if (placeWas(key).isPresent()) {
        names.add(status.keyName());
        names.add(Rotation.after(key, status.keyName())); // half made
        Optional.ofNullable(status.previousKeyName()).ifPresent(names::add);
      }
      names.removeIf(there::isTaken);
      for (String name : names) {
        withoutKey(wishes, name);
      }
    } catch (NotReady | IOException failed) {
      if (clusters.isThere(place)) {
        throw new IOException(failed.getMessage(), failed);
      }
    }
  }

  private static void withoutKey(ClusterWishes wishes, String keyName)
      throws IOException, ConfigException {
    Name name;
    try {
      name = name(keyName);
    } catch (IllegalArgumentException tooLong) {
      return; // no such key can have been made
    }
    wishes.withoutClientKey(name);
  }
}
