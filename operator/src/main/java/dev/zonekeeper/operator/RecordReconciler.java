package dev.zonekeeper.operator;

import dev.zonekeeper.operator.Verdicts.Verdict;
import dev.zonekeeper.operator.resource.Conditions;
import dev.zonekeeper.operator.resource.DnsRecord;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.RecordStatus;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes into a record's status what its zone has made of it. What is in DNS is for {@link
 * ZoneReconciler}, which sees all records of a zone together.
 */
final class RecordReconciler<R extends DnsRecord<?>> implements Reconciler<R> {
  private final Resources resources;
  private final Verdicts verdicts;
  private final Statuses statuses;
  private final InstantSource clock;

  RecordReconciler(Resources resources, Verdicts verdicts, Statuses statuses, InstantSource clock) {
    this.resources = resources;
    this.verdicts = verdicts;
    this.statuses = statuses;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, R>> prepareEventSources(EventSourceContext<R> context) {
    Selection.index(context.getPrimaryCache());
    return resources.keep(context, this::tellZones);
  }

  /** Those that take it, and reverse zones, whose records come from the addresses of others. */
  private void tellZones(R record) {
    Selection.zones(record, resources).forEach(resources::ring);
    Selection.reverseZones(record, resources).forEach(resources::ring);
  }

  @Override
  public UpdateControl<R> reconcile(R record, Context<R> context) throws InterruptedException {
    resources.awaitComplete();
    if (!record.isMarkedForDeletion()) {
      status(record).ifPresent(next -> statuses.replace(record, next, context));
    }
    return UpdateControl.noUpdate();
  }

  /** Empty: not all zones have looked at it yet. */
  private Optional<RecordStatus> status(R record) {
    List<DnsZone> zones = Selection.zones(record, resources).toList();
    if (zones.isEmpty()) {
      return Optional.of(
          status(
              record,
              null,
              new Verdict(
                  record,
                  false,
                  "NotSelected",
                  record.getSpec().zoneRef() == null
                      ? "no DNSZone of this namespace selects it (recordsFrom), and it names none (zoneRef)"
                      : "there is no DNSZone " + record.getSpec().zoneRef())));
    }
    List<Verdict> all = new ArrayList<>();
    for (DnsZone zone : zones) {
      Optional<Verdict> one = verdicts.on(record, zone);
      if (one.isEmpty()) {
        return Optional.empty();
      }
      all.add(one.get());
    }
    Selection.reverseZones(record, resources)
        .forEach(zone -> verdicts.on(record, zone).ifPresent(all::add));
    Verdict worst = all.stream().filter(one -> !one.ready()).findFirst().orElse(all.getFirst());
    String names =
        zones.stream().map(zone -> zone.getSpec().zoneName()).collect(Collectors.joining(", "));
    return Optional.of(status(record, names, worst));
  }

  private RecordStatus status(R record, String zones, Verdict verdict) {
    return new RecordStatus(
        List.of(
            Conditions.next(
                record.getStatus(),
                Conditions.READY,
                verdict.ready(),
                verdict.reason(),
                verdict.message(),
                clock.instant())),
        record.getMetadata().getGeneration(),
        zones);
  }
}
