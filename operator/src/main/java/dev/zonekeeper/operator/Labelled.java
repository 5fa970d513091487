package dev.zonekeeper.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Set;

/** Objects that say by a label which resource of their namespace they are of. */
final class Labelled {
  private static final int LONGEST_VALUE = 63;

  private Labelled() {}

  /** What the label says. Of a long name it has the beginning, and the object's owner the whole. */
  static String value(HasMetadata resource) {
    String name = resource.getMetadata().getName();
    return name.substring(0, Math.min(name.length(), LONGEST_VALUE)).replaceFirst("[.-]+$", "");
  }

  /**
   * Has that resource looked at when one of its objects changes.
   *
   * @param watched the namespaces that are looked at; empty: all
   */
  static <O extends HasMetadata, R extends HasMetadata> EventSource<O, R> objects(
      Class<O> kind, String label, Set<String> watched, EventSourceContext<R> context) {
    var source =
        InformerEventSourceConfiguration.from(kind, context.getPrimaryResourceClass())
            .withLabelSelector(label)
            .withSecondaryToPrimaryMapper(object ->
                Set.of(new ResourceID(whose(object, label), object.getMetadata().getNamespace())));
    if (watched.isEmpty()) {
      source.withWatchAllNamespaces();
    } else {
      source.withNamespaces(watched);
    }
    return new InformerEventSource<>(source.build(), context);
  }

  private static String whose(HasMetadata object, String label) {
    String value = object.getMetadata().getLabels().get(label);
    return object.getMetadata().getOwnerReferences().stream()
        .map(OwnerReference::getName)
        .filter(name -> name.length() > LONGEST_VALUE && name.startsWith(value))
        .findFirst()
        .orElse(value);
  }
}
