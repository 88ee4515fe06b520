package io.sluice.confignode.core.settings;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.FormerSetting;
import io.sluice.confignode.core.metadata.SettingsHistory;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** The limits of the stored settings and of their history. */
final class SettingLimits {
  private static final int SETTINGS_MAX = 10_000;
  private static final int VALUE_CHARS_MAX = SETTINGS_MAX * Directive.VALUE_CHARS_MAX;
  private static final int VERSIONS_MAX = 5_000;
  private static final int FORMER_SETTINGS_MAX = 3 * SETTINGS_MAX;

  /** Holds all that one statement can replace, with room for the statements that bring it back. */
  private static final int FORMER_CHARS_MAX = VALUE_CHARS_MAX + 5_000_000;

  private SettingLimits() {}

  /** Throws if the settings cannot all be stored. */
  static void require(List<StoredDirective> settings) throws StatusException {
    if (settings.size() > SETTINGS_MAX) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "The limit of %d stored settings is reached. Use patterns, or remove settings with ALTER SENDERS ... RESET."
              .formatted(SETTINGS_MAX));
    } else if (settings.stream().mapToLong(SettingLimits::chars).sum() > VALUE_CHARS_MAX) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "The stored settings would exceed %d characters. Use patterns, or remove settings with ALTER SENDERS ... RESET."
              .formatted(VALUE_CHARS_MAX));
    }
  }

  /**
   * Returns the version up to which the history must be forgotten. The latest one is always kept.
   */
  static OptionalLong excess(SettingsHistory past) {
    List<FormerSetting> newestFirst =
        past.former().values().stream()
            .sorted(Comparator.comparingLong(FormerSetting::endedBy).reversed())
            .toList();
    long last = past.latest() - VERSIONS_MAX;
    long chars = 0;
    for (int i = 0; i < newestFirst.size(); i++) {
      chars += chars(newestFirst.get(i).stored());
      if (i == FORMER_SETTINGS_MAX || chars > FORMER_CHARS_MAX) {
        last = Math.max(last, Math.min(newestFirst.get(i).endedBy(), past.latest() - 1));
        break;
      }
    }
    return last > past.oldest() ? OptionalLong.of(last) : OptionalLong.empty();
  }

  private static long chars(StoredDirective stored) {
    return stored.setting().value().length();
  }
}
