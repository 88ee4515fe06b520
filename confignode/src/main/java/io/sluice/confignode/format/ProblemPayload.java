package io.sluice.confignode.format;

import static io.sluice.confignode.format.FieldBytes.readText;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.problem.WebhookFormat;
import io.sluice.common.sync.NamePattern;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Silence;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.metadata.Webhook;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.stream.Stream;

/** The fields of the records about problems: types 140 to 147. */
final class ProblemPayload {
  private static final int WEBHOOK_SET = 140;
  private static final int WEBHOOK_GONE = 141;
  private static final int SILENCE_SET = 142;
  private static final int SILENCE_GONE = 143;
  private static final int PROBLEM_SET = 144;
  private static final int NOTICE_SET = 145;
  private static final int FLOW_SET = 146;
  private static final int MEMO_GONE = 147;

  private ProblemPayload() {}

  static int type(MetadataRecord.OfProblems record) {
    if (record instanceof MetadataRecord.WebhookSet) {
      return WEBHOOK_SET;
    } else if (record instanceof MetadataRecord.WebhookGone) {
      return WEBHOOK_GONE;
    } else if (record instanceof MetadataRecord.SilenceSet) {
      return SILENCE_SET;
    } else if (record instanceof MetadataRecord.SilenceGone) {
      return SILENCE_GONE;
    } else if (record instanceof MetadataRecord.MemoSet set) {
      if (set.memo() instanceof Problem) {
        return PROBLEM_SET;
      }
      return set.memo() instanceof ProblemMemo.Notice ? NOTICE_SET : FLOW_SET;
    }
    return MEMO_GONE;
  }

  static void write(DataOutput out, MetadataRecord.OfProblems record) throws IOException {
    if (record instanceof MetadataRecord.WebhookSet set) {
      Webhook hook = set.webhook();
      writeTexts(
          out,
          hook.name(),
          hook.format().name(),
          hook.url(),
          hook.authorization(),
          hook.severity().name());
      out.writeLong(hook.intervalMs());
      out.writeLong(hook.createdAtMs());
    } else if (record instanceof MetadataRecord.WebhookGone gone) {
      writeTexts(out, gone.name());
    } else if (record instanceof MetadataRecord.SilenceSet set) {
      Silence silence = set.silence();
      writeTexts(out, silence.name(), silence.subjects().text(), silence.code());
      out.writeLong(silence.untilMs());
      writeTexts(out, silence.creator());
    } else if (record instanceof MetadataRecord.SilenceGone gone) {
      writeTexts(out, gone.name());
    } else if (record instanceof MetadataRecord.MemoSet set) {
      writeMemo(out, set.memo());
    } else if (record instanceof MetadataRecord.MemoGone gone) {
      writeTexts(out, gone.key());
    }
  }

  private static void writeMemo(DataOutput out, ProblemMemo memo) throws IOException {
    if (memo instanceof Problem problem) {
      Subject subject = problem.subject();
      writeTexts(
          out,
          subject.kind().name(),
          subject.id(),
          subject.name(),
          problem.code().name(),
          problem.finding().text());
      out.writeLong(problem.sinceMs());
    } else if (memo instanceof ProblemMemo.Notice notice) {
      writeTexts(out, notice.webhook());
      writeMemo(out, notice.problem());
      out.writeBoolean(notice.told());
      out.writeLong(notice.endedMs());
    } else if (memo instanceof ProblemMemo.Flow flow) {
      writeTexts(out, flow.sender(), flow.database());
      out.writeLong(flow.usualPauseMs());
      out.writeBoolean(flow.stopped());
      out.writeBoolean(flow.stalled());
    }
  }

  private static void writeTexts(DataOutput out, String... texts) throws IOException {
    for (String text : texts) {
      FieldBytes.writeText(out, text);
    }
  }

  /** Returns null if the type is none of these. */
  static MetadataRecord readOrNull(DataInput in, int type) throws IOException {
    return switch (type) {
      case WEBHOOK_SET ->
          new MetadataRecord.WebhookSet(
              new Webhook(
                  readText(in),
                  readName(in, WebhookFormat.values()),
                  readText(in),
                  readText(in),
                  readName(in, ProblemCode.Severity.values()),
                  in.readLong(),
                  in.readLong()));
      case WEBHOOK_GONE -> new MetadataRecord.WebhookGone(readText(in));
      case SILENCE_SET ->
          new MetadataRecord.SilenceSet(
              new Silence(
                  readText(in),
                  new NamePattern(readText(in)),
                  readText(in),
                  in.readLong(),
                  readText(in)));
      case SILENCE_GONE -> new MetadataRecord.SilenceGone(readText(in));
      case PROBLEM_SET -> new MetadataRecord.MemoSet(readProblem(in));
      case NOTICE_SET ->
          new MetadataRecord.MemoSet(
              new ProblemMemo.Notice(
                  readText(in), readProblem(in), in.readBoolean(), in.readLong()));
      case FLOW_SET ->
          new MetadataRecord.MemoSet(
              new ProblemMemo.Flow(
                  readText(in), readText(in), in.readLong(), in.readBoolean(), in.readBoolean()));
      case MEMO_GONE -> new MetadataRecord.MemoGone(readText(in));
      default -> null;
    };
  }

  private static Problem readProblem(DataInput in) throws IOException {
    return new Problem(
        new Subject(readName(in, Subject.Kind.values()), readText(in), readText(in)),
        Finding.received(readText(in), readText(in)),
        in.readLong());
  }

  private static <E extends Enum<E>> E readName(DataInput in, E[] values) throws IOException {
    String name = readText(in);
    return Stream.of(values)
        .filter(value -> value.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new NewerFormatException(name + " is of a newer release"));
  }
}
