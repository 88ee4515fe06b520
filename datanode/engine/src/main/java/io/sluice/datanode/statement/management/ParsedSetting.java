package io.sluice.datanode.statement.management;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.OptIn;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.sql.statement.ContinuousQueryStatement;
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
  ParsedSetting(Directive.Setting setting, List<PathPattern> paths) {
    this(setting, paths, Map.of(), List.of());
  }

  public ParsedSetting {
    paths = paths.stream().distinct().toList();
  }

  /**
   * Returns why a sender must reject the settings of one statement.
   *
   * @param present has the selection of only the pipe that gets the settings
   */
  public static Optional<String> obstacle(List<ParsedSetting> settings, OptIn present) {
    PipeSelection now = present.sent().get(0);
    PipeSelection next =
        settings.stream()
            .filter(one -> one.setting.attribute().equals(Directive.Setting.SELECTION))
            .map(one -> new PipeSelection(one.paths, now.times()))
            .findFirst()
            .orElse(now);
    var after = new OptIn(present.selection(), present.kinds(), List.of(next));
    return settings.stream()
        .flatMap(one -> after.obstacle(one.setting, one.paths).stream())
        .findFirst();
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
