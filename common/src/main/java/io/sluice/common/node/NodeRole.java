package io.sluice.common.node;

import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.net.PortCheck;
import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A part that a process can play; found by {@link java.util.ServiceLoader}, so that one main starts
 * them all.
 */
public interface NodeRole {
  /** Returns the names of the roles that a kind of process plays, or none for an unknown kind. */
  static List<String> ofProcess(String kind) {
    return switch (kind) {
      case "confignode", "datanode" -> List.of(kind);
      case "standalone" -> List.of("confignode", "datanode");
      default -> List.of();
    };
  }

  /** Finds a role on the class path. */
  static NodeRole named(String name) throws NodeStartException {
    return ServiceLoader.load(NodeRole.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(role -> role.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new NodeStartException("no " + name + " on the class path"));
  }

  /** As on the command line: {@code confignode} or {@code datanode}. */
  String name();

  /**
   * Rejects settings with which the role could not start. Called before any role of the process has
   * written anything, so that the operator can still correct values such as the cluster's name.
   */
  default void check(Settings settings) throws NodeStartException {}

  /**
   * Rejects the settings and configuration files that {@link #start} would reject. It changes
   * nothing, and the node may be running.
   */
  void dryRun(Settings settings, PortCheck.Rule ports) throws IOException, SettingsException;

  /**
   * Returns the sensors and edges of an earlier release that the defaults of this one could lock
   * out. Each text names who is affected and the step that prevents it. Changes nothing, and the
   * node may be running.
   */
  List<String> lockouts(Settings settings) throws IOException;

  /**
   * Returns the stored definitions of an earlier release that the operator should review. Each text
   * has the name, the reason and the step. They do not hold an upgrade back.
   */
  default List<String> reviews(Settings settings) throws IOException {
    return List.of();
  }

  /**
   * Starts it and returns when it serves.
   *
   * @param certificates those of the process, which outlast the role
   * @param fault for what is noticed while it serves
   * @return closes it again, with everything acknowledged on disk
   * @throws NodeStartException when it cannot run, with a line for the operator
   */
  AutoCloseable start(
      Settings settings,
      ClusterCertificates certificates,
      Reconfiguration reconfiguration,
      NodeFault fault)
      throws NodeStartException;
}
