package io.sluice.datanode.statement.management;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.OptIn;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.sql.statement.ContinuousQueryStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The meaning of a valid setting.
 *
 * @param paths all series on which it can act
 */
public record ParsedSetting(
    Directive.Setting setting,
    List<PathPattern> paths,
    Map<String, Long> ttlRules,
    List<ContinuousQueryStatement.Create> queries) {
  public ParsedSetting(Directive.Setting setting, List<PathPattern> paths) {
    this(setting, paths, Map.of(), List.of());
  }

  public ParsedSetting {
    paths = paths.stream().distinct().toList();
  }

  /**
   * Returns why a sender must reject the settings of one statement.
   *
   * @param present its first selection is that of the pipe that gets the settings
   * @param ttl the receiver's TTLs that are in force
   */
  public static Optional<String> obstacle(
      List<ParsedSetting> settings, OptIn present, Optional<ReceivedSetting> ttl) {
    List<PipeSelection> sent = new ArrayList<>(present.sent());
    named(settings, Directive.Setting.SELECTION)
        .ifPresent(one -> sent.set(0, new PipeSelection(one.paths, sent.get(0).times())));
    var after = new OptIn(present.selection(), present.kinds(), sent);
    Optional<String> lostTtl =
        ttl.filter(
                kept ->
                    named(settings, ManagedKind.TTL.key()).isEmpty() && kept.isAllowedBy(present))
            .flatMap(kept -> after.obstacle(kept.setting(), kept.paths()))
            .map(cause -> "This selection needs another ttl in the same statement. " + cause);
    return settings.stream()
        .filter(one -> !one.setting.value().isEmpty())
        .flatMap(one -> after.obstacle(one.setting, one.paths).stream())
        .findFirst()
        .or(() -> lostTtl);
  }

  private static Optional<ParsedSetting> named(List<ParsedSetting> settings, String attribute) {
    return settings.stream().filter(one -> one.setting.attribute().equals(attribute)).findFirst();
  }

  /** Returns the form in which the sender stores it. */
  public ReceivedSetting receivedThrough(String sink) {
    return new ReceivedSetting(
        sink,
        setting,
        paths,
        ttlRules,
        queries.stream().map(ContinuousQueryStatement.Create::name).toList());
  }
}
