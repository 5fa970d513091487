package dev.zonekeeper.operator;

import dev.zonekeeper.operator.Clusters.Target;
import dev.zonekeeper.operator.Verdicts.Verdict;
import dev.zonekeeper.operator.ZoneContent.Goal;
import dev.zonekeeper.operator.ZoneContent.Outcome;
import dev.zonekeeper.operator.ZoneImport.Missing;
import dev.zonekeeper.operator.content.Declared;
import dev.zonekeeper.operator.content.Kept;
import dev.zonekeeper.operator.content.Refusal;
import dev.zonekeeper.operator.content.SetKey;
import dev.zonekeeper.operator.resource.Bind9Instance;
import dev.zonekeeper.operator.resource.ClusterBind9Provider;
import dev.zonekeeper.operator.resource.Conditions;
import dev.zonekeeper.operator.resource.DnsRecord;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.DnsZoneStatus;
import dev.zonekeeper.operator.resource.Kinds;
import dev.zonekeeper.operator.resource.UpdateKey;
import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.ServerFailure;
import dev.zonekeeper.operator.server.ServerFailure.Reason;
import io.fabric8.kubernetes.api.model.Condition;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/** Keeps a zone, with all records that are declared for it, as its resource says. */
final class ZoneReconciler implements Reconciler<DnsZone>, Cleaner<DnsZone> {
  /** Of a record: it may take the place of those that somebody else has put there. */
  private static final String TAKE_OVER = "zonekeeper.dev/take-over";

  /** Before what a reverse zone says of a record of addresses. */
  private static final String OF_PTR = "ptr: ";

  private static final Duration SOON = Duration.ofMillis(500);
  private static final Duration LATER = Duration.ofSeconds(5);
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Zones on clusters of ours that are worked on at once, with half as many of one namespace. */
  private static final int AT_A_TIME = 40;

  private final Resources resources;
  private final Clusters clusters;
  private final Verdicts verdicts;
  private final SerialWatch serials;
  private final Silence silence;
  private final Shares strangers;

  /** Records that the server refuses are sent again by halves: thousands take minutes. */
  private final Shares ours;

  private final ZoneImport imports;
  private final Events events;
  private final Statuses statuses;
  private final InstantSource clock;
  private final Map<String, ZoneContent> contents = new ConcurrentHashMap<>();
  private final Map<String, Instant> beingDeleted = new ConcurrentHashMap<>();

  ZoneReconciler(
      Resources resources,
      Clusters clusters,
      Verdicts verdicts,
      SerialWatch serials,
      Silence silence,
      Shares strangers,
      ZoneImport imports,
      Events events,
      InstantSource clock) {
    this.resources = resources;
    this.clusters = clusters;
    this.verdicts = verdicts;
    this.serials = serials;
    this.silence = silence;
    this.strangers = strangers;
    this.ours = new Shares(resources, AT_A_TIME, AT_A_TIME / 2);
    this.imports = imports;
    this.events = events;
    this.statuses = new Statuses(events);
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, DnsZone>> prepareEventSources(EventSourceContext<DnsZone> context) {
    Tenancy.index(context.getPrimaryCache());
    return resources.keep(context, this::tellOthers);
  }

  /**
   * Records that it takes, or took, also to lead back to them; keys and instances, which may be for
   * it; reverse zones, whose records come from its names; and zones at or below its name, which it
   * may keep out.
   */
  private void tellOthers(DnsZone zone) {
    String namespace = zone.getMetadata().getNamespace();
    for (Class<? extends DnsRecord<?>> kind : Kinds.RECORDS) {
      Selection.records(zone, kind, resources).forEach(resources::ring);
    }
    if (ZoneClaims.isReverse(zone)) {
      Selection.leadingBack(namespace, resources).forEach(resources::ring);
    }
    resources.in(namespace, UpdateKey.class).forEach(resources::ring);
    resources.all(Bind9Instance.class).forEach(resources::ring);
    tellProvider(zone);
    resources
        .all(DnsZone.class)
        .filter(other -> isReverseOf(namespace, other) || mayKeepOut(zone, other))
        .forEach(resources::ring);
  }

  /** It counts its zones. */
  private void tellProvider(DnsZone zone) {
    Optional.ofNullable(zone.getSpec().clusterProviderRef())
        .flatMap(name -> resources.find(ClusterBind9Provider.class, null, name))
        .ifPresent(resources::ring);
  }

  private static boolean isReverseOf(String namespace, DnsZone zone) {
    return namespace.equals(zone.getMetadata().getNamespace()) && ZoneClaims.isReverse(zone);
  }

  /** Not by the other's status: that may be on its way to the API server. */
  private static boolean mayKeepOut(DnsZone zone, DnsZone other) {
    try {
      return !zone.getMetadata().getUid().equals(other.getMetadata().getUid())
          && ZoneClaims.name(other).subdomain(ZoneClaims.name(zone));
    } catch (IllegalArgumentException noName) {
      return false;
    }
  }

  @Override
  public UpdateControl<DnsZone> reconcile(DnsZone zone, Context<DnsZone> context)
      throws InterruptedException {
    resources.awaitComplete();
    try {
      boolean isOfStranger =
          clusters.isOfStranger(zone, clusters.placeOf(zone, ZoneClaims.name(zone)));
      return (isOfStranger ? strangers : ours).with(zone, () -> bring(zone, context));
    } catch (NotReady no) {
      // Others wait for moments, and a thousand of them would say so at each start.
      if (no.reason().equals(Shares.WAITING) && !isToBeImported(zone)) {
        return UpdateControl.<DnsZone>noUpdate().rescheduleAfter(no.pause());
      }
      return notReady(zone, no.reason(), no.getMessage(), no.pause());
    } catch (ServerFailure failure) {
      return notReady(
          zone,
          failure.reason().word(),
          failure.getMessage(),
          failure.reason() == Reason.NOT_SERVED || isFreshTrouble(zone) ? SOON : LATER);
    } catch (IllegalArgumentException wrong) {
      return notReady(zone, "Invalid", wrong.getMessage(), NotReady.LONG);
    } catch (IOException away) {
      return notReady(zone, "ClusterUnreachable", away.getMessage(), LATER);
    }
  }

  /** Members take a moment for a new key, or a new right. */
  private boolean isFreshTrouble(DnsZone zone) {
    return Conditions.find(zone.getStatus(), Conditions.READY)
        .filter(ready -> ready.getStatus().equals("False"))
        .map(ready -> Instant.parse(ready.getLastTransitionTime()))
        .map(since -> since.plus(LATER).isAfter(clock.instant()))
        .orElse(true);
  }

  private UpdateControl<DnsZone> bring(DnsZone zone, Context<DnsZone> context)
      throws NotReady, IOException {
    Name name = ZoneClaims.name(zone);
    Target target = clusters.targetOf(zone, name);
    silence.check(target.server());
    String server = status(zone).server();
    boolean isElsewhereNow = server != null && !target.address().equals(Optional.of(server));
    if (isElsewhereNow) {
      // What is at that server is not what was declared at the one before.
      contents.remove(zone.getMetadata().getUid());
      serials.forget(zone.getMetadata().getUid());
      events.tell(
          zone,
          true,
          "ServerChanged",
          "the cluster has another address: records there that differ from what is declared are taken for somebody else's");
    }
    if (!target.place().path().equals(status(zone).cluster())
        || !target.address().equals(Optional.ofNullable(server))) {
      Boolean imported = target.isOld() ? Boolean.TRUE : status(zone).imported();
      DnsZoneStatus there = at(zone, target, imported, isElsewhereNow ? Kept.NOTHING : kept(zone));
      if (target.address().isPresent() && server == null) {
        zone.setStatus(there); // nothing is made there: it is written down with the first record
      } else {
        note(zone, context, there); // whoever deletes it must know, from before there is anything
        if (target.isOld()) {
          resources.all(ClusterBind9Provider.class).forEach(resources::ring); // keys of who had it
        }
      }
    }
    return bring(zone, name, target, context);
  }

  private UpdateControl<DnsZone> bring(
      DnsZone zone, Name name, Target target, Context<DnsZone> context)
      throws NotReady, ServerFailure {
    ZoneContent content =
        contents.computeIfAbsent(
            zone.getMetadata().getUid(), _ -> new ZoneContent(name, kept(zone)));
    if (!zone.getMetadata().getGeneration().equals(status(zone).observedGeneration())) {
      content.tryAgain();
    }
    try {
      Boolean isImported = importOnce(zone, name, target, context);
      ZoneClaims claims = ZoneClaims.of(zone, name, resources);
      Declared declared = claims.declared(name, content);
      Outcome outcome =
          content.bring(
              target.server(),
              new Goal(
                  declared, takesOver(claims, declared), soa -> ZoneHead.next(zone.getSpec(), soa)),
              kept -> note(zone, context, at(zone, target, isImported, kept)));
      Map<String, Refusal> refused = refused(claims, declared, outcome);
      judge(zone, claims, refused);
      serials.watch(zone.getMetadata().getUid(), content, () -> resources.ring(zone));
      if (!outcome.repaired().isEmpty()) {
        events.tell(
            zone,
            true,
            "DriftRepaired",
            "somebody had changed what resources declare, and it was put right: "
                + SetKey.some(outcome.repaired(), outcome.repaired().size()));
      }
      UpdateControl<DnsZone> control =
          ready(
              zone,
              target,
              new Seen(
                  claims.records().size(),
                  outcome.serial(),
                  ofField(ZoneClaims.OF_ZONE, refused.get(ZoneClaims.OF_ZONE))
                      .or(() ->
                          ofField(
                              "soaRecord", outcome.notThere().get(new SetKey(name, Type.SOA))))),
              isImported,
              content);
      return outcome.notThere().isEmpty()
          ? control
          : control.rescheduleAfter(ZoneContent.TRY_AGAIN);
    } catch (ServerFailure failure) {
      silence.note(target.server(), failure);
      content.doubt();
      if (failure.reason() == Reason.KEY_REFUSED || failure.reason() == Reason.NOT_SERVED) {
        clusters.doubt(target.place());
      }
      throw failure;
    }
  }

  private static Optional<Refusal> ofField(String field, Refusal refusal) {
    return Optional.ofNullable(refusal)
        .map(no -> new Refusal(no.reason(), field + ": " + no.message()));
  }

  /** The zone's own NS records take the place of those that it was made with. */
  private static Predicate<SetKey> takesOver(ZoneClaims claims, Declared declared) {
    Set<String> may =
        claims.records().stream()
            .filter(record -> {
              Map<String, String> annotations = record.getMetadata().getAnnotations();
              return annotations != null && "true".equals(annotations.get(TAKE_OVER));
            })
            .map(ZoneClaims::by)
            .collect(Collectors.toSet());
    return key ->
        declared.by().getOrDefault(key, Set.of()).stream()
            .anyMatch(
                by -> may.contains(by) || (by.equals(ZoneClaims.OF_ZONE) && key.type() == Type.NS));
  }

  private static boolean isToBeImported(DnsZone zone) {
    return zone.getSpec().importFrom() != null
        && status(zone).imported() == null
        && status(zone).serial() == null;
  }

  /** Into a zone that was made for it, and never again. */
  private Boolean importOnce(DnsZone zone, Name name, Target target, Context<DnsZone> context)
      throws NotReady, ServerFailure {
    if (!isToBeImported(zone)) {
      return status(zone).imported();
    }
    if (!target.isMade()) {
      String why = "importFrom: the zone was there already, and stays what it is";
      if (target.address().isPresent()) {
        throw new NotReady("ImportFailed", why);
      }
      // As when the resource comes back from a backup: its clients must get their keys.
      events.tell(zone, true, "NotImported", why);
      return false;
    }
    IntConsumer say =
        count -> note(zone, context, notReady(zone, "Importing", count + " records were read"));
    Optional<Missing> missing = imports.bring(zone, name, target.server(), say);
    note(zone, context, at(zone, target, true, kept(zone)));
    if (missing.isEmpty()) {
      events.tell(zone, false, "Imported", "all that importFrom names is in the zone");
    } else {
      events.tell(
          zone,
          true,
          "NotAllImported",
          "left out: %s: %s"
              .formatted(
                  SetKey.some(missing.get().some(), missing.get().count()), missing.get().why()));
    }
    return true;
  }

  /** Never null. */
  private static DnsZoneStatus status(DnsZone zone) {
    return zone.getStatus() == null
        ? new DnsZoneStatus(null, null, null, null, null, null, null, null, null, null)
        : zone.getStatus();
  }

  private static Kept kept(DnsZone zone) {
    return Kept.parse(status(zone).declared(), status(zone).digests());
  }

  /** All other fields stay as they are: what is not said again would be gone. */
  private static DnsZoneStatus at(DnsZone zone, Target target, Boolean imported, Kept kept) {
    DnsZoneStatus now = status(zone);
    return new DnsZoneStatus(
        now.conditions(),
        now.observedGeneration(),
        target.place().path(),
        now.serial(),
        now.recordsCount(),
        imported,
        kept.setsInWords(),
        kept.digestsInWords(),
        target.address().orElse(null),
        ZoneIds.inherited(zone).orElse(null));
  }

  /** Writes down what must be known to whoever comes after this process. */
  private static void note(DnsZone zone, Context<DnsZone> context, DnsZoneStatus next) {
    DnsZone copy = new DnsZone();
    copy.setMetadata(zone.getMetadata());
    Statuses.writeNow(copy, next, context);
    zone.setStatus(next);
  }

  /** By claimant, why not all is in the zone that it declares. */
  private static Map<String, Refusal> refused(
      ZoneClaims claims, Declared declared, Outcome outcome) {
    Map<String, Refusal> refused = new HashMap<>(declared.refused());
    refused.putAll(claims.unreadable());
    for (SetKey key : declared.inDoubt()) {
      var why =
          new Refusal("InDoubt", "it waits for another record of %s to be readable".formatted(key));
      declared.by().getOrDefault(key, Set.of()).forEach(by -> refused.putIfAbsent(by, why));
    }
    outcome
        .notThere()
        .forEach((key, why) ->
            declared.by().getOrDefault(key, Set.of()).forEach(by -> refused.putIfAbsent(by, why)));
    return refused;
  }

  /** Says of each record what has become of it. */
  private void judge(DnsZone zone, ZoneClaims claims, Map<String, Refusal> refused) {
    Map<String, Verdict> all = new HashMap<>();
    for (DnsRecord<?> record : claims.records()) {
      Refusal no = refused.get(ZoneClaims.by(record));
      all.put(
          record.getMetadata().getUid(),
          no == null
              ? new Verdict(record, true, "Published", "it is in the zone")
              : new Verdict(record, false, no.reason(), no.message()));
    }
    // Of those of other zones only what is wrong: they are not to wait for every reverse zone.
    for (DnsRecord<?> record : claims.addresses()) {
      Refusal no = refused.get(ZoneClaims.by(record));
      if (no != null) {
        all.putIfAbsent(
            record.getMetadata().getUid(),
            new Verdict(record, false, no.reason(), OF_PTR + no.message()));
      }
    }
    List<DnsRecord<?>> withNews =
        claims.addresses().stream()
            .filter(record -> isNews(zone, record, all.get(record.getMetadata().getUid())))
            .toList();
    say(zone, claims.records(), all);
    withNews.forEach(resources::ring);
  }

  /**
   * What was said of it is forgotten when the zone is not ready, and its status may still have it.
   */
  private boolean isNews(DnsZone zone, DnsRecord<?> address, Verdict now) {
    return !Objects.equals(verdicts.on(address, zone).orElse(null), now)
        || (now == null
            && Conditions.find(address.getStatus(), Conditions.READY)
                .filter(ready -> ready.getMessage().startsWith(OF_PTR))
                .isPresent());
  }

  private void say(DnsZone zone, List<DnsRecord<?>> records, Map<String, Verdict> all) {
    verdicts.say(zone, all);
    for (DnsRecord<?> record : records) {
      Verdict verdict = all.get(record.getMetadata().getUid());
      if (verdict != null && !isSaid(record, verdict)) {
        resources.ring(record);
      }
    }
  }

  private static boolean isSaid(DnsRecord<?> record, Verdict verdict) {
    Optional<Condition> ready = Conditions.find(record.getStatus(), Conditions.READY);
    return ready.isPresent()
        && verdict.generation().equals(record.getStatus().observedGeneration())
        && verdict.reason().equals(ready.get().getReason())
        && verdict.message().equals(ready.get().getMessage());
  }

  /**
   * A zone as it was found.
   *
   * @param wrong why its name servers or its SOA record are not as its own resource says
   */
  private record Seen(int records, long serial, Optional<Refusal> wrong) {}

  private UpdateControl<DnsZone> ready(
      DnsZone zone, Target target, Seen seen, Boolean isImported, ZoneContent content) {
    DnsZoneStatus before = status(zone);
    boolean isNews = before.serial() == null || content.mayTellSerial();
    DnsZoneStatus next =
        new DnsZoneStatus(
            List.of(
                Conditions.next(
                    before,
                    Conditions.READY,
                    seen.wrong.isEmpty(),
                    seen.wrong.map(Refusal::reason).orElse("Served"),
                    seen.wrong.map(Refusal::message).orElse("it is as declared"),
                    clock.instant())),
            zone.getMetadata().getGeneration(),
            target.place().path(),
            isNews ? Long.valueOf(seen.serial) : before.serial(),
            seen.records,
            isImported,
            content.kept().setsInWords(),
            content.kept().digestsInWords(),
            target.address().orElse(null),
            ZoneIds.inherited(zone).orElse(null));
    return statuses.next(zone, next);
  }

  private UpdateControl<DnsZone> notReady(
      DnsZone zone, String reason, String message, Duration pause) {
    tellRecords(zone, message);
    return statuses.next(zone, notReady(zone, reason, message)).rescheduleAfter(pause);
  }

  private DnsZoneStatus notReady(DnsZone zone, String reason, String message) {
    DnsZoneStatus before = status(zone);
    ZoneContent content = contents.get(zone.getMetadata().getUid());
    return new DnsZoneStatus(
        List.of(Conditions.next(before, Conditions.READY, false, reason, message, clock.instant())),
        zone.getMetadata().getGeneration(),
        before.cluster(),
        before.serial(),
        before.recordsCount(),
        before.imported(),
        content == null ? before.declared() : content.kept().setsInWords(),
        content == null ? before.digests() : content.kept().digestsInWords(),
        before.server(),
        before.zoneId());
  }

  /** Those that are in the zone stay there, whether its server answers now or not. */
  private void tellRecords(DnsZone zone, String message) {
    List<DnsRecord<?>> waiting = new ArrayList<>();
    for (Class<? extends DnsRecord<?>> kind : Kinds.RECORDS) {
      Selection.records(zone, kind, resources)
          .filter(record -> !isPublished(record) || !isIn(zone, record))
          .forEach(waiting::add);
    }
    String why = "DNSZone " + zone.getMetadata().getName() + ": " + message;
    say(
        zone,
        waiting,
        waiting.stream()
            .collect(
                Collectors.toMap(
                    record -> record.getMetadata().getUid(),
                    record -> new Verdict(record, false, "ZoneNotReady", why))));
  }

  /** As it says itself; its labels may have changed since. */
  private static boolean isIn(DnsZone zone, DnsRecord<?> record) {
    return List.of(String.valueOf(record.getStatus().zone()).split(", "))
        .contains(zone.getSpec().zoneName());
  }

  private static boolean isPublished(DnsRecord<?> record) {
    return Conditions.find(record.getStatus(), Conditions.READY)
        .filter(ready -> ready.getStatus().equals("True"))
        .filter(_ ->
            record.getMetadata().getGeneration().equals(record.getStatus().observedGeneration()))
        .isPresent();
  }

  @Override
  public DeleteControl cleanup(DnsZone zone, Context<DnsZone> context) throws Exception {
    resources.awaitComplete();
    String id = zone.getMetadata().getUid();
    serials.forget(id);
    verdicts.forget(zone);
    try {
      Name name = ZoneClaims.name(zone);
      Optional<NameServer> stays = clusters.withoutZone(zone, name);
      if (stays.isPresent()) {
        strangers.with(zone, () -> takeRecordsAway(zone, name, stays.get()));
      }
    } catch (NotReady | IOException away) {
      if (away instanceof NotReady no && no.reason().equals(Shares.WAITING)) {
        return DeleteControl.noFinalizerRemoval().rescheduleAfter(no.pause()); // nobody was asked
      }
      if (!isGivenUp(id)) {
        return DeleteControl.noFinalizerRemoval().rescheduleAfter(LATER);
      }
      events.tell(zone, true, "RecordsLeft", "it could not be cleaned up: " + away.getMessage());
    } catch (IllegalArgumentException neverServed) {
      // there is nothing of it anywhere
    }
    contents.remove(id);
    beingDeleted.remove(id);
    return DeleteControl.defaultDelete();
  }

  /** The zone was there before this resource, and stays; what resources have declared goes. */
  private Outcome takeRecordsAway(DnsZone zone, Name name, NameServer server) throws ServerFailure {
    return contents
        .computeIfAbsent(zone.getMetadata().getUid(), _ -> new ZoneContent(name, kept(zone)))
        .bring(
            server,
            new Goal(Declared.of(name, List.of()), _ -> false, _ -> Optional.empty()),
            _ -> {});
  }

  /** Who deletes something does not wait for a server for ever. */
  private boolean isGivenUp(String id) {
    Instant now = clock.instant();
    return beingDeleted.computeIfAbsent(id, _ -> now).plus(PATIENCE).isBefore(now);
  }
}
