package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.manage.Directive;
import java.util.Comparator;

/**
 * A directive together with the senders that it is for.
 *
 * @param rank orders the settings of one ID and attribute, of which the highest applies
 */
public record StoredDirective(SenderScope scope, Directive directive, long rank) {
  /** A later one takes precedence over an earlier one. */
  public static final Comparator<StoredDirective> OLDEST_FIRST =
      Comparator.<StoredDirective>comparingLong(stored -> stored.directive.id())
          .thenComparing(StoredDirective::attribute)
          .thenComparingLong(StoredDirective::rank);

  public StoredDirective(SenderScope scope, Directive directive) {
    this(scope, directive, 0);
  }

  /** Returns the key of this directive in the image. The settings of one statement share the ID. */
  public String key() {
    return directive.id() + "/" + attribute() + (rank == 0 ? "" : "/" + rank);
  }

  /** Returns the attribute of a setting, or an empty string for a request. */
  public String attribute() {
    return directive instanceof Directive.Setting setting ? setting.attribute() : "";
  }

  /** Must not be called for a request. */
  public Directive.Setting setting() {
    return (Directive.Setting) directive;
  }
}
