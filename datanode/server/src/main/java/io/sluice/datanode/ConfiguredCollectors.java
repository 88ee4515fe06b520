package io.sluice.datanode;

import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.CollectorInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.datanode.collector.CollectorService;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.config.CollectorsParser;
import io.sluice.datanode.ingest.IngestThreads;
import io.sluice.datanode.session.Sessions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the collectors of opcua.conf, with the variables and the sampling that a receiver has
 * chosen. Thread-safe.
 */
final class ConfiguredCollectors implements Reconfiguration.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(ConfiguredCollectors.class);
  static final ReloadedFile.Kind<List<CollectorSettings>> FILE =
      new ReloadedFile.Kind<>(
          "opcua", CollectorsParser::parse, ProblemCode.COLLECTOR_FILE, /* essential= */ false);
  private static final long REFRESH_MS = 1_000;

  private final NodeEnvironment node;
  private final ClusterServices cluster;
  private final NodeProblems problems;
  private final ReloadedFile<List<CollectorSettings>> file;

  /** Null until the node serves sessions. */
  private CollectorService service;

  private List<CatalogIndex.Received> received = List.of();
  private boolean outdated = true;

  ConfiguredCollectors(NodeEnvironment node, ClusterServices cluster, NodeProblems problems)
      throws IOException {
    this.node = node;
    this.cluster = cluster;
    this.problems = problems;
    this.file = new ReloadedFile<>(FILE, node.settings, problems);
  }

  /** Returns the collectors that a receiver's setting names. */
  static Set<String> namesIn(ManagedKind kind, String setting) throws StatusException {
    try {
      return CollectorsParser.parseChanges(kind, setting).keySet();
    } catch (SettingsException e) {
      throw new StatusException(StatusCode.ILLEGAL_PARAMETER, e.getMessage(), e);
    }
  }

  synchronized void start(Sessions sessions, IngestThreads threads, Resources resources) {
    service =
        resources.add(
            new CollectorService(
                new CollectorService.Ports(
                    node.settings,
                    new OpcUaLibrary(),
                    sessions,
                    threads,
                    node.clock,
                    WallClock.SYSTEM)));
    refresh();
    resources.addLane("collectors").repeat(REFRESH_MS, REFRESH_MS, this::refresh);
  }

  /** Also works during the start, when a receiver's settings may already arrive. */
  synchronized List<CollectorInfo> list() {
    return service == null
        ? CollectorService.unstarted(file.get(), cluster.nodeId(), node.clock)
        : service.list(cluster.nodeId());
  }

  @Override
  public synchronized void reload(Settings fresh, boolean dryRun)
      throws Reconfiguration.SettingsRefusedException {
    file.reload(fresh, dryRun);
    if (dryRun) {
      for (CollectorSettings collector : file.checked()) {
        requireFiles(collector);
      }
    } else if (service != null) {
      outdated = true;
      refresh();
    }
  }

  private void requireFiles(CollectorSettings collector)
      throws Reconfiguration.SettingsRefusedException {
    try {
      OpcUaLibrary.jars();
      collector.server().readPassword(node.settings);
    } catch (IOException e) {
      throw new Reconfiguration.SettingsRefusedException(
          FILE.file(node.settings) + ": [" + collector.name() + "]: " + e.getMessage());
    }
  }

  private synchronized void refresh() {
    List<CatalogIndex.Received> latest =
        ManagedKind.SETTINGS.stream()
            .filter(ManagedKind::isOfCollectors)
            .flatMap(kind -> cluster.catalog.index().received(kind).stream())
            .toList();
    outdated |= !latest.equals(received);
    received = latest;
    try {
      if (outdated) {
        service.configure(effective());
      }
      outdated = false;
    } catch (StatusException | SettingsException e) {
      LOG.error("Cannot configure the collectors: {}", e.getMessage());
    }
    service.report(problems);
  }

  /**
   * The file can move a collector out of the managed selection after the receiver's setting was
   * accepted.
   */
  private List<CollectorSettings> effective() throws SettingsException {
    List<CollectorSettings> collectors = new ArrayList<>(file.get());
    for (CatalogIndex.Received one : received) {
      Directive.Setting setting = one.accepted().setting();
      Map<String, UnaryOperator<CollectorSettings>> changes =
          CollectorsParser.parseChanges(setting.needs().orElseThrow(), setting.value());
      collectors.replaceAll(
          own ->
              changes.containsKey(own.name()) && one.selection().includes(own.series())
                  ? changes.get(own.name()).apply(own)
                  : own);
    }
    return collectors;
  }
}
