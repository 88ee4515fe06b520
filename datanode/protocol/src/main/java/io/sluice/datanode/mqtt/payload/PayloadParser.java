package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.lineprotocol.LineRows;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.lineprotocol.Precision;
import java.time.ZoneId;
import java.util.List;
import java.util.function.LongSupplier;

/** Recognizes the format of a message and reads its rows. Thread-safe. */
public final class PayloadParser {
  private final Format format;
  private final TopicPaths paths;
  private final ZoneId zone;
  private final LineWriter lines;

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
   * @param zone of timestamps that have no offset
   * @throws StatusException if the prefix is not a path
   */
  public PayloadParser(Format format, String prefix, ZoneId zone, LineWriter lines)
      throws StatusException {
    this.format = format;
    this.paths = new TopicPaths(prefix);
    this.zone = zone;
    this.lines = lines;
  }

  /**
   * Reads a message. An empty payload, which clears a retained message, has no rows.
   *
   * @param arrivalMs asked only if a row has no timestamp
   */
  public Payload parse(String topic, byte[] payload, LongSupplier arrivalMs) {
    try {
      if (format == Format.LINE || (format == Format.AUTO && looksLikeLines(payload))) {
        LineRows rows = lines.parse(paths.linePrefix(topic), Precision.GUESSED, payload, arrivalMs);
        return new Payload(rows.rows(), List.of(), rows.problem());
      }
      JsonNode json = LenientJson.read(payload);
      if (json.isMissingNode()) {
        return Payload.EMPTY;
      }
      return IotdbJson.matches(json)
          ? IotdbJson.read(json, arrivalMs)
          : PlainJson.read(json, paths.nodes(topic), zone, arrivalMs);
    } catch (MalformedPayloadException e) {
      return Payload.malformed(e.getMessage());
    }
  }

  /** In JSON, an equals sign can occur only after a quotation mark. */
  private static boolean looksLikeLines(byte[] payload) {
    for (byte character : payload) {
      if (character == '"' || character == '=') {
        return character == '=';
      }
    }
    return false;
  }
}
