package io.sluice.datanode.mqtt.sparkplug;

import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.value.Quality;
import io.sluice.datanode.mqtt.payload.Limits;
import io.sluice.datanode.mqtt.payload.MalformedPayloadException;
import io.sluice.datanode.mqtt.sparkplug.core.Datatypes;
import io.sluice.datanode.mqtt.sparkplug.core.Metric;
import io.sluice.datanode.mqtt.sparkplug.core.SparkplugPayload;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.apache.tsfile.utils.Binary;

/** Reads and writes the payloads of Sparkplug 3.0, section 6.4.1, whose field numbers it uses. */
public final class SparkplugCodec {
  private static final int METRICS_MAX = 50_000;
  private static final int TEMPLATE_DEPTH_MAX = 16;
  private static final String COMPRESSED = "SPBV1.0_COMPRESSED";
  private static final byte GZIP_FIRST_BYTE = 0x1f;

  private final List<Metric> metrics = new ArrayList<>();
  private long timeMs = Metric.NO_TIME;
  private int seq = -1;
  private boolean compressed;
  private byte[] body = new byte[0];
  private String problem;

  /** The fields of one metric. A member of a template starts with those of its instance. */
  private static final class Fields {
    Long alias;
    String name;
    String member = "";
    int datatype;
    long timeMs = Metric.NO_TIME;
    boolean historical;
    boolean isTransient;
    boolean isNull;
    Integer quality;
    Object value;
    ProtobufReader template;

    /** What the metric has that cannot be stored, or null. */
    String flaw;

    Fields inherit() {
      Fields inner = new Fields();
      inner.timeMs = timeMs;
      inner.historical = historical;
      inner.isTransient = isTransient;
      inner.quality = quality;
      return inner;
    }
  }

  private SparkplugCodec() {}

  /**
   * Decodes a payload.
   *
   * @param bytesMax the limit for the content of a compressed payload
   */
  static SparkplugPayload decode(ByteBuffer payload, int bytesMax)
      throws MalformedPayloadException {
    SparkplugCodec read = read(payload);
    if (read.compressed) {
      int outerSeq = read.seq;
      read = read(ByteBuffer.wrap(inflate(read.body, bytesMax)));
      read.seq = read.seq < 0 ? outerSeq : read.seq;
    }
    return new SparkplugPayload(read.timeMs, read.seq, read.metrics, read.problem);
  }

  /** Returns the payload of the command that asks an edge node for its births. */
  public static byte[] rebirthRequest(long timeMs) {
    ByteArrayOutputStream metric = new ByteArrayOutputStream();
    writeBytes(metric, 1, "Node Control/Rebirth".getBytes(StandardCharsets.UTF_8));
    writeInteger(metric, 3, timeMs);
    writeInteger(metric, 4, Datatypes.BOOLEAN);
    writeInteger(metric, 14, 1);
    ByteArrayOutputStream payload = new ByteArrayOutputStream();
    writeInteger(payload, 1, timeMs);
    writeBytes(payload, 2, metric.toByteArray());
    return payload.toByteArray();
  }

  private static SparkplugCodec read(ByteBuffer payload) throws MalformedPayloadException {
    SparkplugCodec read = new SparkplugCodec();
    for (ProtobufReader in = new ProtobufReader(payload); in.next(); ) {
      switch (in.field()) {
        case 1 -> read.timeMs = time(in, Metric.NO_TIME);
        case 3 -> read.seq = (int) (in.integer() & 0xFF);
        case 4 -> read.compressed = COMPRESSED.equals(in.text());
        case 5 -> read.body = in.bytes();
        default -> {}
      }
    }
    // The metrics need the payload's timestamp, which may follow them.
    for (ProtobufReader in = new ProtobufReader(payload); in.next(); ) {
      if (in.field() == 2) {
        read.add(readFields(in.message(), new Fields()), 0);
      }
    }
    return read;
  }

  /** Publishers without a clock send 0. */
  private static long time(ProtobufReader in, long absent) throws MalformedPayloadException {
    return in.integer() > 0 ? in.integer() : absent;
  }

  private static Fields readFields(ProtobufReader in, Fields metric)
      throws MalformedPayloadException {
    while (in.next()) {
      switch (in.field()) {
        case 1 -> metric.name = name(in.text());
        case 2 -> metric.alias = in.integer();
        case 3 -> metric.timeMs = time(in, metric.timeMs);
        case 4 -> metric.datatype = (int) in.integer();
        case 5 -> metric.historical |= in.flag();
        case 6 -> metric.isTransient |= in.flag();
        case 7 -> metric.isNull = in.flag();
        case 9 -> readQuality(in.message(), metric);
        case 10 -> metric.value = (int) in.integer();
        case 11 -> metric.value = in.integer();
        case 12 -> metric.value = in.float32();
        case 13 -> metric.value = in.float64();
        case 14 -> metric.value = in.flag();
        case 15 -> {
          metric.value = in.text();
          metric.flaw = metric.value == null ? "a text that is not in UTF-8" : null;
        }
        case 16 -> metric.value = new Binary(in.bytes());
        case 17, 19 -> metric.flaw = "a DataSet or an extension, which is not supported";
        case 18 -> metric.template = in.message();
        default -> {}
      }
    }
    return metric;
  }

  /** Returns null for a name from which no path can be made. */
  private static String name(String text) {
    return text == null
            || text.length() > Limits.PATH_CHARS_MAX
            || text.chars().allMatch(c -> c == '/')
        ? null
        : InvisibleCharacters.removeFrom(text);
  }

  /** A property set has a list of keys and a list of values. */
  private static void readQuality(ProtobufReader in, Fields metric)
      throws MalformedPayloadException {
    int keys = 0;
    int values = 0;
    int qualityIndex = -1;
    Map<Integer, Integer> integers = new HashMap<>();
    while (in.next()) {
      if (in.field() == 1) {
        qualityIndex = "Quality".equalsIgnoreCase(in.text()) ? keys : qualityIndex;
        keys++;
      } else if (in.field() == 2) {
        for (ProtobufReader value = in.message(); value.next(); ) {
          if (value.field() == 3 || value.field() == 4) {
            integers.put(values, (int) value.integer());
          }
        }
        values++;
      }
    }
    if (qualityIndex >= 0) {
      metric.quality = integers.get(qualityIndex);
      if (metric.quality == null) {
        metric.quality = Quality.BAD;
      }
    }
  }

  private void add(Fields metric, int depth) throws MalformedPayloadException {
    if (metric.name == null && metric.alias == null) {
      problem = "a metric has neither an alias nor a name of 1 to 512 characters in UTF-8";
      return;
    }
    if (metrics.size() >= METRICS_MAX || depth > TEMPLATE_DEPTH_MAX) {
      throw new MalformedPayloadException(
          "the message has more than %d metrics or %d levels of templates"
              .formatted(METRICS_MAX, TEMPLATE_DEPTH_MAX));
    }
    if (metric.historical && metric.timeMs == Metric.NO_TIME && metric.template == null) {
      metric.flaw = "a historical value without a timestamp";
    }
    if (metric.flaw != null && !metric.isTransient) {
      problem =
          "the metric %s%s has %s"
              .formatted(
                  metric.name == null ? "with the alias " + metric.alias : metric.name,
                  metric.member,
                  metric.flaw);
    }
    Object value = metric.isNull ? null : metric.value;
    int quality = Objects.requireNonNullElse(metric.quality, Quality.GOOD);
    metrics.add(
        new Metric(
            metric.alias,
            metric.name,
            metric.member,
            metric.datatype,
            metric.timeMs == Metric.NO_TIME ? timeMs : metric.timeMs,
            value == null && !Quality.isUnknown(quality) ? Quality.BAD : quality,
            value,
            metric.flaw == null && !metric.isTransient && metric.template == null,
            metric.historical));
    if (metric.template != null) {
      addMembers(metric, depth);
    }
  }

  /** The members of a definition have defaults, not readings. */
  private void addMembers(Fields instance, int depth) throws MalformedPayloadException {
    int first = metrics.size();
    boolean definition = false;
    for (ProtobufReader in = instance.template; in.next(); ) {
      if (in.field() == 5) {
        definition = in.flag();
      } else if (in.field() == 2) {
        Fields member = readFields(in.message(), instance.inherit());
        member.member = member.name == null ? null : name(instance.member + "/" + member.name);
        member.alias = instance.alias;
        member.name = instance.name;
        if (member.member == null) {
          problem = "a member of a template has no name of 1 to 512 characters in UTF-8";
        } else {
          add(member, depth + 1);
        }
      }
    }
    if (definition) {
      metrics.subList(first, metrics.size()).clear();
    }
  }

  private static byte[] inflate(byte[] body, int bytesMax) throws MalformedPayloadException {
    InputStream source = new ByteArrayInputStream(body);
    try (InputStream in =
        body.length > 0 && body[0] == GZIP_FIRST_BYTE
            ? new GZIPInputStream(source)
            : new InflaterInputStream(source)) {
      byte[] content = in.readNBytes(bytesMax + 1);
      if (content.length > bytesMax) {
        throw new MalformedPayloadException(
            "the decompressed payload exceeds mqtt_max_message_size=" + bytesMax);
      }
      return content;
    } catch (IOException e) {
      throw new MalformedPayloadException(
          "the payload is not compressed with GZIP or DEFLATE: " + e.getMessage());
    }
  }

  private static void writeInteger(ByteArrayOutputStream out, int field, long value) {
    writeVarint(out, (long) field << 3);
    writeVarint(out, value);
  }

  private static void writeBytes(ByteArrayOutputStream out, int field, byte[] bytes) {
    writeVarint(out, (long) field << 3 | 2);
    writeVarint(out, bytes.length);
    out.writeBytes(bytes);
  }

  private static void writeVarint(ByteArrayOutputStream out, long value) {
    long rest = value;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      out.write((int) (rest & 0x7F) | 0x80);
    }
    out.write((int) rest);
  }
}
