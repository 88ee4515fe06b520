package io.sluice.common.node;

import io.sluice.common.config.ConfigurationChange;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.rpc.SetConfigurationReq;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A node's configuration as LOAD CONFIGURATION and SHOW VARIABLES see it. Thread-safe. */
@FunctionalInterface
public interface NodeConfiguration {
  /** For a node without configuration files. */
  NodeConfiguration NONE = List::of;

  /**
   * Reads the files again, and applies either all changes or none.
   *
   * @return changes in the files that need a restart, one line each
   * @throws StatusException naming the refused key and value; nothing was changed then
   */
  List<String> reload() throws StatusException;

  /**
   * Executes SET CONFIGURATION on this node, or only checks it.
   *
   * @throws StatusException naming the refused key or value; nothing was changed then
   */
  default void set(SetConfigurationReq request) throws StatusException {
    throw new StatusException(StatusCode.UNSUPPORTED, "this node has no configuration files");
  }

  /** Returns the values of SET CONFIGURATION that a new node takes over from this one. */
  default Map<String, String> inheritable() throws IOException {
    return Map.of();
  }

  /** Stores and applies the values that this node has received when it joined; null for none. */
  default void inherit(Map<String, String> values) throws StatusException {
    if (values == null || values.isEmpty()) {
      return;
    }
    try {
      set(new SetConfigurationReq(values, Set.of()));
    } catch (StatusException e) {
      throw new StatusException(
          e.code(),
          "This node cannot use the values that SET CONFIGURATION has set in the cluster: "
              + e.getMessage(),
          e);
    }
  }

  /** Returns warnings about the files as they were last read, such as lines without effect. */
  default List<String> ignored() {
    return List.of();
  }

  /** The values in use, by key; secrets are masked. */
  default Map<String, String> running() {
    return Map.of();
  }

  /** See {@link Settings#isRehearsal}. */
  default boolean isRehearsal() {
    return false;
  }

  /** The files as the process reads them. */
  static NodeConfiguration of(Reconfiguration files) {
    return new NodeConfiguration() {
      @Override
      public List<String> reload() throws StatusException {
        try {
          return files.reload();
        } catch (Reconfiguration.SettingsRefusedException e) {
          throw new StatusException(StatusCode.ILLEGAL_PARAMETER, e.getMessage(), e);
        }
      }

      @Override
      public void set(SetConfigurationReq request) throws StatusException {
        try {
          files.set(
              new ConfigurationChange(request.getValues(), request.getResets()),
              request.isCheckOnly());
        } catch (Reconfiguration.SettingsRefusedException e) {
          throw new StatusException(StatusCode.ILLEGAL_PARAMETER, e.getMessage(), e);
        }
      }

      @Override
      public Map<String, String> inheritable() throws IOException {
        return files.inheritable();
      }

      @Override
      public boolean isRehearsal() {
        return files.running().isRehearsal();
      }

      @Override
      public List<String> ignored() {
        return files.warnings();
      }

      @Override
      public Map<String, String> running() {
        Settings running = files.running();
        Map<String, String> texts = new TreeMap<>();
        for (Parameter<?> parameter : Parameters.ALL) {
          texts.put(parameter.key(), running.shown(parameter));
        }
        return texts;
      }
    };
  }
}
