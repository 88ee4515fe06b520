package io.sluice.maintenance.restore;

import io.sluice.common.config.NodeTlsParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SoleConfigNode;
import io.sluice.common.file.DurableFiles;
import io.sluice.confignode.core.backup.SingleMachine;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.raft.StoredMetadata;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.ClusterState;
import io.sluice.maintenance.store.NodeBackup;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Turns the backup of a cluster into one node that has a single replica of everything. */
final class StandaloneCopy {
  private static final String LOOPBACK = "127.0.0.1";

  private StandaloneCopy() {}

  /** Returns the home of a DataNode together with a ConfigNode, preferably its own. */
  static NodeBackup select(BackupIndex index, OptionalInt id) throws IOException {
    NodeBackup data =
        index.nodes().stream()
            .filter(node -> node.hasDataNode() && (id.isEmpty() || node.hasNode(id.getAsInt())))
            .min(Comparator.comparing(node -> !node.hasConfigNode()))
            .orElseThrow(
                () ->
                    new IOException(
                        "The backup has no such DataNode. Omit --node, or --standalone."));
    if (data.hasConfigNode()) {
      return data;
    }
    NodeBackup other =
        index.nodes().stream().filter(NodeBackup::hasConfigNode).findFirst().orElseThrow();
    NodeBackup both = data.and(other.limitedTo(other.configNodeId()));
    data.files()
        .forEach(
            (name, file) -> {
              if (!name.equals(NodeBackup.CONF + "/iotdb-confignode.properties")) {
                both.files().put(name, file);
              }
            });
    both.directories().putAll(data.directories());
    return both;
  }

  /** Changes the restored files, so that the node neither needs nor contacts any other. */
  static void convert(
      Restore.Request request,
      NodeBackup node,
      ClusterState cluster,
      Destination destination,
      PrintStream out)
      throws IOException {
    ClusterImage image = cluster.metadata();
    new StoredMetadata(destination.metadataLog(image))
        .restartWith(SingleMachine.of(image, node.configNodeId(), node.dataNodeId()));
    for (Region log : cluster.logs()) {
      if (!log.replicas().equals(List.of(node.dataNodeId()))) {
        destination.requestReset(log.uuid());
      }
    }
    new SoleConfigNode(destination.directory(Parameters.CN_SYSTEM_DIR)).mark();
    Settings settings = NodeHome.settings(request.home(), request.conf(), request.environment());
    String self = LOOPBACK + ":" + settings.get(Parameters.CN_INTERNAL_PORT);
    Map<Parameter<?>, String> values = new LinkedHashMap<>();
    values.put(Parameters.CN_INTERNAL_ADDRESS, LOOPBACK);
    values.put(Parameters.CN_TARGETS, self);
    values.put(Parameters.DN_INTERNAL_ADDRESS, LOOPBACK);
    values.put(Parameters.DN_TARGETS, self);
    values.put(Parameters.DN_RPC_ADDRESS, LOOPBACK);
    values.put(Parameters.DN_ADVERTISED_RPC_ADDRESS, "");
    values.put(Parameters.DATA_REPLICATION_FACTOR, "1");
    values.put(NodeTlsParameters.ENABLE_INTERNAL_SSL, "false");
    for (Map.Entry<Parameter<?>, String> value : values.entrySet()) {
      set(request, value.getKey(), value.getValue(), out);
    }
    destination.changeStoredSettings(stored -> stored.keySet().removeAll(values.keySet()));
    out.println(
        "The node has the data of the whole cluster, and listens on "
            + LOOPBACK
            + ". Start it with: sluice start standalone");
  }

  private static void set(
      Restore.Request request, Parameter<?> parameter, String value, PrintStream out)
      throws IOException {
    String variable = "SLUICE_" + parameter.key();
    if (!request.environment().getOrDefault(variable, value).equals(value)) {
      out.println("WARNING: " + variable + " is set. Make sure that it refers to this node only.");
    }
    Pattern line = Pattern.compile("(?m)^[ \\t]*" + parameter.key() + "[ \\t]*[=:].*$");
    for (String role : List.of("common", "confignode", "datanode")) {
      Path file = request.conf().resolve("iotdb-" + role + ".properties");
      if (Files.exists(file)) {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        String changed = line.matcher(text).replaceAll(parameter.key() + "=" + value);
        DurableFiles.replacePrivately(file, changed.getBytes(StandardCharsets.ISO_8859_1));
      }
    }
  }
}
