package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The webhooks, silences and working hours by name, and the memos by key (ADR 95). Immutable. */
public record ProblemsImage(
    PersistentMap<String, Webhook> webhooks,
    PersistentMap<String, Silence> silences,
    PersistentMap<String, WorkingHours> workingHours,
    PersistentMap<String, ProblemMemo> memos) {
  static final ProblemsImage EMPTY =
      new ProblemsImage(
          PersistentMap.empty(),
          PersistentMap.empty(),
          PersistentMap.empty(),
          PersistentMap.empty());

  /** Returns the memos of one type. */
  public <T extends ProblemMemo> List<T> memos(Class<T> type) {
    return memos.values().stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns when the last silence that covers a problem expires, if one is in force. */
  public OptionalLong silencedUntilMs(Problem problem, long nowMs) {
    return silences.values().stream()
        .filter(silence -> silence.untilMs() > nowMs && silence.covers(problem))
        .mapToLong(Silence::untilMs)
        .max();
  }

  /** Returns until when all parts of a problem are silenced, if they are. */
  public OptionalLong silencedUntilMs(Stream<Problem> parts, long nowMs) {
    long untilMs = parts.mapToLong(part -> silencedUntilMs(part, nowMs).orElse(0)).min().orElse(0);
    return untilMs == 0 ? OptionalLong.empty() : OptionalLong.of(untilMs);
  }

  ProblemsImage after(MetadataRecord.OfProblems record) {
    var hooks = webhooks;
    var silenced = silences;
    var hours = workingHours;
    var noted = memos;
    if (record instanceof MetadataRecord.WebhookSet set) {
      hooks = hooks.with(set.webhook().name(), set.webhook());
    } else if (record instanceof MetadataRecord.WebhookGone gone) {
      hooks = hooks.without(gone.name());
    } else if (record instanceof MetadataRecord.SilenceSet set) {
      silenced = silenced.with(set.silence().name(), set.silence());
    } else if (record instanceof MetadataRecord.SilenceGone gone) {
      silenced = silenced.without(gone.name());
    } else if (record instanceof MetadataRecord.WorkingHoursSet set) {
      hours = hours.with(set.rule().name(), set.rule());
    } else if (record instanceof MetadataRecord.WorkingHoursGone gone) {
      hours = hours.without(gone.name());
    } else if (record instanceof MetadataRecord.MemoSet set) {
      noted = noted.with(set.memo().key(), set.memo());
    } else if (record instanceof MetadataRecord.MemoGone gone) {
      noted = noted.without(gone.key());
    }
    return new ProblemsImage(hooks, silenced, hours, noted);
  }

  List<MetadataRecord> asRecords() {
    List<MetadataRecord> records = new ArrayList<>();
    webhooks.values().forEach(webhook -> records.add(new MetadataRecord.WebhookSet(webhook)));
    silences.values().forEach(silence -> records.add(new MetadataRecord.SilenceSet(silence)));
    workingHours.values().forEach(rule -> records.add(new MetadataRecord.WorkingHoursSet(rule)));
    memos.values().forEach(memo -> records.add(new MetadataRecord.MemoSet(memo)));
    return records;
  }
}
