package io.sluice.confignode;

import io.sluice.common.config.BackupParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.continuous.QueryReview;
import io.sluice.common.feature.Feature;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.time.DurationSyntax;
import io.sluice.common.time.TimePrecision;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.StoredDirective;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the continuous queries and selections of 0.6.0 that the operator should review. */
record UpgradeReview(ClusterImage image, QueryReview queries, TimePrecision precision) {
  /** Returns a line for each finding, or none if the cluster has been upgraded. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (image.featureLevel() >= Feature.QUERY_DIALECT.level()) {
      return lines;
    }
    for (ContinuousQuery query : image.continuousQueries().values()) {
      String name = "continuous query " + query.name() + originOf(query);
      queries.of(query.statement(), precision).forEach(one -> lines.add(name + ": " + one.text()));
    }
    for (Pipe pipe : image.pipes().pipes().values()) {
      if (pipe.status() != Pipe.Status.DROP) {
        QueryReview.ofPatterns(pipe.scope().selection().patterns())
            .ifPresent(text -> lines.add("pipe " + pipe.name() + ": " + text));
      }
    }
    // A fleet can have the same value for each of its senders.
    Map<List<String>, List<StoredDirective>> byValue =
        image.management().settings().stream()
            .collect(
                Collectors.groupingBy(
                    one -> List.of(one.attribute(), one.setting().value()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    byValue.values().forEach(same -> lines.addAll(ofSetting(same)));
    return lines;
  }

  /** Configuration files, unlike statements, still accept the unit {@code M}. */
  static Stream<String> ofIntervals(Function<Parameter<?>, String> texts) {
    return Stream.of(BackupParameters.INTERVAL, BackupParameters.CHECK_INTERVAL)
        .filter(interval -> DurationSyntax.CAPITAL_M.matcher(texts.apply(interval)).find())
        .map(
            interval ->
                "parameter %s: The unit M in %s means minutes. If you meant months, write days, such as 30d."
                    .formatted(interval.key(), texts.apply(interval)));
  }

  private String originOf(ContinuousQuery query) {
    return image.management().received().values().stream()
        .filter(received -> received.queries().contains(query.name()))
        .map(received -> ", which the receiver of the sink " + received.sink() + " manages")
        .findFirst()
        .orElse("");
  }

  private List<String> ofSetting(List<StoredDirective> same) {
    Directive.Setting setting = same.get(0).setting();
    String senders =
        "the senders '%s'%s"
            .formatted(same.get(0).scope().senders(), same.size() > 1 ? " and others" : "");
    if (setting.isOfQueries()) {
      return queries.of(setting.value(), precision).stream()
          .map(
              one ->
                  ("continuous query " + one.query()).strip()
                      + " of "
                      + senders
                      + ": "
                      + one.text())
          .toList();
    } else if (setting.attribute().equals(Directive.Setting.SELECTION)) {
      return QueryReview.ofPatterns(ManagedSelection.parsePatterns(setting.value())).stream()
          .map(text -> "selection of " + senders + ": " + text)
          .toList();
    }
    return List.of();
  }
}
