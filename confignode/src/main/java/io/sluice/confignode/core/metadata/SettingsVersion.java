package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.ManagedKind;
import java.util.List;

/**
 * A statement that has changed the stored settings of senders (ADR 112).
 *
 * @param number counts from 1
 * @param id the ID of the settings that it has stored
 * @param attributes those that the statement names
 * @param target the version to which REVERT returns; otherwise 0
 */
public record SettingsVersion(
    long number,
    long id,
    String user,
    Action action,
    SenderScope scope,
    List<String> attributes,
    long target) {
  /** The codes are stored. */
  public enum Action {
    SET(1),
    RESET(2),
    REVERT(3);

    private final int code;

    Action(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }
  }

  public SettingsVersion {
    attributes = List.copyOf(attributes);
  }

  /**
   * Returns whether the statement can change an attribute. A document concerns the whole sender,
   * not a pipe.
   */
  public boolean concerns(String attribute) {
    return attributes.isEmpty()
        ? scope.pipe().isEmpty() || ManagedKind.ofSetting(attribute).isEmpty()
        : attributes.contains(attribute);
  }

  public SettingsVersion numbered(long newNumber, long newId) {
    return new SettingsVersion(newNumber, newId, user, action, scope, attributes, target);
  }
}
