package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.manage.Directive;

/** A directive together with the senders that it is for. */
public record StoredDirective(SenderScope scope, Directive directive) {
  /** Returns the key of this directive in the image. The settings of one statement share the ID. */
  public String key() {
    return directive.id()
        + "/"
        + (directive instanceof Directive.Setting setting ? setting.attribute() : "");
  }
}
