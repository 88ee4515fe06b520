package io.sluice.common.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parameters that decide which node a process is, where its data is, and where it listens.
 *
 * <p>A node takes them from {@code iotdb-system.properties} only at its first start. It saves those
 * values in its system directory and uses the saved ones from then on (ADR 46).
 *
 * @param identityFile the file in the system directory that an existing node has
 */
record NodePlacement(
    Parameter<String> systemDirectory, String identityFile, List<Parameter<?>> parameters) {
  private static final String SAVED_FILE = "first-start.properties";

  /** By the name of the role. */
  static final Map<String, NodePlacement> OF_ROLE =
      Map.of(
          "confignode",
          new NodePlacement(
              Parameters.CN_SYSTEM_DIR,
              "identity",
              List.of(
                  Parameters.CLUSTER_NAME,
                  Parameters.CN_SYSTEM_DIR,
                  Parameters.CN_INTERNAL_ADDRESS,
                  Parameters.CN_INTERNAL_PORT,
                  Parameters.CN_CONSENSUS_PORT,
                  Parameters.CN_METRICS_PORT,
                  Parameters.CN_TARGETS)),
          "datanode",
          new NodePlacement(
              Parameters.DN_SYSTEM_DIR,
              "system.properties",
              List.of(
                  Parameters.CLUSTER_NAME,
                  Parameters.DN_SYSTEM_DIR,
                  Parameters.DN_DATA_DIR,
                  Parameters.DN_SYNC_DIR,
                  Parameters.DN_RPC_ADDRESS,
                  Parameters.DN_RPC_PORT,
                  Parameters.DN_INTERNAL_ADDRESS,
                  Parameters.DN_INTERNAL_PORT,
                  Parameters.DN_CONSENSUS_PORT,
                  Parameters.DN_METRICS_PORT,
                  Parameters.DN_TARGETS)));

  /** Returns the values that the node in a directory saved; empty if there is no node. */
  Optional<Map<Parameter<?>, String>> saved(Path directory) throws IOException {
    return hasNode(directory)
        ? Optional.of(PropertiesFile.read(directory.resolve(SAVED_FILE)))
        : Optional.empty();
  }

  /** Saves the values that a new node takes from the system file. Leaves an existing node alone. */
  void save(Path directory, Map<Parameter<?>, String> fromSystemFile) throws IOException {
    if (hasNode(directory)) {
      return;
    }
    Map<Parameter<?>, String> values = new HashMap<>(fromSystemFile);
    values.keySet().retainAll(parameters);
    Path file = directory.resolve(SAVED_FILE);
    // A first start that failed may have left other values.
    if (!values.isEmpty() || Files.exists(file)) {
      PropertiesFile.write(
          file, values, "Values that this node took from IoTDB's configuration at its first start");
    }
  }

  /** Returns whether a node of Sluice has started in the system directory. */
  boolean hasNode(Path directory) throws IOException {
    Path file = directory.resolve(identityFile);
    return Files.exists(file) && !IotdbDirectories.isIdentityFile(file);
  }
}
