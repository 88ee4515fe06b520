package io.sluice.datanode.statement.management;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.OptIn;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Fields;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Predicts from the senders' latest statuses what ALTER SENDERS would do.
 *
 * @param ttls the stored TTL settings, by the summary that a sender reports
 */
record DryRun(List<ParsedSetting> settings, Map<String, ReceivedSetting> ttls) {
  StatementResult of(List<SenderEvent> senders) {
    ResultTable table =
        new ResultTable().text("Name", "Pipe", "State", "Effect", "Detail", "ClusterId");
    for (SenderEvent sender : senders) {
      Prediction prediction =
          sender.isSetContent()
              ? predict(Fields.decode(sender.getContent(), ManagementBytes::readStatus))
              : new Prediction(Effect.REJECTED, sender.getText());
      SenderPipe pipe = sender.getPipe();
      table.row(
          ManagementRows.orNull(pipe.getClusterName()),
          pipe.getName(),
          sender.getState(),
          prediction.effect.name(),
          prediction.detail,
          pipe.getClusterId());
    }
    return table.result();
  }

  private enum Effect {
    CHANGED,
    UNCHANGED,
    REJECTED,
    UNKNOWN
  }

  private record Prediction(Effect effect, String detail) {}

  private Prediction predict(SenderStatus status) {
    OptIn optIn;
    try {
      List<PathPattern> sent =
          ManagedSelection.parsePatterns(
              status.settings().getOrDefault(Directive.Setting.SELECTION, ""));
      optIn =
          new OptIn(
              ManagedSelection.parse(status.managedSelection()),
              status.kinds(),
              List.of(new PipeSelection(sent, TimeRange.ALL)));
    } catch (IllegalArgumentException e) {
      return new Prediction(Effect.UNKNOWN, "The sender's report was too long to be kept whole.");
    }
    List<ParsedSetting> changing =
        settings.stream().filter(one -> !has(status, one.setting())).toList();
    if (changing.isEmpty()) {
      return new Prediction(Effect.UNCHANGED, null);
    }
    String present =
        changing.stream()
            .map(one -> one.setting().attribute())
            .map(name -> Directive.Setting.text(name, valueOf(status, name)))
            .collect(Collectors.joining(","));
    return ParsedSetting.obstacle(
            settings, optIn, Optional.ofNullable(ttls.get(valueOf(status, ManagedKind.TTL.key()))))
        .map(cause -> new Prediction(Effect.REJECTED, cause))
        .orElseGet(() -> new Prediction(Effect.CHANGED, "Replaces " + present));
  }

  private static boolean has(SenderStatus status, Directive.Setting setting) {
    String wanted =
        setting.attribute().equals(Directive.Setting.SELECTION)
            ? ManagedSelection.parse(setting.value()).toString()
            : SinkAttribute.ofKey(setting.attribute())
                .map(attribute -> attribute.parse(setting.value()))
                .orElseGet(setting::summary);
    return wanted.equals(valueOf(status, setting.attribute()));
  }

  private static String valueOf(SenderStatus status, String name) {
    return status
        .settings()
        .getOrDefault(name, SinkAttribute.ofKey(name).map(SinkAttribute::defaultText).orElse(""));
  }
}
