package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The webhooks and silences by name, and the memos by key (ADR 95). Immutable. */
public record ProblemsImage(
    PersistentMap<String, Webhook> webhooks,
    PersistentMap<String, Silence> silences,
    PersistentMap<String, ProblemMemo> memos) {
  static final ProblemsImage EMPTY =
      new ProblemsImage(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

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

  ProblemsImage after(MetadataRecord.OfProblems record) {
    if (record instanceof MetadataRecord.WebhookSet set) {
      return new ProblemsImage(webhooks.with(set.webhook().name(), set.webhook()), silences, memos);
    } else if (record instanceof MetadataRecord.WebhookGone gone) {
      return new ProblemsImage(webhooks.without(gone.name()), silences, memos);
    } else if (record instanceof MetadataRecord.SilenceSet set) {
      return new ProblemsImage(webhooks, silences.with(set.silence().name(), set.silence()), memos);
    } else if (record instanceof MetadataRecord.SilenceGone gone) {
      return new ProblemsImage(webhooks, silences.without(gone.name()), memos);
    } else if (record instanceof MetadataRecord.MemoSet set) {
      return new ProblemsImage(webhooks, silences, memos.with(set.memo().key(), set.memo()));
    }
    return new ProblemsImage(
        webhooks, silences, memos.without(((MetadataRecord.MemoGone) record).key()));
  }

  List<MetadataRecord> asRecords() {
    List<MetadataRecord> records = new ArrayList<>();
    webhooks.values().forEach(webhook -> records.add(new MetadataRecord.WebhookSet(webhook)));
    silences.values().forEach(silence -> records.add(new MetadataRecord.SilenceSet(silence)));
    memos.values().forEach(memo -> records.add(new MetadataRecord.MemoSet(memo)));
    return records;
  }
}
