package io.sluice.datanode.mqtt.rule;

import io.sluice.datanode.lineprotocol.Precision;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;

/**
 * How the values of a JSON or bare payload become points.
 *
 * @param path null for the path of the topic
 * @param arrayKey of an array whose elements are the readings; null if the payload is the reading
 * @param valueKeys the parts of a reading that are stored; empty for all of it
 * @param omitted names of keys that are skipped at any depth
 * @param type of the values that {@code types} does not name; null to follow the JSON
 * @param types by the last node of a series, as it is written in a path
 */
public record Mapping(
    PathTemplate path,
    Time time,
    JsonKey arrayKey,
    List<JsonKey> valueKeys,
    Set<String> omitted,
    TSDataType type,
    Map<String, TSDataType> types) {

  /** The mapping of a topic without a rule. */
  public static final Mapping DEFAULT =
      new Mapping(
          null,
          new Time(false, null, Precision.GUESSED, null, Long.MIN_VALUE),
          null,
          List.of(),
          Set.of(),
          null,
          Map.of());

  /**
   * Where the timestamp of a reading is.
   *
   * @param none whether every reading gets its time of arrival
   * @param key null for the customary keys
   * @param zone of a text without an offset; null for the node's zone
   * @param notBeforeMs an earlier timestamp is replaced by the time of arrival
   */
  public record Time(boolean none, JsonKey key, Precision unit, ZoneId zone, long notBeforeMs) {}

  /** Returns the type of the series with this last node, or null if the JSON decides. */
  public TSDataType typeOf(String node) {
    return types.getOrDefault(node, type);
  }
}
