package io.sluice.confignode.core.settings;

import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.StoredDirective;

/** A value for an attribute of some senders. */
record Assignment(SenderScope scope, String attribute, String value) {
  private static final int RECORD_CHARS = 150;

  /** Returns a measure for the size of its records. */
  int chars() {
    return RECORD_CHARS + value.length();
  }

  StoredDirective stored(long id, String user, long rank) {
    return new StoredDirective(scope, new Directive.Setting(id, user, attribute, value), rank);
  }
}
