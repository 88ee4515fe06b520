package io.sluice.common.sync.manage;

import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.SinkAttribute;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a sender reports about one pipe in addition to its heartbeats.
 *
 * @param managedSelection the value of the sink's attribute; empty if the sender has not opted in
 * @param settings the selection and the manageable attributes that the sink has, in display order
 * @param certificateExpiresAtMs in epoch milliseconds; 0 if the sender has no certificate
 * @param historyFromMs the sender still stores all its points from this time on; empty if it has
 *     none or does not say
 */
public record SenderStatus(
    String managedSelection,
    Map<String, String> settings,
    Outcomes outcomes,
    long freeDiskBytes,
    long certificateExpiresAtMs,
    OptionalLong historyFromMs) {
  static final int SETTINGS_MAX = 20;
  static final int NAME_CHARS_MAX = 64;
  private static final String KINDS = SinkAttribute.MANAGED_KINDS.key();
  private static final String OMITTED = "(omitted: memory limit)";
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  /** Limits the size of the texts and removes their control characters. */
  public SenderStatus {
    managedSelection = shown(managedSelection, Directive.VALUE_CHARS_MAX);
    Map<String, String> limited = new LinkedHashMap<>();
    settings.entrySet().stream()
        .limit(SETTINGS_MAX)
        .forEach(
            setting ->
                limited.put(
                    shown(setting.getKey(), NAME_CHARS_MAX),
                    shown(setting.getValue(), Directive.VALUE_CHARS_MAX)));
    settings = Collections.unmodifiableMap(limited);
  }

  /** Creates the status of a sender without points. */
  public SenderStatus(
      String managedSelection,
      Map<String, String> settings,
      Outcomes outcomes,
      long freeDiskBytes,
      long certificateExpiresAtMs) {
    this(
        managedSelection,
        settings,
        outcomes,
        freeDiskBytes,
        certificateExpiresAtMs,
        OptionalLong.empty());
  }

  /** Returns whether the sender carries out directives. */
  public boolean isManaged() {
    return !managedSelection.isEmpty();
  }

  /** Returns the kinds that the sender allows. A sender before 0.5.0 allows none. */
  public Set<ManagedKind> kinds() {
    return ManagedKind.listedIn(isManaged() ? settings.getOrDefault(KINDS, "") : "");
  }

  /** Returns whether the sender has opted in to the kind of a directive. */
  public boolean allows(Directive directive) {
    return directive.needs().map(kind -> kinds().contains(kind)).orElse(isManaged());
  }

  /** Returns the value of a setting, or empty if the texts of this status were omitted. */
  public Optional<String> valueOf(String attribute) {
    return settings.containsKey(Directive.Setting.SELECTION)
        ? Optional.of(
            settings.getOrDefault(
                attribute, SinkAttribute.ofKey(attribute).map(SenderStatus::defaultOf).orElse("")))
        : Optional.empty();
  }

  /** Only a sender before 0.7.0 omits {@code free_delivered}, and it then frees nothing. */
  private static String defaultOf(SinkAttribute attribute) {
    return attribute == SinkAttribute.FREE_DELIVERED ? "false" : attribute.defaultText();
  }

  /** Returns whether the sender has the value of a setting. */
  public boolean has(Directive.Setting setting) {
    Optional<String> value = valueOf(setting.attribute());
    return value.isPresent() && value.equals(setting.reported());
  }

  /** Returns this status with other outcomes. */
  public SenderStatus with(Outcomes other) {
    return new SenderStatus(
        managedSelection, settings, other, freeDiskBytes, certificateExpiresAtMs, historyFromMs);
  }

  /** Returns this status with only what decides which directives are open. */
  public SenderStatus withoutTexts() {
    List<Outcome> states =
        outcomes.all().stream()
            .map(one -> new Outcome(one.id(), one.attribute(), one.state(), OMITTED))
            .toList();
    return new SenderStatus(
        isManaged() ? OMITTED : "",
        settings.containsKey(KINDS)
            ? Map.of(KINDS, shown(settings.get(KINDS), 4 * NAME_CHARS_MAX))
            : Map.of(),
        new Outcomes(states),
        freeDiskBytes,
        certificateExpiresAtMs,
        historyFromMs);
  }

  /** Returns the total length of the texts, as a measure of memory. */
  public int chars() {
    return managedSelection.length()
        + settings.values().stream().mapToInt(value -> NAME_CHARS_MAX + value.length()).sum()
        + outcomes.all().stream().mapToInt(one -> NAME_CHARS_MAX + one.message().length()).sum();
  }

  static String shown(String untrusted, int charsMax) {
    String text =
        untrusted.length() <= charsMax ? untrusted : untrusted.substring(0, charsMax - 3) + "...";
    return CONTROL.matcher(text).replaceAll(" ");
  }
}
