package io.sluice.datanode.statement.pipe;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PathPrefix;
import io.sluice.sql.expression.Attribute;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The validated WITH clause of CREATE PIPE. */
record PipeAttributes(boolean syncDeletions, PathPrefix prefix, boolean syncProperties) {
  private static final String SYNC_DELETIONS = "SyncDelOp";
  private static final String PREFIX = "prefix";
  private static final String SYNC_PROPERTIES = "SyncProperties";
  private static final List<String> NAMES = List.of(SYNC_DELETIONS, PREFIX, SYNC_PROPERTIES);

  /**
   * Validates the attributes of a statement.
   *
   * @throws StatusException if an attribute is unknown, is repeated or has an illegal value
   */
  static PipeAttributes of(List<Attribute> attributes) throws StatusException {
    Map<String, String> values = new HashMap<>();
    for (Attribute attribute : attributes) {
      String name =
          NAMES.stream()
              .filter(attribute.name()::equalsIgnoreCase)
              .findFirst()
              .orElseThrow(() -> rejected("Can not recognition attribute " + attribute.name()));
      if (values.put(name, attribute.value()) != null) {
        throw rejected("Attribute " + name + " is given more than once.");
      }
    }
    return new PipeAttributes(
        flag(values, SYNC_DELETIONS), prefix(values.get(PREFIX)), flag(values, SYNC_PROPERTIES));
  }

  private static boolean flag(Map<String, String> values, String name) throws StatusException {
    String value = values.getOrDefault(name, "false");
    if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
      throw rejected(name + "=" + value + " has wrong format, require for true or false.");
    }
    return value.equalsIgnoreCase("true");
  }

  private static PathPrefix prefix(String text) throws StatusException {
    try {
      return text == null ? PathPrefix.NONE : PathPrefix.parse(text);
    } catch (IllegalArgumentException e) {
      throw new StatusException(StatusCode.PIPE_ERROR, e.getMessage(), e);
    }
  }

  private static StatusException rejected(String message) {
    return new StatusException(StatusCode.PIPE_ERROR, message);
  }
}
