package io.sluice.datanode.mqtt.payload;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.common.path.InvisibleCharacters;
import io.sluice.datanode.lineprotocol.FailedReadings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads JSON, including the forms of numbers that sensors print. Thread-safe. */
final class LenientJson {
  private static final int DEPTH_MAX = 16;

  /** Admits every key that fits into a path, and bounds Jackson's cache of thousands of keys. */
  private static final int KEY_BYTES_MAX = 2 << 10;

  /** A string, which may lack its end, or a word. */
  private static final Pattern TOKEN =
      Pattern.compile("(?s)\"(?:[^\"\\\\]++|\\\\.)*+\"?|[^\\s\",:\\[\\]{}]++");

  private static final ObjectReader READER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(DEPTH_MAX)
                          .maxNameLength(KEY_BYTES_MAX)
                          .build())
                  .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .enable(
                      JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS,
                      JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS,
                      JsonReadFeature.ALLOW_LEADING_PLUS_SIGN_FOR_NUMBERS,
                      JsonReadFeature.ALLOW_LEADING_DECIMAL_POINT_FOR_NUMBERS,
                      JsonReadFeature.ALLOW_TRAILING_DECIMAL_POINT_FOR_NUMBERS)
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
          .build()
          .readerFor(JsonNode.class);

  private LenientJson() {}

  /** Returns a missing node if the payload is blank. */
  static JsonNode read(byte[] payload, int length, Consumer<String> notices)
      throws MalformedPayloadException {
    try {
      return read(payload, length);
    } catch (MalformedPayloadException e) {
      String text = new String(payload, 0, length, StandardCharsets.ISO_8859_1);
      String repaired =
          TOKEN.matcher(text).replaceAll(token -> isFailedReading(token.group()) ? "null" : "$0");
      if (repaired.equals(text)) {
        throw e;
      }
      notices.accept(FailedReadings.NOTICE);
      return read(repaired.getBytes(StandardCharsets.ISO_8859_1), repaired.length());
    }
  }

  /** NaN and Infinity, in these spellings, are numbers. */
  private static boolean isFailedReading(String token) {
    return FailedReadings.WORD.matcher(token).matches()
        && !token.matches("NaN|[+-]?Infinity|[+-]INF");
  }

  private static JsonNode read(byte[] payload, int length) throws MalformedPayloadException {
    try (JsonParser parser = new SensorTokens(READER.createParser(payload, 0, length))) {
      JsonNode json = READER.readTree(parser);
      return json == null ? MissingNode.getInstance() : json;
    } catch (StreamConstraintsException e) {
      throw new MalformedPayloadException("the JSON exceeds a limit: " + e.getOriginalMessage());
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      throw new MalformedPayloadException(
          "the payload is neither a number, a state such as ON, nor valid JSON"
              + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr())
              + ": "
              + e.getOriginalMessage());
    } catch (IOException e) {
      throw new MalformedPayloadException("the payload is not valid text: " + e.getMessage());
    }
  }

  /**
   * Removes invisible characters from keys. Rejects a number such as 1e999, which a tree cannot
   * tell from an explicit infinity.
   */
  private static final class SensorTokens extends JsonParserDelegate {
    SensorTokens(JsonParser parser) {
      super(parser);
    }

    @Override
    public String currentName() throws IOException {
      String name = super.currentName();
      return name == null ? null : InvisibleCharacters.removeFrom(name);
    }

    @Override
    public double getDoubleValue() throws IOException {
      double value = super.getDoubleValue();
      if (Double.isInfinite(value) && !isNaN()) {
        throw new StreamConstraintsException(getText() + " is outside the range of DOUBLE");
      }
      return value;
    }
  }
}
