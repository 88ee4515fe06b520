package io.sluice.common.sync.manage;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;

/**
 * The bytes of directives, outcomes and statuses in frames, records and files. See "Management" in
 * {@code docs/formats/sync-frames.md}. The containing format has the version and the checksum.
 */
public final class ManagementBytes {
  private static final int SETTING = 0;
  static final int ITEMS_MAX = 1_000;

  /** Travels among the settings, where receivers before 0.6.0 accept and show it. */
  private static final String HISTORY_FROM = "history_from";

  private ManagementBytes() {}

  public static void write(DataOutput out, List<Directive> directives) throws IOException {
    out.writeInt(directives.size());
    for (Directive directive : directives) {
      write(out, directive);
    }
  }

  public static void write(DataOutput out, Directive directive) throws IOException {
    out.writeLong(directive.id());
    out.writeUTF(directive.user());
    if (directive instanceof Directive.Setting setting) {
      out.writeByte(SETTING);
      out.writeUTF(setting.attribute());
      out.writeUTF(setting.value());
    } else if (directive instanceof Directive.Request request) {
      out.writeByte(request.kind().code);
      out.writeUTF(String.join(", ", StoredPatterns.write(request.selection().patterns())));
      out.writeLong(request.selection().times().first());
      out.writeLong(request.selection().times().last());
      if (request.kind() == Directive.Kind.RECOMPUTE) {
        out.writeUTF(request.query());
        out.writeBoolean(request.force());
      }
    }
  }

  public static void write(DataOutput out, Outcomes outcomes) throws IOException {
    out.writeInt(outcomes.all().size());
    for (Outcome outcome : outcomes.all()) {
      out.writeLong(outcome.id());
      out.writeUTF(outcome.attribute());
      out.writeByte(outcome.state().code);
      out.writeUTF(outcome.message());
    }
  }

  public static void write(DataOutput out, SenderStatus status) throws IOException {
    out.writeUTF(status.managedSelection());
    Map<String, String> settings = new LinkedHashMap<>(status.settings());
    status
        .historyFromMs()
        .ifPresent(ms -> settings.put(HISTORY_FROM, Instant.ofEpochMilli(ms).toString()));
    out.writeInt(settings.size());
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      out.writeUTF(setting.getKey());
      out.writeUTF(setting.getValue());
    }
    write(out, status.outcomes());
    out.writeLong(status.freeDiskBytes());
    out.writeLong(status.certificateExpiresAtMs());
  }

  public static List<Directive> readDirectives(DataInput in) throws IOException {
    return readList(in, ManagementBytes::readDirective);
  }

  public static Directive readDirective(DataInput in) throws IOException {
    long id = in.readLong();
    String user = SenderStatus.shown(in.readUTF(), Directive.VALUE_CHARS_MAX);
    int code = in.readUnsignedByte();
    if (code == SETTING) {
      // A DataNode keeps the same value for each of thousands of senders.
      return new Directive.Setting(id, user, in.readUTF(), in.readUTF().intern());
    }
    Directive.Kind kind = withCode(code, Directive.Kind.values(), each -> each.code);
    try {
      List<PathPattern> patterns =
          PatternList.split(in.readUTF(), ITEMS_MAX).stream().map(PatternList::pattern).toList();
      var selection =
          new PipeSelection(
              StoredPatterns.interpret(patterns), new TimeRange(in.readLong(), in.readLong()));
      return kind == Directive.Kind.RECOMPUTE
          ? new Directive.Request(id, user, kind, selection, in.readUTF(), in.readBoolean())
          : new Directive.Request(id, user, kind, selection);
    } catch (IllegalArgumentException e) {
      throw new IOException("a request has an invalid selection", e);
    }
  }

  public static Outcomes readOutcomes(DataInput in) throws IOException {
    return new Outcomes(readList(in, ManagementBytes::readOutcome));
  }

  private static Outcome readOutcome(DataInput in) throws IOException {
    return new Outcome(
        in.readLong(),
        in.readUTF(),
        withCode(in.readUnsignedByte(), Outcome.State.values(), state -> state.code),
        in.readUTF());
  }

  public static SenderStatus readStatus(DataInput in) throws IOException {
    String managedSelection = in.readUTF();
    Map<String, String> settings = new LinkedHashMap<>();
    for (Map.Entry<String, String> setting :
        readList(in, next -> Map.entry(next.readUTF(), next.readUTF()))) {
      settings.put(setting.getKey(), setting.getValue());
    }
    OptionalLong historyFromMs = parseTime(settings.remove(HISTORY_FROM));
    return new SenderStatus(
        managedSelection, settings, readOutcomes(in), in.readLong(), in.readLong(), historyFromMs);
  }

  private static OptionalLong parseTime(String text) {
    try {
      return text == null
          ? OptionalLong.empty()
          : OptionalLong.of(Instant.parse(text).toEpochMilli());
    } catch (DateTimeException | ArithmeticException invalid) {
      return OptionalLong.empty();
    }
  }

  static <T> List<T> readList(DataInput in, Fields.Reader<T> item) throws IOException {
    return Fields.readList(in, ITEMS_MAX, item);
  }

  private static <E> E withCode(int code, E[] values, ToIntFunction<E> codeOf) throws IOException {
    return Arrays.stream(values)
        .filter(value -> codeOf.applyAsInt(value) == code)
        .findFirst()
        .orElseThrow(() -> new IOException("unknown code " + code));
  }
}
