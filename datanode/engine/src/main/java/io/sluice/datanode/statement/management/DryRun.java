package io.sluice.datanode.statement.management;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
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
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Predicts from the senders' latest statuses what ALTER SENDERS would do.
 *
 * @param changes returns the settings that a sender would get
 * @param texts the stored documents, by their attribute and the summary that a sender reports
 * @param ttls the stored TTL settings, by the summary that a sender reports
 */
record DryRun(
    Function<SenderPipe, List<ParsedSetting>> changes,
    Map<List<String>, String> texts,
    Map<String, ReceivedSetting> ttls) {
  StatementResult of(List<SenderEvent> senders) {
    ResultTable table =
        new ResultTable()
            .text("Name", "Pipe", "State", "Effect", "Detail", "ClusterId", "Present", "Planned");
    for (SenderEvent sender : senders) {
      Prediction prediction =
          sender.isSetContent()
              ? predict(
                  Fields.decode(sender.getContent(), ManagementBytes::readStatus),
                  changes.apply(sender.getPipe()))
              : new Prediction(Effect.REJECTED, sender.getText());
      SenderPipe pipe = sender.getPipe();
      table.row(
          ManagementRows.orNull(pipe.getClusterName()),
          pipe.getName(),
          sender.getState(),
          prediction.effect.name(),
          prediction.detail,
          pipe.getClusterId(),
          prediction.present,
          prediction.planned);
    }
    return table.result();
  }

  private enum Effect {
    CHANGED,
    UNCHANGED,
    REJECTED,
    UNKNOWN
  }

  private record Prediction(Effect effect, String detail, String present, String planned) {
    Prediction(Effect effect, String detail) {
      this(effect, detail, null, null);
    }
  }

  private Prediction predict(SenderStatus status, List<ParsedSetting> settings) {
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
        settings.stream().filter(one -> !status.has(one.setting())).toList();
    if (changing.isEmpty()) {
      return new Prediction(Effect.UNCHANGED, null);
    }
    String present =
        changing.stream()
            .map(one -> one.setting().attribute())
            .map(name -> Directive.Setting.text(name, valueOf(status, name)))
            .collect(Collectors.joining(","));
    // A sender need not accept a value of its pipe or sink that it already has.
    List<ParsedSetting> checked =
        settings.stream()
            .filter(one -> one.setting().isDocument() || changing.contains(one))
            .toList();
    return ParsedSetting.obstacle(
            checked, optIn, Optional.ofNullable(ttls.get(valueOf(status, ManagedKind.TTL.key()))))
        .map(cause -> new Prediction(Effect.REJECTED, cause))
        .orElseGet(
            () ->
                new Prediction(
                    Effect.CHANGED,
                    "Replaces " + present,
                    lines(changing, one -> wholeValueOf(status, one.attribute())),
                    lines(changing, Directive.Setting::value)));
  }

  /** Lists attributes with their values, which keep their line breaks. */
  private static String lines(
      List<ParsedSetting> settings, Function<Directive.Setting, String> valueOf) {
    return settings.stream()
        .map(ParsedSetting::setting)
        .map(
            one ->
                Directive.Setting.text(
                    one.attribute(),
                    shortened(SettingRows.shown(one.attribute(), valueOf.apply(one)))))
        .collect(Collectors.joining("\n"));
  }

  private static String shortened(String value) {
    return value.length() <= Directive.VALUE_CHARS_MAX
        ? value
        : value.substring(0, value.offsetByCodePoints(Directive.VALUE_CHARS_MAX + 1, -1)) + "...";
  }

  private String wholeValueOf(SenderStatus status, String name) {
    String reported = valueOf(status, name);
    return texts.getOrDefault(List.of(name, reported), reported);
  }

  private static String valueOf(SenderStatus status, String name) {
    return status.valueOf(name).orElse("");
  }
}
