package io.sluice.datanode.collector.config;

import io.sluice.common.config.SettingsException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.datanode.ingest.SectionFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Reads opcua.conf, and the part of it that a cloud can replace. */
public final class CollectorsParser extends SectionFile {
  private static final int COLLECTORS_MAX = 100;
  private static final Map<String, ManagedKind> PARTS =
      Map.of(
          SectionBuilder.NODES,
          ManagedKind.OPCUA_NODES,
          SectionBuilder.SAMPLING,
          ManagedKind.OPCUA_SAMPLING,
          SectionBuilder.DEADBAND,
          ManagedKind.OPCUA_SAMPLING);

  /** Null for the file itself. */
  private final ManagedKind part;

  private final List<CollectorSettings> collectors = new ArrayList<>();
  private final Map<String, UnaryOperator<CollectorSettings>> changes = new LinkedHashMap<>();
  private SectionBuilder section;

  private CollectorsParser(ManagedKind part) {
    super("collector name", "press1");
    this.part = part;
  }

  public static List<CollectorSettings> parse(String text) throws SettingsException {
    var parser = new CollectorsParser(null);
    parser.read(text);
    return List.copyOf(parser.collectors);
  }

  /** Returns what a receiver's setting changes, by the name of the collector. */
  public static Map<String, UnaryOperator<CollectorSettings>> parseChanges(
      ManagedKind kind, String text) throws SettingsException {
    var parser = new CollectorsParser(kind);
    parser.read(text);
    return parser.changes;
  }

  @Override
  protected void begin(String title, int line) {
    if (collectors.size() == COLLECTORS_MAX) {
      throw new IllegalArgumentException("there are more than " + COLLECTORS_MAX + " collectors");
    }
    if (collectors.stream().anyMatch(earlier -> earlier.name().equals(title))) {
      throw new IllegalArgumentException("[" + title + "] occurs twice");
    }
    section = new SectionBuilder(title);
  }

  @Override
  protected void set(String name, String value) {
    if (part != null && PARTS.get(SectionBuilder.keyOf(name)) != part) {
      throw new IllegalArgumentException(
          name
              + ": the cloud can set only nodes in opcua_nodes, and sampling and deadband in opcua_sampling. The other settings belong in the edge's opcua.conf");
    }
    section.set(name, value);
  }

  @Override
  protected void end() {
    if (part == null) {
      section.requireComplete();
    }
    CollectorSettings added = section.build();
    if (part != ManagedKind.OPCUA_SAMPLING && added.nodes().selectsNothing()) {
      throw new IllegalArgumentException("[" + added.name() + "] selects no nodes");
    }
    for (CollectorSettings earlier : collectors) {
      if (!added.path().isEmpty()
          && !earlier.path().isEmpty()
          && added.series().overlaps(earlier.series())) {
        throw new IllegalArgumentException(
            "the paths of [%s] and [%s] overlap. Give each collector its own"
                .formatted(earlier.name(), added.name()));
      }
    }
    collectors.add(added);
    changes.put(added.name(), section::applyTo);
  }
}
