package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Recognizes the payloads that are one word without quotation marks. */
final class BareText {
  /**
   * Other words are rejected: they may be binary data, or stand for a missing number, and a series
   * that they created as TEXT would store all later numbers as texts.
   */
  private static final Set<String> STATES =
      Set.of(
          ("on off toggle online offline connected disconnected open opened opening close closed"
                  + " closing stop stopped start started running idle paused lock locked unlock"
                  + " unlocked up down high low yes no ok active inactive enabled disabled auto"
                  + " manual heat heating cool cooling home not_home away standby init ready"
                  + " sleeping lost alert alarm armed disarmed triggered detected clear motion"
                  + " press pressed release released wet dry charging discharging")
              .split(" ", -1));

  private static final int BYTES_MAX = 32;

  private BareText() {}

  /** Returns the value that a payload spells, or nothing if it is not a known word. */
  static Optional<JsonNode> read(byte[] payload, int length) {
    String text =
        length > BYTES_MAX ? "" : new String(payload, 0, length, StandardCharsets.UTF_8).strip();
    String word = text.toLowerCase(Locale.ROOT);
    return Optional.ofNullable(
        switch (word) {
          case "true" -> BooleanNode.TRUE;
          case "false" -> BooleanNode.FALSE;
          default -> STATES.contains(word) ? TextNode.valueOf(text) : null;
        });
  }
}
