package io.sluice.datanode.mqtt.sparkplug;

import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.aliases;
import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.encode;
import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.historical;
import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.metric;
import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.payload;
import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.value;
import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.withQuality;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.collision.Collisions;
import io.sluice.datanode.write.collision.SentRow;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.eclipse.tahu.message.model.DataSet;
import org.eclipse.tahu.message.model.DataSetDataType;
import org.eclipse.tahu.message.model.Metric;
import org.eclipse.tahu.message.model.MetricDataType;
import org.eclipse.tahu.message.model.SparkplugBPayload;
import org.eclipse.tahu.message.model.Template;
import org.eclipse.tahu.util.CompressionAlgorithm;
import org.eclipse.tahu.util.PayloadUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SparkplugHostTest {
  private static final int BYTES_MAX = 10_000;

  @TempDir Path directory;
  private final List<String> points = new ArrayList<>();
  private final List<String> qualities = new ArrayList<>();
  private final List<String> online = new ArrayList<>();
  private Rules rules = Rules.NONE;
  private SparkplugHost host;
  private String problem;
  private boolean queued = true;
  private int packetId;
  private TimePrecision precision = TimePrecision.MILLISECOND;
  private long timeMs = 1_000;
  private long arrival = 99;
  private long nowMs;

  /** A message as the broker has it. */
  @SuppressWarnings("ArrayRecordComponent") // Compared by identity.
  private record Packet(String type, byte[] bytes, int id) {}

  @BeforeEach
  void start() throws Exception {
    restart(false);
  }

  private void restart(boolean sessionPresent) throws Exception {
    LineWriter lines = new LineWriter(precision, new SimpleMeterRegistry(), () -> 0, () -> 0);
    PayloadParser parser =
        new PayloadParser(PayloadParser.Format.AUTO, "root", false, ZoneOffset.UTC, lines);
    host =
        new SparkplugHost(
            new SparkplugReader(parser, BYTES_MAX), directory, () -> rules, () -> nowMs, 1 << 20);
    host.connected(sessionPresent);
  }

  private Packet packet(String type, byte[] bytes) {
    return new Packet(type, bytes, queued ? ++packetId : 0);
  }

  private Packet packet(String type, long seq, Metric... metrics) throws IOException {
    return packet(type, encode(type, payload(seq, timeMs, metrics)));
  }

  private void receive(String type, long seq, Metric... metrics) throws Exception {
    receive(1, List.of(packet(type, seq, metrics)));
  }

  /** Reads a batch, writes all its rows, and commits the first messages. */
  private void receive(int committed, List<Packet> packets) throws Exception {
    SparkplugHost.Batch batch = host.batch();
    for (Packet packet : packets) {
      String topic = packet.type().replaceFirst("\\w+", "spBv1.0/g/$0/n");
      Payload rows =
          batch
              .read(
                  new SparkplugReader.Delivery(
                      topic, ByteBuffer.wrap(packet.bytes()), null, packet.id() > 0, id -> arrival),
                  packet.id(),
                  Arrays.hashCode(packet.bytes()),
                  bytes -> null)
              .payload();
      problem = rows == null ? null : rows.problem();
      if (rows != null) {
        rows.setMessage(1);
        Collisions.preview(SentRow.byDevice(rows.sent()));
        rows.admitted().typed().forEach(this::write);
      }
    }
    batch.commit(committed);
  }

  private void write(TypedRow row) {
    for (int i = 0; i < row.values().size(); i++) {
      String series = (row.device() + "." + row.measurements().get(i)).replace("root.g.n.", "");
      if (series.endsWith("@quality")) {
        qualities.add(series + " " + row.time() + " " + row.values().get(i));
      } else if (series.endsWith("@online")) {
        online.add(row.time() + "=" + row.values().get(i));
      } else {
        points.add(
            series + " " + row.time() + " " + row.types().get(i) + " " + row.values().get(i));
      }
    }
  }

  @Test
  @SuppressWarnings("JavaUtilDate") // Tahu's interface.
  void dataTakesItsDatatypesFromTheBirth() throws Exception {
    record Case(MetricDataType type, Object value, String stored) {}
    List<Case> cases =
        List.of(
            new Case(MetricDataType.Int8, (byte) -5, "INT32 -5"),
            new Case(MetricDataType.Int16, (short) -300, "INT32 -300"),
            new Case(MetricDataType.Int32, Integer.MIN_VALUE, "INT32 -2147483648"),
            new Case(MetricDataType.Int64, -1L, "INT64 -1"),
            new Case(MetricDataType.UInt8, (short) 255, "INT32 255"),
            new Case(MetricDataType.UInt16, 65_535, "INT32 65535"),
            new Case(MetricDataType.UInt32, 4_294_967_295L, "INT64 4294967295"),
            new Case(MetricDataType.UInt64, BigInteger.TWO.pow(62), "INT64 " + (1L << 62)),
            new Case(MetricDataType.Float, 1.5f, "FLOAT 1.5"),
            new Case(MetricDataType.Double, -0.1, "DOUBLE -0.1"),
            new Case(MetricDataType.Boolean, false, "BOOLEAN false"),
            new Case(MetricDataType.String, "warm", "TEXT warm"),
            new Case(MetricDataType.DateTime, new java.util.Date(7), "TIMESTAMP 7"),
            new Case(MetricDataType.Bytes, new byte[] {'a'}, "BLOB a"));
    for (Case one : cases) {
      points.clear();
      receive("NBIRTH", 0, metric("x y/v", 1L, one.type(), one.value()));
      restart(true);
      receive("NDATA", 1, metric(null, 1L, one.type(), one.value()));
      restart(false);
      receive("NDATA", 2, metric(null, 1L, one.type(), one.value()));
      restart(true);
      receive("NBIRTH", 0, metric("x y/v", 1L, one.type(), null));

      assertThat(points).isEqualTo(Collections.nCopies(3, "`x y`.v 1000 " + one.stored()));
    }
  }

  @Test
  void valuesThatGetOnePathAndTimestampDoNotReplaceEachOther() throws Exception {
    receive("NBIRTH", 0, aliases(List.of("a/v", "a//v", "w")));

    receive("NDATA", 1, value(1, 1), value(2, 2), value(3, 3), value(3, 4));

    assertThat(points).containsExactly("a.v 1000 DOUBLE 1.0", "w 1000 DOUBLE 3.0");
  }

  @Test
  void keepsQualityAndHistoryAndSkipsWhatIsNoReading() throws Exception {
    receive(
        "NBIRTH",
        0,
        metric("bdSeq", null, MetricDataType.Int64, 1L),
        metric("Node Control/Rebirth", null, MetricDataType.Boolean, false),
        aliases(List.of("t"))[0]);
    Metric passing = value(1, 9);
    passing.setTransient(true);
    receive("NDATA", 1, historical(5, value(1, 1)), withQuality(500, value(1, 2)), passing);

    assertThat(points).containsExactly("t 5 DOUBLE 1.0", "t 1000 DOUBLE 2.0");
    assertThat(qualities)
        .containsExactly("t@quality 1000 0", "t@quality 5 192", "t@quality 1000 500");
    assertThat(problem).isNull();
  }

  @ParameterizedTest
  @CsvSource({"192, 0", "64, 0", "500, 500", "-2147483126, -2147483126"})
  void aNullEndsAValueWithAnyQuality(int sent, int stored) throws Exception {
    receive("NBIRTH", 0, withQuality(sent, aliases(List.of("t"))[0]));

    assertThat(qualities).containsExactly("t@quality 1000 " + stored);
  }

  @SuppressWarnings("JavaUtilDate") // Tahu's interface.
  private static Metric setpoint(long changedMs, int quality) throws Exception {
    Metric metric = withQuality(quality, metric("t", 1L, MetricDataType.Double, 80.0));
    metric.setTimestamp(new java.util.Date(changedMs));
    return metric;
  }

  @ParameterizedTest
  @ValueSource(longs = {99, 9_999_999})
  void aConstantThatReturnsAfterABirthWithoutItIsKnownAgain(long clockOfHost) throws Exception {
    arrival = clockOfHost;
    receive("NBIRTH", 0, setpoint(500, 192));
    timeMs = 2_000;
    receive("NBIRTH", 0);
    restart(false);
    timeMs = 3_000;
    receive("NBIRTH", 0, setpoint(500, 192));
    timeMs = 4_000;
    receive("NBIRTH", 0, setpoint(500, 192));

    assertThat(new HashSet<>(qualities))
        .containsOnly("t@quality 500 192", "t@quality 2000 500", "t@quality 3000 192");
    assertThat(new HashSet<>(points)).containsOnly("t 500 DOUBLE 80.0", "t 3000 DOUBLE 80.0");
  }

  @ParameterizedTest
  @CsvSource({"192, -2147483126", "-2147483126, 192"})
  void aGapBeginsAndEndsAlthoughItsTimestampGoesBack(int first, int second) throws Exception {
    receive("NBIRTH", 0, setpoint(900, first));
    timeMs = 5_000;
    receive("NDATA", 1, setpoint(500, second));

    assertThat(qualities).containsExactly("t@quality 900 " + first, "t@quality 5000 " + second);
  }

  private static Template motor(boolean definition, short rpm) throws Exception {
    return new Template.TemplateBuilder()
        .definition(definition)
        .templateRef(definition ? null : "Motor")
        .addMetric(metric("rpm", null, MetricDataType.Int16, rpm))
        .createTemplate();
  }

  @ParameterizedTest
  @CsvSource({"auto, 5 5 3000 4000 5", "metric, 5 5 5 5 5", "message, 1000 2000 3000 4000 5"})
  void aTimestampThatStandsStillReplacesNoValue(String source, String times) throws Exception {
    rules = Rules.parse("[spBv1.0/g/+/+/#]\ntimestamps = " + source);
    double[] values = {1, 1, 2, 1, 3};
    for (int seq = 0; seq < values.length; seq++) {
      Metric metric =
          historical(5, metric(seq == 0 ? "t" : null, 1L, MetricDataType.Double, values[seq]));
      metric.setHistorical(seq == 4);
      receive(seq == 0 ? "NBIRTH" : "NDATA", seq, metric);
      timeMs += 1_000;
    }
    assertThat(points).map(point -> point.split(" ", -1)[1]).containsExactly(times.split(" ", -1));
  }

  @Test
  void aRetryChoosesTheSameTimesAndACoarseClockKeepsItsOffset() throws Exception {
    List<Packet> packets = new ArrayList<>();
    for (long time : new long[] {5, 5, 7, 7}) {
      Metric metric = historical(time, metric("t", 1L, MetricDataType.Int32, packets.size()));
      metric.setHistorical(false);
      packets.add(packet(packets.isEmpty() ? "NBIRTH" : "NDATA", packets.size(), metric));
      timeMs += 100;
    }
    receive(1, packets);
    points.clear();
    receive(3, packets.subList(1, 4));
    assertThat(points).containsExactly("t 1100 INT32 1", "t 7 INT32 2", "t 107 INT32 3");
  }

  @Test
  void storesTheMembersOfTemplateInstances() throws Exception {
    receive("NBIRTH", 0, metric("Motor", null, MetricDataType.Template, motor(true, (short) 0)));
    receive("DBIRTH/d", 1, metric("m", 1L, MetricDataType.Template, motor(false, (short) 1)));
    receive("DDATA/d", 2, metric(null, 1L, MetricDataType.Template, motor(false, (short) -2)));

    assertThat(points).containsExactly("d.m.rpm 1000 INT32 1", "d.m.rpm 1000 INT32 -2");
  }

  @Test
  void readsCompressedPayloadsUpToTheLimit() throws Exception {
    for (CompressionAlgorithm algorithm : CompressionAlgorithm.values()) {
      for (String text : List.of("a", "a".repeat(BYTES_MAX))) {
        SparkplugBPayload birth = payload(0L, timeMs, metric("s", 1L, MetricDataType.String, text));
        receive(
            1,
            List.of(packet("NBIRTH", encode("", PayloadUtil.compress(birth, algorithm, false)))));
      }
      assertThat(problem).contains("mqtt_max_message_size");
    }
    assertThat(points).containsExactly("s 1000 TEXT a", "s 1000 TEXT a");
  }

  @Test
  void aMetricThatCannotBeStoredIsNamedAndLosesNoOther() throws Exception {
    DataSet table =
        new DataSet.DataSetBuilder(1)
            .addColumnName("c")
            .addType(DataSetDataType.Int32)
            .createDataSet();
    Map<String, Metric> bad =
        Map.of(
            "x has a DataSet", metric("x", null, MetricDataType.DataSet, table),
            "x does not fit", metric("x", null, MetricDataType.UInt64, BigInteger.TWO.pow(63)),
            "neither an alias nor a name", metric("//", null, MetricDataType.Int32, 1),
            "at most 512", metric("x".repeat(510) + "/y", null, MetricDataType.Int32, 1));
    for (Map.Entry<String, Metric> one : bad.entrySet()) {
      points.clear();
      receive("NBIRTH", 0, one.getValue(), metric("ok", null, MetricDataType.Int32, 1));

      assertThat(points).containsExactly("ok 1000 INT32 1");
      assertThat(problem).contains(one.getKey());
    }
  }

  @Test
  void aBirthThatOmitsARejectedMetricIsAccepted() throws Exception {
    receive("NBIRTH", 0, metric("x".repeat(510) + "/y", null, MetricDataType.Int32, 1));
    receive("NBIRTH", 0, metric("ok", null, MetricDataType.Int32, 1));

    assertThat(problem).isNull();
  }

  @Test
  void damagedPayloadsAreRejectedWithoutAnException() throws Exception {
    queued = false;
    byte[] valid =
        encode(
            "NBIRTH",
            payload(
                0L,
                timeMs,
                withQuality(0, metric("m", 1L, MetricDataType.Template, motor(false, (short) 1)))));
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      byte[] bytes = Arrays.copyOf(valid, valid.length - random.nextInt(2));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      receive(0, List.of(packet("NBIRTH", bytes), packet("NDATA", bytes)));
    }
    receive(0, List.of(packet("NDATA", "{\"t\":1}".getBytes(StandardCharsets.UTF_8))));
    assertThat(problem).contains("not a Protocol Buffers message");
    receive(0, List.of(packet("DDATA", valid)));
    assertThat(problem).contains("the topic is not");
  }

  @Test
  void rulesSetThePathAndIgnoreDevices() throws Exception {
    rules = Rules.parse("[spBv1.0/+/+/+/noisy]\nignore = true\n[spBv1.0/g/+/+/#]\npath = x.{4}");
    receive("NBIRTH", 0, aliases(List.of("t")));
    receive("DDATA/noisy", 1, value(7, 1));
    receive("NDATA", 2, value(1, 2));

    assertThat(points).containsExactly("root.x.n.t 1000 DOUBLE 2.0");
    assertThat(host.takeDueRequests()).isEmpty();

    rules = Rules.parse("[#]\nignore = true");
    receive("NBIRTH", 0, aliases(List.of("u")));
    assertThat(host.takeDueRequests()).isEmpty();
    rules = Rules.NONE;
    receive("NDATA", 3, value(1, 3));
    assertThat(points).hasSize(1);
    assertThat(host.takeDueRequests()).containsExactly("spBv1.0/g/NCMD/n");
    assertThat(TahuPayloads.isRebirthRequest(SparkplugCodec.rebirthRequest(timeMs))).isTrue();
  }

  @Test
  void theJournalHasTheDocumentedFormatAndSurvivesEveryCut() throws Exception {
    receive("NBIRTH", 0, aliases(List.of("t")));
    receive("NDATA", 5, value(1, 2));
    Path file = directory.resolve("sparkplug");
    byte[] bytes = Files.readAllBytes(file);

    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo(
            "5350424a01000000088c28b28a00000000000000000000005ae8b44101000000010003672f6e0000"
                + "0000ffffffffffffffff010000000100000000000100000000000100000000000000010001740000"
                + "00010001740000000a00000000000000000000000100010000000006a1dc4c000000000000006300"
                + "00006b937eea3b000000010003672f6e01000500ffffffffffffffff010000000000000000000000"
                + "0000000001000000000000000003e80200000000000000010000000000000000000000000003e800"
                + "0000c0044000000000000000000000010002000000004011abdc00000000000003e8");
    for (int length = 0; length <= bytes.length; length++) {
      Files.write(file, Arrays.copyOf(bytes, length));
      restart(true);
      assertThat(host.heldValues()).isEqualTo(length == bytes.length ? 1 : 0);
    }
  }

  @Test
  void readsAJournalOfVersion050() throws Exception {
    Files.write(
        directory.resolve("sparkplug"),
        HexFormat.of()
            .parseHex(
                "5350424a01000000088c28b28a0000000000000000000000526a4b57c0000000010003672f6e0000"
                    + "0000ffffffffffffffff010000000100000000000100000000000100000000000000010001740000"
                    + "00010001740000000a00000000000000000000000100010000000006a1dc4c000000632da33d3800"
                    + "0000010003672f6e01000500ffffffffffffffff0100000000000000000000000000000001000000"
                    + "000000000003e80200000000000000010000000000000000000000000003e8000000c00440000000"
                    + "00000000000000010002000000004011abdc"));
    restart(true);
    packetId = 2;
    arrival = 1_000_000;
    receive("NBIRTH", 0, aliases(List.of("t")));

    assertThat(points).containsExactly("t 1000 DOUBLE 2.0");
    assertThat(online).containsExactly("1000000=true");
  }

  @ParameterizedTest
  @CsvSource({
    "lost, NDATA, 2, 100000, 1001=false 100000=true",
    "lost, NBIRTH, 0, 100000, 1001=false 100000=true",
    "lost, NDATA, 9, 50000, ''",
    "kept, NDATA, 2, 100000, ''",
    "kept, NBIRTH, 0, 100000, 100000=true",
    "kept, NDATA, 9, 100000, 1001=false 100000=true",
    "kept, NDEATH, 0, 100000, 1001=false 100000=false",
    "kept long ago, NDEATH, 0, 100000, 100000=false",
    "restored, NBIRTH, 0, 100000, 100000=true"
  })
  void theTimeOfLostMessagesIsOffline(String session, String type, int seq, long time, String marks)
      throws Exception {
    receive("NBIRTH", 0, aliases(List.of("t")));
    receive("NDATA", 1, value(1, 1));
    online.clear();
    if (session.equals("restored")) {
      Files.delete(directory.resolve("sparkplug.current"));
    }
    restart(!session.equals("lost"));
    nowMs = session.equals("kept long ago") ? 3_600_000 : 0;
    arrival = time;
    timeMs = time;
    receive(type, seq);

    assertThat(String.join(" ", online)).isEqualTo(marks);
  }

  @Test
  void aRestoredOrDamagedJournalConfirmsNoAlias() throws Exception {
    receive("NBIRTH", 0, aliases(List.of("t")));
    Files.delete(directory.resolve("sparkplug.current"));
    restart(true);
    receive("NDATA", 1, value(1, 1));
    assertThat(points).isEmpty();

    receive("NBIRTH", 0, aliases(List.of("t")));
    Path file = directory.resolve("sparkplug");
    int intact = (int) Files.size(file);
    receive("NBIRTH", 0, aliases(List.of("u")));
    receive("DBIRTH/d", 1);
    byte[] bytes = Files.readAllBytes(file);
    bytes[intact + 10] ^= 1;
    Files.write(file, bytes);
    restart(true);
    receive("NDATA", 1, value(1, 2));
    assertThat(points).containsExactly("t 1000 DOUBLE 1.0");
  }

  /**
   * An edge node moves its aliases while the host crashes, with messages that are unacknowledged or
   * lost. Each value is its timestamp plus the number of its metric.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noValueIsLostOrStoredUnderAWrongAlias(boolean qos1) throws Exception {
    queued = qos1;
    Random random = new Random(1);
    List<Packet> unacknowledged = new ArrayList<>();
    Map<Packet, Double> values = new HashMap<>();
    Set<Double> acknowledged = new HashSet<>();
    List<String> names = new ArrayList<>();
    int seq = 0;
    for (int round = 0; round < 150; round++) {
      for (int i = 0; i < 3; i++) {
        timeMs += 100_000;
        if (names.isEmpty() || random.nextInt(4) == 0) {
          if (names.isEmpty() || random.nextBoolean()) {
            names.add(0, "m" + (names.size() + 1));
          }
          seq = 0;
          unacknowledged.add(packet("NBIRTH", seq, aliases(names)));
        } else {
          int index = random.nextInt(names.size());
          double value = timeMs + Integer.parseInt(names.get(index).substring(1));
          unacknowledged.add(packet("NDATA", ++seq, value(index + 1, value)));
          values.put(unacknowledged.get(unacknowledged.size() - 1), value);
        }
      }
      int committed = random.nextInt(unacknowledged.size() + 1);
      receive(committed, unacknowledged);
      boolean crash = random.nextInt(3) == 0;
      List<Packet> done =
          unacknowledged.subList(0, crash && qos1 ? random.nextInt(committed + 1) : committed);
      done.stream().filter(values::containsKey).map(values::get).forEach(acknowledged::add);
      done.clear();
      if (crash) {
        if (!qos1) {
          unacknowledged.clear();
        }
        restart(true);
      }
    }
    receive(unacknowledged.size(), unacknowledged);
    receive("NBIRTH", 0, aliases(names));

    Set<Double> stored = new HashSet<>();
    for (String point : points) {
      String[] parts = point.split(" ", -1);
      double value = Double.parseDouble(parts[3]);
      stored.add(value);
      if (qos1 || !parts[0].startsWith("@unresolved")) {
        assertThat(parts[0]).as(point).isEqualTo("m" + (long) (value % 100_000 - 1_000));
      }
    }
    assertThat(acknowledged).hasSizeGreaterThan(100);
    assertThat(stored).containsAll(acknowledged);
  }

  @Test
  @SuppressWarnings("JavaUtilDate") // Tahu's interface.
  void timesAndDateTimesAreConvertedFromMilliseconds() throws Exception {
    precision = TimePrecision.NANOSECOND;
    restart(false);
    long tooLateMs = 10_000_000_000_000L;

    receive(
        "NBIRTH",
        0,
        metric("due", 1L, MetricDataType.DateTime, new java.util.Date(7)),
        TahuPayloads.historical(tooLateMs, metric("v", 2L, MetricDataType.Double, 1.0)));
    assertThat(problem).contains("timestamp 10000000000000", "range of nanoseconds");
    receive(
        "NDATA",
        1,
        metric(null, 1L, MetricDataType.DateTime, new java.util.Date(tooLateMs)),
        TahuPayloads.value(2, 2.0));
    assertThat(problem).contains("DateTime of due");

    assertThat(points)
        .containsExactly("due 1000000000 TIMESTAMP 7000000", "v 1000000000 DOUBLE 2.0");
  }
}
