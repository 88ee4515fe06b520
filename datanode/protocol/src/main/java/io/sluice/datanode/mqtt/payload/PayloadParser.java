package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.common.file.ByteOrderMarks;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.lineprotocol.LineRows;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.lineprotocol.Precision;
import io.sluice.datanode.mqtt.rule.JsonKey;
import io.sluice.datanode.mqtt.rule.Mapping;
import io.sluice.datanode.mqtt.rule.PathTemplate;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/** Recognizes the format of a message and reads its rows. Thread-safe. */
public final class PayloadParser {
  /** A pair such as temp=21.5, or a time, in the place of the measurement. */
  private static final Pattern NO_MEASUREMENT =
      Pattern.compile(
          "\\s*+([^,\\s\\\\=]*+=|\\d?\\d:\\d\\d[:.\\d]*+\\s|\\d{4}-\\d\\d-\\d\\d|1\\d{9}(\\d{3}|\\.\\d+)?\\s)");

  private static final int MEASUREMENT_BYTES_READ = 256;

  private final Format format;
  private final TopicPaths paths;
  private final ZoneId zone;
  private final LineWriter lines;
  private final DeviceClocks clocks = new DeviceClocks();

  /** The values of {@code mqtt_payload_formatter}. */
  public enum Format {
    AUTO,
    JSON,
    LINE
  }

  /**
   * Creates a parser.
   *
   * @param prefix the path to which topics are appended
   * @param confined whether a message may write only below the prefix and the path of its topic
   * @param zone of timestamps that have no offset
   * @throws StatusException if the prefix is not a path
   */
  public PayloadParser(
      Format format, String prefix, boolean confined, ZoneId zone, LineWriter lines)
      throws StatusException {
    this(format, new TopicPaths(prefix, confined), zone, lines);
  }

  private PayloadParser(Format format, TopicPaths paths, ZoneId zone, LineWriter lines) {
    this.format = format;
    this.paths = paths;
    this.zone = zone;
    this.lines = lines;
  }

  /** Returns a parser like this one that confines each message to the path of its topic. */
  public PayloadParser confined() {
    return new PayloadParser(format, paths.confined(), zone, lines);
  }

  /** Returns whether the prefix, and not the topic, supplies the first node of a path. */
  public boolean hasPrefixBelowRoot() {
    return paths.hasPrefixBelowRoot();
  }

  /**
   * Reads a message. An empty payload, which clears a retained message, has no rows.
   *
   * @param mapping of the topic's rule; null to recognize the format
   * @param arrival asked only if a row has no timestamp
   */
  public Payload parse(String topic, byte[] payload, Mapping mapping, LongSupplier arrival) {
    int mark = ByteOrderMarks.lengthAt(payload, 0, payload.length);
    Set<String> notices = new LinkedHashSet<>();
    return parse(
            topic,
            mark == 0 ? payload : Arrays.copyOfRange(payload, mark, payload.length),
            mapping,
            arrival,
            notices::add)
        .with(notices);
  }

  private Payload parse(
      String topic,
      byte[] payload,
      Mapping mapping,
      LongSupplier arrival,
      Consumer<String> notices) {
    try {
      if (mapping != null) {
        return read(readValue(payload, mapping, notices), mapping, topic, arrival, notices);
      }
      if (format == Format.LINE || (format == Format.AUTO && isLineProtocol(payload))) {
        LineRows rows =
            lines.parse(
                paths.linePrefix(topic), topic, Precision.GUESSED, payload, arrival, notices);
        return new Payload(rows.rows(), List.of(), rows.sent(), rows.problem());
      }
      JsonNode json = readValue(payload, notices);
      return IotdbJson.matches(json)
          ? IotdbJson.read(json, paths.confinement(topic), precision(), arrival)
          : read(json, Mapping.DEFAULT, topic, arrival, notices);
    } catch (MalformedPayloadException e) {
      return Payload.malformed(e.getMessage());
    }
  }

  /** Returns the unit of the timestamps in rows. */
  public TimePrecision precision() {
    return lines.precision();
  }

  /** Returns the path of a template that uses no keys of a payload. */
  public String path(PathTemplate template, String topic) throws MalformedPayloadException {
    return String.join(".", paths.nodes(template, topic, JsonKey::toString));
  }

  /** Returns an upper estimate of the heap that parsing a payload needs. */
  public static long heapBytes(byte[] payload) {
    long bytes = 3L * payload.length;
    for (byte character : payload) {
      bytes +=
          switch (character) {
            case ',' -> 150;
            case '{', '[', '\n' -> 400;
            default -> 0;
          };
    }
    return bytes;
  }

  private Payload read(
      JsonNode json, Mapping mapping, String topic, LongSupplier arrival, Consumer<String> notices)
      throws MalformedPayloadException {
    return json.isMissingNode()
        ? Payload.EMPTY
        : new MappedJson(
                json,
                mapping,
                paths,
                topic,
                new TimeBase(zone, precision()),
                arrival,
                clocks.ofMessage(() -> precision().instant(arrival.getAsLong()), notices))
            .read();
  }

  /** C programs often send the terminator of their string. */
  private static int length(byte[] payload) {
    return payload.length > 0 && payload[payload.length - 1] == 0
        ? payload.length - 1
        : payload.length;
  }

  /** If a rule declares texts, a payload without JSON's punctuation is one text. */
  private static JsonNode readValue(byte[] payload, Mapping mapping, Consumer<String> notices)
      throws MalformedPayloadException {
    if (mapping.type() == TSDataType.TEXT || mapping.type() == TSDataType.STRING) {
      try {
        String text =
            StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(payload, 0, length(payload)))
                .toString()
                .strip();
        if (!text.isEmpty() && "{[\"".indexOf(text.charAt(0)) < 0) {
          return TextNode.valueOf(text);
        }
      } catch (CharacterCodingException e) {
        throw new MalformedPayloadException("the payload is not valid UTF-8");
      }
    }
    return readValue(payload, notices);
  }

  private static JsonNode readValue(byte[] payload, Consumer<String> notices)
      throws MalformedPayloadException {
    int length = length(payload);
    Optional<JsonNode> word = BareText.read(payload, length);
    if (word.isPresent()) {
      return word.get();
    }
    JsonNode json = LenientJson.read(payload, length, notices);
    // Jackson takes zero bytes for UTF-16, and would read the register 00 35 as 5.
    if (!json.isContainerNode() && IntStream.range(0, length).anyMatch(i -> payload[i] == 0)) {
      throw new MalformedPayloadException("the payload seems to be binary. Send numbers as text");
    }
    return json;
  }

  /** In JSON, an equals sign can occur only after a quotation mark. */
  static boolean isLineProtocol(byte[] payload) throws MalformedPayloadException {
    int lineStart = 0;
    for (int i = 0; i < payload.length && payload[i] != '"'; i++) {
      if (payload[i] == '\n') {
        lineStart = i + 1;
      } else if (payload[i] == '=') {
        int length = Math.min(i + 1 - lineStart, MEASUREMENT_BYTES_READ);
        if (payload[lineStart] != '#'
            && NO_MEASUREMENT
                .matcher(new String(payload, lineStart, length, StandardCharsets.ISO_8859_1))
                .lookingAt()) {
          throw new MalformedPayloadException(
              "the payload is neither JSON nor line protocol, which begins with the name of a measurement, as in 'hall temp=21.5,hum=40'");
        }
        return true;
      }
    }
    return false;
  }
}
