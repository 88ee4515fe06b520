package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.NameLists;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Silence;
import io.sluice.confignode.core.metadata.Webhook;
import io.sluice.confignode.core.metadata.WorkingHours;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Commands about problems and their notifications (ADR 95). */
public sealed interface ProblemCommand extends Command {
  int WEBHOOKS_MAX = 8;
  int SILENCES_MAX = 200;
  int WORKING_HOURS_MAX = 200;

  @Override
  default Optional<Feature> requiredFeature() {
    return Optional.of(Feature.PROBLEMS);
  }

  record CreateWebhook(Webhook webhook) implements ProblemCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      requireRoom("Webhook", webhook.name(), image.problems().webhooks(), WEBHOOKS_MAX);
      return List.of(new MetadataRecord.WebhookSet(webhook));
    }
  }

  record DropWebhook(String name) implements ProblemCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      return List.of(new MetadataRecord.WebhookGone(webhook(image, name).name()));
    }
  }

  /** Stores a silence, and removes those that are over, given the {@code present} problems. */
  record CreateSilence(Silence silence, List<Problem> present) implements ProblemCommand {
    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(silence.only().isEmpty() ? Feature.PROBLEMS : Feature.LIMITED_SILENCES);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (silence.only().isEmpty()) {
        NameLists.reject(silence.subjects().text(), image);
      }
      List<MetadataRecord> records = new ArrayList<>();
      image.problems().silences().values().stream()
          .filter(old -> old.isOver(nowMs, present))
          .forEach(old -> records.add(new MetadataRecord.SilenceGone(old.name())));
      requireRoom(
          "Silence", silence.name(), image.replay(records).problems().silences(), SILENCES_MAX);
      records.add(new MetadataRecord.SilenceSet(silence));
      return records;
    }
  }

  record DropSilence(String name) implements ProblemCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!image.problems().silences().containsKey(name)) {
        throw refusal("Silence " + name + " does not exist. Use a Name from SHOW SILENCES.");
      }
      return List.of(new MetadataRecord.SilenceGone(name));
    }
  }

  record CreateWorkingHours(WorkingHours rule) implements ProblemCommand {
    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.of(Feature.WATCHED_DEVICES);
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      NameLists.reject(rule.senders(), image);
      requireRoom("The rule", rule.name(), image.problems().workingHours(), WORKING_HOURS_MAX);
      return List.of(new MetadataRecord.WorkingHoursSet(rule));
    }
  }

  record DropWorkingHours(String name) implements ProblemCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!image.problems().workingHours().containsKey(name)) {
        throw refusal("The rule " + name + " does not exist. Use a Name from SHOW WORKING HOURS.");
      }
      return List.of(new MetadataRecord.WorkingHoursGone(name));
    }
  }

  /** Stores and removes memos of the leader. */
  record SaveMemos(List<MetadataRecord> changes) implements ProblemCommand {
    /** Keeps a command below its size limit. */
    private static final int BYTES_MAX = 750_000;

    /** The size of a change whose texts all have their maximum length. */
    private static final int CHANGE_BYTES = 2_500;

    /** Returns the commands that replace the stored memos with the current ones, in their order. */
    public static List<SaveMemos> of(List<ProblemMemo> current, Map<String, ProblemMemo> stored) {
      Map<String, ProblemMemo> obsolete = new HashMap<>(stored);
      List<MetadataRecord> changes = new ArrayList<>();
      for (ProblemMemo memo : current) {
        if (!memo.equals(obsolete.remove(memo.key()))) {
          changes.add(new MetadataRecord.MemoSet(memo));
        }
      }
      obsolete.keySet().forEach(key -> changes.add(new MetadataRecord.MemoGone(key)));
      List<SaveMemos> commands = new ArrayList<>();
      List<MetadataRecord> batch = new ArrayList<>();
      int bytes = BYTES_MAX;
      for (MetadataRecord change : changes) {
        int added =
            change instanceof MetadataRecord.MemoSet set
                    && set.memo() instanceof ProblemMemo.Devices devices
                ? CHANGE_BYTES + devices.entries().remaining()
                : CHANGE_BYTES;
        if (bytes + added > BYTES_MAX) {
          batch = new ArrayList<>();
          bytes = 0;
          commands.add(new SaveMemos(batch));
        }
        batch.add(change);
        bytes += added;
      }
      return commands;
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      return changes;
    }
  }

  /** Returns the webhook with this name, or throws the error for a client. */
  static Webhook webhook(ClusterImage image, String name) throws StatusException {
    return Optional.ofNullable(image.problems().webhooks().get(name))
        .orElseThrow(
            () -> refusal("Webhook " + name + " does not exist. Use a Name from SHOW WEBHOOKS."));
  }

  private static void requireRoom(String kind, String name, Map<String, ?> existing, int max)
      throws StatusException {
    if (existing.containsKey(name)) {
      throw refusal(
          "%s %s already exists. Drop it first, or use another name.".formatted(kind, name));
    }
    if (existing.size() >= max) {
      throw refusal(
          "%s %s would exceed the limit of %d. Drop another one first.".formatted(kind, name, max));
    }
  }

  private static StatusException refusal(String text) {
    return new StatusException(StatusCode.EXECUTE_ERROR, text);
  }
}
