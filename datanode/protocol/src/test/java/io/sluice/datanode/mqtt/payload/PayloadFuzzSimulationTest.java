package io.sluice.datanode.mqtt.payload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.FuzzCases;
import io.sluice.common.FuzzCases.Case;
import io.sluice.common.config.SettingsException;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.mqtt.rule.Mapping;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.write.collision.Collisions;
import io.sluice.datanode.write.collision.SentRow;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

/** Generated and damaged MQTT payloads, with and without rules. */
class PayloadFuzzSimulationTest {
  private static final long ARRIVAL = 1_750_000_000_000L;
  private static final String LETTERS = "ab1 ,=\".`/*\\é温😀";
  private static final String[] TOKENS =
      ("{|}|[|]|\"|,|:|=|.|-|e|e99|e-400|0|99999999999999999999| |\n|\\|\\ud800|\0|`|null|nan|NaN"
              + "|true|[]|{}|\"\"|\"\":1,|\"ts\":|\"ts\":1.5,|\"time\":\"2026-03-29T02:30\",|+|T|Z|\ufeff|\u200b")
          .split("\\|", -1);
  private static final String[] RULES = {
    "path = root.p.{2}.{tag}",
    "path = {tag}.{#}\nvalue_keys = v",
    "value_keys = v, tag, a.0\ntime_unit = s",
    "array_key = list\npath = root.p.{tag}\ntime_key = ts\ntime_not_before = 2020-01-01",
    "type = TEXT\ntime_key = none",
    "type = INT32\ntype.tag = BOOLEAN\nomit = a\ntime_unit = ns",
    "type = FLOAT\ntime_zone = America/Santiago"
  };

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** A point by the names of its nodes. */
  private record Point(List<String> names, long time, Object value) {}

  @Test
  void plainJsonIsReadExactly() throws Exception {
    FuzzCases.run(
        getClass(),
        1_000,
        random -> {
          List<Point> expected = new ArrayList<>();
          ArrayNode readings = JSON.arrayNode();
          for (int left = random.nextInt(1, 4); left > 0; left--) {
            long time = ARRIVAL + left * 1_000L + random.nextInt(1_000);
            ObjectNode reading = object(random, List.of("root", "a", "b"), time, expected);
            readings.add(reading.set(random.oneOf("ts", "Time", "timestamp"), time(random, time)));
          }
          JsonNode json = readings.size() == 1 ? readings.get(0) : readings;
          String text = random.oneIn(2) ? json.toString() : json.toPrettyString();

          Payload payload = parse(random.show(text), null, TimePrecision.MILLISECOND);

          assertThat(payload.problem()).isNull();
          assertThat(points(payload)).containsExactlyInAnyOrderElementsOf(expected);
        });
  }

  @Test
  void iotdbJsonIsReadExactly() throws Exception {
    FuzzCases.run(
        getClass(),
        500,
        random -> {
          List<Point> expected = new ArrayList<>();
          byte[] text = random.show(iotdbJson(random, expected).toString());

          Payload payload = parse(text, null, TimePrecision.MILLISECOND);

          assertThat(payload.problem()).isNull();
          assertThat(points(payload)).containsExactlyElementsOf(expected);
        });
  }

  @Test
  void aDamagedPayloadGivesRowsThatCanBeWrittenOrACause() throws Exception {
    FuzzCases.run(
        getClass(),
        5_000,
        random -> {
          Mapping mapping = random.oneIn(2) ? null : mapping(random);
          byte[] text = random.mutate(anyPayload(random), TOKENS);

          Payload payload = parse(text, mapping, random.oneOf(TimePrecision.values()));

          if (payload.problem() != null) {
            assertThat(payload.problem()).isNotBlank().doesNotContain("Exception");
          }
          assertThat(payload.sent()).hasSize(payload.rowCount());
          if (mapping != null) {
            // IoTDB's JSON names its own paths, which the session checks.
            points(payload);
          }
        });
  }

  /** The values of a payload that has no damaged structure must all be accounted for. */
  @Test
  void noValueIsSilentlyLeftOutOrReplaced() throws Exception {
    FuzzCases.run(
        getClass(),
        3_000,
        random -> {
          List<Double> sent = new ArrayList<>();
          JsonNode json = random.oneIn(3) ? awkwardRows(random, sent) : awkward(random, sent, 0);
          Payload payload = parse(random.show(json.toString()), null, TimePrecision.MILLISECOND);
          payload.setMessage(1);

          Collisions.preview(SentRow.byDevice(payload.sent()));

          if (payload.problem() == null && payload.sent().stream().noneMatch(SentRow::collides)) {
            Map<List<Object>, Object> stored = new HashMap<>();
            points(payload.admitted())
                .forEach(point -> stored.put(List.of(point.names(), point.time()), point.value()));
            assertThat(stored.values()).containsAll(sent);
          }
        });
  }

  /** Returns JSON whose keys tend to meet in one path. Each number that it adds is different. */
  private static JsonNode awkward(Case random, List<Double> sent, int depth) {
    if (depth > 0 && (depth == 3 || random.oneIn(2))) {
      sent.add(sent.size() + 0.5);
      return JSON.numberNode(sent.getLast());
    } else if (random.oneIn(3)) {
      ArrayNode array = JSON.arrayNode();
      for (int left = random.nextInt(4); left > 0; left--) {
        array.add(awkward(random, sent, depth + 1));
      }
      return array;
    }
    ObjectNode object = JSON.objectNode();
    for (int left = random.nextInt(4); left > 0; left--) {
      String key = random.oneOf("", "value", "a", "A", "a\u200b", "`a`", "0", "a.a", "time", "ts");
      if (!object.has(key)) {
        object.set(key, awkward(random, sent, depth + 1));
      }
    }
    return depth < 2 && !object.has("ts") && random.oneIn(2)
        ? object.put("ts", ARRIVAL * 1_000 + random.nextInt(3) * 500L)
        : object;
  }

  /** Returns IoTDB's JSON with keys that may contradict each other. */
  private static JsonNode awkwardRows(Case random, List<Double> sent) {
    ObjectNode object = JSON.objectNode().put("device", "root.a");
    object.putArray("measurements").add("s");
    object.putArray("datatypes").add("DOUBLE");
    ArrayNode times = object.putArray("timestamps");
    ArrayNode values = object.putArray("values");
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      sent.add(sent.size() + 0.5);
      times.add(ARRIVAL + left * random.oneOf(0.25, 4.0));
      values.addArray().add(sent.getLast());
    }
    return random.oneIn(4) ? object.put("timestamp", ARRIVAL) : object;
  }

  private static Mapping mapping(Case random) throws SettingsException {
    String rule = "[a/+/#]\n" + random.oneOf(RULES);
    random.show(rule);
    return Rules.parse(rule).match("a/b").mapping();
  }

  private static String anyPayload(Case random) {
    ObjectNode reading =
        object(random, List.of(), 0, new ArrayList<>())
            .put("tag", "flow")
            .put("v", random.number())
            .set("ts", time(random, ARRIVAL));
    return switch (random.nextInt(6)) {
      case 0 -> reading.toString();
      case 1 -> "[%s,%s]".formatted(reading, reading);
      case 2 -> "{\"tag\":1,\"list\":[%s]}".formatted(reading);
      case 3 -> iotdbJson(random, new ArrayList<>()).toString();
      case 4 -> "m,k=v a=1.5,b=nan,c=\"x\" 1750000000\nm a=7i";
      default -> random.oneOf("21.5", "ON", "\"text\"", "-1e3");
    };
  }

  private static JsonNode time(Case random, long ms) {
    return random.<JsonNode>oneOf(
        JSON.numberNode(ms),
        JSON.numberNode(ms / 1e3),
        JSON.numberNode(ms * 1_000_000),
        JSON.textNode(Long.toString(ms * 1_000)),
        JSON.textNode(Instant.ofEpochMilli(ms).toString()));
  }

  private static ObjectNode object(Case random, List<String> path, long time, List<Point> points) {
    ObjectNode object = JSON.objectNode();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      String key = random.text(LETTERS, 4) + left;
      object.set(key, member(random, below(path, key), time, points));
    }
    return object;
  }

  private static JsonNode member(Case random, List<String> path, long time, List<Point> points) {
    if (path.size() < 6 && random.oneIn(4)) {
      return random.oneIn(2)
          ? object(random, path, time, points)
          : JSON.arrayNode().add(member(random, below(path, "0"), time, points));
    }
    Object value = value(random, random.nextInt(4));
    points.add(new Point(path, time, value));
    return json(value);
  }

  private static Object value(Case random, int type) {
    return switch (type) {
      case 0 -> random.number();
      case 1 -> random.nextLong() >>> 1 | 1L << 60;
      case 2 -> random.nextBoolean();
      default -> new Binary(random.text(LETTERS + "\n", 6), UTF_8);
    };
  }

  private static JsonNode json(Object value) {
    return switch (value) {
      case Double number -> JSON.numberNode(number);
      case Long number -> JSON.numberNode(number);
      case Boolean flag -> JSON.booleanNode(flag);
      default -> JSON.textNode(((Binary) value).getStringValue(UTF_8));
    };
  }

  private static ObjectNode iotdbJson(Case random, List<Point> points) {
    ObjectNode object = JSON.objectNode().put("device", "root.x.y");
    int[] types = random.ints(random.nextInt(1, 4), 0, 4).toArray();
    for (int i = 0; i < types.length; i++) {
      object.withArray("measurements").add("s" + i);
      object
          .withArray("datatypes")
          .add(List.of("DOUBLE", "INT64", "BOOLEAN", "TEXT").get(types[i]));
    }
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      long time = random.nextLong();
      object.withArray("timestamps").add(time);
      ArrayNode row = object.withArray("values").addArray();
      for (int i = 0; i < types.length; i++) {
        Object value = value(random, types[i]);
        points.add(new Point(List.of("root", "x", "y", "s" + i), time, value));
        row.add(json(value));
      }
    }
    return object;
  }

  private static List<String> below(List<String> path, String name) {
    return Stream.concat(path.stream(), Stream.of(name)).toList();
  }

  private static Payload parse(byte[] text, Mapping mapping, TimePrecision precision)
      throws StatusException {
    var lines = new LineWriter(precision, new SimpleMeterRegistry(), () -> 0, () -> 0);
    return new PayloadParser(
            PayloadParser.Format.AUTO, "root", false, ZoneId.of("Europe/Berlin"), lines)
        .parse("a/b", text, mapping, () -> precision.fromMs(ARRIVAL));
  }

  /** Throws if a path is not legal. */
  private static List<Point> points(Payload payload) throws StatusException {
    List<Point> points = new ArrayList<>();
    for (TypedRow row : payload.typed()) {
      for (int i = 0; i < row.values().size(); i++) {
        String path =
            LegalPath.of(row.device()) + "." + LegalPath.measurement(row.measurements().get(i));
        List<String> names = PathPattern.split(path).stream().map(PathPattern::nameOf).toList();
        points.add(new Point(names, row.time(), row.values().get(i)));
      }
    }
    return points;
  }
}
