package io.sluice.confignode.core.metadata;

/** A value that the version with the number {@code endedBy} has replaced or withdrawn (ADR 112). */
public record FormerSetting(StoredDirective stored, long endedBy) {
  /** The user of a value that no statement has stored, but that senders had reported. */
  public static final String FOUND = "";

  public boolean wasFound() {
    return stored.directive().user().equals(FOUND);
  }
}
