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
import java.io.IOException;

/** Reads JSON, including the forms of numbers that sensors print. Thread-safe. */
final class LenientJson {
  private static final int DEPTH_MAX = 16;

  /** Admits every key that fits into a path, and bounds Jackson's cache of thousands of keys. */
  private static final int KEY_BYTES_MAX = 2 << 10;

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
          .build()
          .readerFor(JsonNode.class);

  private LenientJson() {}

  /** Returns a missing node if the payload is blank. */
  static JsonNode read(byte[] payload, int length) throws MalformedPayloadException {
    try (JsonParser parser = new RangeCheck(READER.createParser(payload, 0, length))) {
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

  /** Rejects a number such as 1e999, which a tree cannot tell from an explicit infinity. */
  private static final class RangeCheck extends JsonParserDelegate {
    RangeCheck(JsonParser parser) {
      super(parser);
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
