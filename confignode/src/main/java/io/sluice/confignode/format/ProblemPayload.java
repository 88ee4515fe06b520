package io.sluice.confignode.format;

import static io.sluice.confignode.format.FieldBytes.readText;

import io.sluice.common.path.PathPattern;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.problem.WebhookFormat;
import io.sluice.common.sync.NamePattern;
import io.sluice.common.time.WeeklyHours;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Silence;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.metadata.Webhook;
import io.sluice.confignode.core.metadata.WorkingHours;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/** The fields of the records about problems: types 140 to 149, 170 to 173, and 176. */
final class ProblemPayload {
  private static final int WEBHOOK_SET = 140;
  private static final int WEBHOOK_GONE = 141;
  private static final int SILENCE_SET = 142;
  private static final int SILENCE_GONE = 143;
  private static final int PROBLEM_SET = 144;
  private static final int NOTICE_SET = 145;
  private static final int FLOW_SET = 146;
  private static final int MEMO_GONE = 147;
  private static final int PART_SET = 148;
  private static final int PART_NOTICE_SET = 149;
  private static final int ENDED_SET = 170;
  private static final int DEVICES_SET = 171;
  private static final int WORKING_HOURS_SET = 172;
  private static final int WORKING_HOURS_GONE = 173;
  private static final int LIMITED_SILENCE_SET = 176;

  private static final int DEVICES_BYTES_MAX = 1 << 20;

  private ProblemPayload() {}

  static int type(MetadataRecord.OfProblems record) {
    if (record instanceof MetadataRecord.WebhookSet) {
      return WEBHOOK_SET;
    } else if (record instanceof MetadataRecord.WebhookGone) {
      return WEBHOOK_GONE;
    } else if (record instanceof MetadataRecord.SilenceSet set) {
      return set.silence().only().isEmpty() ? SILENCE_SET : LIMITED_SILENCE_SET;
    } else if (record instanceof MetadataRecord.SilenceGone) {
      return SILENCE_GONE;
    } else if (record instanceof MetadataRecord.WorkingHoursSet) {
      return WORKING_HOURS_SET;
    } else if (record instanceof MetadataRecord.WorkingHoursGone) {
      return WORKING_HOURS_GONE;
    }
    return record instanceof MetadataRecord.MemoSet set ? type(set.memo()) : MEMO_GONE;
  }

  private static int type(ProblemMemo memo) {
    if (memo instanceof Problem problem) {
      return problem.part().isEmpty() ? PROBLEM_SET : PART_SET;
    } else if (memo instanceof ProblemMemo.Notice notice) {
      return notice.problem().part().isEmpty() ? NOTICE_SET : PART_NOTICE_SET;
    } else if (memo instanceof ProblemMemo.Ended) {
      return ENDED_SET;
    }
    return memo instanceof ProblemMemo.Devices ? DEVICES_SET : FLOW_SET;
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
      if (!silence.only().isEmpty()) {
        FieldBytes.writeTexts(out, silence.only());
      }
    } else if (record instanceof MetadataRecord.SilenceGone gone) {
      writeTexts(out, gone.name());
    } else if (record instanceof MetadataRecord.WorkingHoursSet set) {
      WorkingHours rule = set.rule();
      writeTexts(out, rule.name(), rule.senders());
      FieldBytes.writeTexts(out, rule.devices().stream().map(PathPattern::toString).toList());
      writeTexts(out, rule.hours().text(), rule.hours().zone().getId());
      out.writeLong(rule.pauseMs());
      out.writeLong(rule.createdAtMs());
      writeTexts(out, rule.creator());
    } else if (record instanceof MetadataRecord.WorkingHoursGone gone) {
      writeTexts(out, gone.name());
    } else if (record instanceof MetadataRecord.MemoSet set) {
      writeMemo(out, set.memo());
    } else if (record instanceof MetadataRecord.MemoGone gone) {
      writeTexts(out, gone.key());
    }
  }

  private static void writeMemo(DataOutput out, ProblemMemo memo) throws IOException {
    if (memo instanceof Problem problem) {
      writeProblem(out, problem, !problem.part().isEmpty());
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
    } else if (memo instanceof ProblemMemo.Ended ended) {
      writeProblem(out, ended.problem(), /* withPart= */ true);
      out.writeLong(ended.endedMs());
    } else if (memo instanceof ProblemMemo.Devices devices) {
      writeDevices(out, devices);
    }
  }

  private static void writeProblem(DataOutput out, Problem problem, boolean withPart)
      throws IOException {
    Subject subject = problem.subject();
    writeTexts(
        out,
        subject.kind().name(),
        subject.id(),
        subject.name(),
        problem.code().name(),
        problem.finding().text());
    out.writeLong(problem.sinceMs());
    if (withPart) {
      writeTexts(out, problem.part());
    }
  }

  private static void writeDevices(DataOutput out, ProblemMemo.Devices devices) throws IOException {
    writeTexts(out, devices.sender());
    out.writeInt(devices.nodes().size());
    for (ProblemMemo.Devices.Node node : devices.nodes()) {
      out.writeInt(node.id());
      out.writeInt(node.bit());
      out.writeLong(node.serial());
    }
    out.writeLong(devices.limitMsMin());
    out.writeLong(devices.listeningSinceMs());
    out.writeLong(devices.replacedMs());
    out.writeInt(devices.devices());
    out.writeInt(devices.quiet());
    Fields.writeBytes(out, devices.entries());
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
      case SILENCE_SET, LIMITED_SILENCE_SET ->
          new MetadataRecord.SilenceSet(
              new Silence(
                  readText(in),
                  new NamePattern(readText(in)),
                  readText(in),
                  in.readLong(),
                  readText(in),
                  type == SILENCE_SET ? List.of() : FieldBytes.readTexts(in)));
      case SILENCE_GONE -> new MetadataRecord.SilenceGone(readText(in));
      case PROBLEM_SET, PART_SET -> new MetadataRecord.MemoSet(readProblem(in, type == PART_SET));
      case NOTICE_SET, PART_NOTICE_SET ->
          new MetadataRecord.MemoSet(
              new ProblemMemo.Notice(
                  readText(in),
                  readProblem(in, type == PART_NOTICE_SET),
                  in.readBoolean(),
                  in.readLong()));
      case ENDED_SET ->
          new MetadataRecord.MemoSet(
              new ProblemMemo.Ended(readProblem(in, /* withPart= */ true), in.readLong()));
      case DEVICES_SET -> new MetadataRecord.MemoSet(readDevices(in));
      case WORKING_HOURS_SET ->
          new MetadataRecord.WorkingHoursSet(
              new WorkingHours(
                  readText(in),
                  readText(in),
                  FieldBytes.readTexts(in).stream().map(PathPattern::parse).toList(),
                  new WeeklyHours(readText(in), readZone(in)),
                  in.readLong(),
                  in.readLong(),
                  readText(in)));
      case WORKING_HOURS_GONE -> new MetadataRecord.WorkingHoursGone(readText(in));
      case FLOW_SET ->
          new MetadataRecord.MemoSet(
              new ProblemMemo.Flow(
                  readText(in), readText(in), in.readLong(), in.readBoolean(), in.readBoolean()));
      case MEMO_GONE -> new MetadataRecord.MemoGone(readText(in));
      default -> null;
    };
  }

  private static Problem readProblem(DataInput in, boolean withPart) throws IOException {
    return new Problem(
        new Subject(readName(in, Subject.Kind.values()), readText(in), readText(in)),
        Finding.received(readText(in), readText(in)),
        in.readLong(),
        withPart ? readText(in) : "");
  }

  private static ProblemMemo.Devices readDevices(DataInput in) throws IOException {
    return new ProblemMemo.Devices(
        readText(in),
        Fields.readList(
            in,
            Integer.SIZE,
            node -> new ProblemMemo.Devices.Node(node.readInt(), node.readInt(), node.readLong())),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readInt(),
        in.readInt(),
        Fields.readBytes(in, DEVICES_BYTES_MAX));
  }

  /** An older Java can lack a zone, which must not keep its node from starting. */
  private static ZoneId readZone(DataInput in) throws IOException {
    String name = readText(in);
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      return ZoneOffset.UTC;
    }
  }

  private static <E extends Enum<E>> E readName(DataInput in, E[] values) throws IOException {
    String name = readText(in);
    return Stream.of(values)
        .filter(value -> value.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new NewerFormatException(name + " is of a newer release"));
  }
}
