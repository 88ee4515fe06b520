package io.sluice.datanode;

import io.sluice.common.config.MqttParameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.mqtt.WriteScope;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rule;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.mqtt.sparkplug.SparkplugReader;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugTopic;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.collision.Collisions;
import io.sluice.datanode.write.collision.SentRow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * {@code ./sluice mqtt-dry-run}: shows the points that a message would become under the
 * configuration files. It needs no running node and writes nothing.
 */
public final class MqttDryRun {
  /** Stands for the time of arrival, which only a real message has. */
  private static final long ARRIVAL = Long.MIN_VALUE;

  private record Report(List<String> lines, boolean accepted) {}

  private MqttDryRun() {}

  /** Takes a topic and a payload, which is read from standard input if it is {@code -}. */
  public static void main(String[] arguments) {
    try {
      Settings settings = Settings.ofThisProcess();
      byte[] payload =
          arguments[1].equals("-")
              ? System.in.readNBytes(settings.get(MqttParameters.MESSAGE_BYTES_MAX) + 1)
              : arguments[1].getBytes(StandardCharsets.UTF_8);
      System.exit(run(settings, arguments[0], payload, System.out::println) ? 0 : 1);
    } catch (IOException | SettingsException e) {
      System.err.println("sluice: " + FileTrouble.textOf(e));
      System.exit(2);
    }
  }

  /** Prints the report, and returns false if all or a part of the message would be rejected. */
  static boolean run(Settings settings, String topic, byte[] message, Consumer<String> out)
      throws IOException {
    if (topic.isEmpty() || topic.contains("+") || topic.contains("#")) {
      throw new IOException("the topic of a message cannot be empty or contain + or #");
    }
    Path file = MqttStartup.RULES.file(settings);
    Rules rules = MqttStartup.RULES.read(file);
    Rule rule = rules.match(topic);
    if (rule.line() > 0) {
      out.accept("Rule [%s] in line %d".formatted(rule.filter(), rule.line()));
    } else {
      out.accept(Files.exists(file) ? "No rule matches." : "There is no file " + file + ".");
    }
    Map<String, Report> reports = new LinkedHashMap<>();
    for (Map.Entry<String, WriteScope> source : sources(settings, topic).entrySet()) {
      List<String> lines = new ArrayList<>();
      Payload payload = read(settings, source.getValue(), rules, topic, message);
      reports.put(source.getKey(), new Report(lines, report(payload, settings, lines::add)));
    }
    if (Set.copyOf(reports.values()).size() == 1) {
      reports.values().iterator().next().lines().forEach(out);
    } else {
      reports.forEach(
          (source, report) -> {
            out.accept("From " + source + ":");
            report.lines().forEach(line -> out.accept("  " + line));
          });
    }
    return reports.values().stream().allMatch(Report::accepted);
  }

  /** Returns the ways in which the topic can reach the node, or else the one that rejects it. */
  private static Map<String, WriteScope> sources(Settings settings, String topic)
      throws IOException {
    PayloadParser parser = MqttStartup.parserWithoutNode(settings);
    Optional<WriteScope> broker =
        MqttStartup.broker(settings, "sluice").map(options -> WriteScope.of(options, parser));
    Map<String, WriteScope> sources = new LinkedHashMap<>();
    if (broker.isEmpty()
        || (settings.get(MqttParameters.ENABLED) && !SparkplugTopic.isSparkplug(topic))) {
      sources.put("a client", WriteScope.ofUser(parser));
    }
    broker
        .filter(scope -> sources.isEmpty() || scope.refusal(topic).isEmpty())
        .ifPresent(scope -> sources.put("the broker", scope));
    return sources;
  }

  private static boolean report(Payload parsed, Settings settings, Consumer<String> out) {
    if (parsed == null) {
      out.accept("The message is ignored.");
      return true;
    }
    parsed.setMessage(1);
    Collisions.preview(SentRow.byDevice(parsed.sent()));
    Payload payload = parsed.admitted();
    print(payload, settings.precision(), out);
    payload
        .noticesAt(WallClock.SYSTEM.nowMs(), settings.precision())
        .forEach(notice -> out.accept("Warning: " + notice));
    List<String> problems =
        Stream.concat(
                Stream.ofNullable(payload.problem()),
                parsed.sent().stream()
                    .filter(SentRow::collides)
                    .limit(1)
                    .map(row -> row.refusal(settings.precision())))
            .toList();
    if (!problems.isEmpty()) {
      String verdict = payload.rowCount() == 0 ? "Rejected: " : "Partly rejected: ";
      problems.forEach(problem -> out.accept(verdict + problem));
    } else if (payload.rowCount() == 0) {
      out.accept("The message has no values.");
    }
    return problems.isEmpty();
  }

  /** Returns null if the message is ignored. */
  private static Payload read(
      Settings settings, WriteScope scope, Rules rules, String topic, byte[] message) {
    if (rules.match(topic).ignored()) {
      return null;
    }
    Optional<String> refusal =
        scope
            .obstacle()
            .map(obstacle -> "the node does not subscribe, because " + obstacle)
            .or(() -> scope.refusal(topic));
    if (refusal.isPresent()) {
      return Payload.malformed(refusal.get());
    }
    int bytesMax = settings.get(MqttParameters.MESSAGE_BYTES_MAX);
    if (message.length > bytesMax) {
      return Payload.malformed("the message exceeds mqtt_max_message_size=" + bytesMax);
    }
    PayloadParser parser = scope.parser();
    if (!SparkplugTopic.isSparkplug(topic)) {
      return parser.parse(topic, message, rules.match(topic).mapping(), () -> ARRIVAL);
    }
    return new SparkplugReader(parser, bytesMax)
        .preview(
            new SparkplugReader.Delivery(
                topic, ByteBuffer.wrap(message), null, false, node -> ARRIVAL),
            rules);
  }

  private static void print(Payload payload, TimePrecision precision, Consumer<String> out) {
    Set<String> seen = new HashSet<>();
    BiConsumer<String, String> print =
        (point, value) ->
            out.accept(
                point + "  " + value + (seen.add(point) ? "" : "  (replaces a value above)"));
    for (TypedRow row : payload.typed()) {
      for (int i = 0; i < row.values().size(); i++) {
        if (row.values().get(i) != null) {
          print.accept(
              point(row.device(), row.measurements().get(i), row.time(), precision),
              row.types().get(i) + "  " + row.values().get(i));
        }
      }
    }
    for (TextRow row : payload.texts()) {
      for (int i = 0; i < row.values().size(); i++) {
        print.accept(
            point(row.device(), row.measurements().get(i), row.time(), precision),
            "inferred  " + row.values().get(i));
      }
    }
  }

  private static String point(
      String device, String measurement, long time, TimePrecision precision) {
    Object shown = precision.instant(time);
    if (time < ARRIVAL + Collisions.MOVES_MAX) {
      shown = time == ARRIVAL ? "arrival" : "arrival+" + (time - ARRIVAL);
    }
    return "%s.%s  %s".formatted(device, measurement, shown);
  }
}
