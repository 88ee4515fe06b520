package io.sluice.datanode.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads and writes the JSON of requests and responses, within limits. Thread-safe. */
public final class Json {
  private static final int DEPTH_MAX = 16;

  /** An estimate of the heap for a node of the tree and the row value that is made of it. */
  private static final int BYTES_PER_VALUE = 64;

  private static final int BYTES_PER_CONTAINER = 160;

  /** Bounds the memory of Jackson's cache, which keeps thousands of keys. */
  private static final int KEY_BYTES_MAX = 256;

  /**
   * Creates parsers and generators. It keeps no buffers between requests. Its cache of keys must
   * stay enabled: without it, Jackson uses a parser that silently replaces invalid UTF-8.
   */
  public static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(DEPTH_MAX)
                  .maxNameLength(KEY_BYTES_MAX)
                  .build())
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
          .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
          .build();

  private static final ObjectMapper MAPPER =
      JsonMapper.builder(FACTORY).enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private Json() {}

  /**
   * Parses the body of a request, after reserving memory for the tree.
   *
   * @return a missing node if the body is empty
   * @throws HttpException 400 with the line and column if the body is malformed
   */
  public static JsonNode parse(Request request) throws HttpException {
    try {
      request.reserveForParsing(treeBytes(request));
      return MAPPER.readTree(request.body(), 0, request.bodyLength());
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      throw HttpException.badRequest(
          "The body is not valid JSON"
              + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr())
              + ": "
              + e.getOriginalMessage());
    } catch (IOException e) {
      throw HttpException.badRequest("The body is not valid JSON: " + e.getMessage());
    }
  }

  private static long treeBytes(Request request) throws IOException {
    long bytes = request.bodyLength();
    try (JsonParser parser = FACTORY.createParser(request.body(), 0, request.bodyLength())) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (!token.isStructEnd()) {
          bytes += token.isScalarValue() ? BYTES_PER_VALUE : BYTES_PER_CONTAINER;
        }
      }
    }
    return bytes;
  }

  /** Returns an empty object. */
  public static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  /** Serializes a record, map, list, tree or scalar. */
  public static byte[] bytes(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
