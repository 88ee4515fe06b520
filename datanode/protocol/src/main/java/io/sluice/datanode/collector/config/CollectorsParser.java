package io.sluice.datanode.collector.config;

import io.sluice.common.config.SettingsException;
import io.sluice.datanode.ingest.SectionFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads opcua.conf, and the part of it that a cloud can replace. */
public final class CollectorsParser extends SectionFile {
  private static final int COLLECTORS_MAX = 100;

  private final boolean nodesOnly;
  private final List<CollectorSettings> collectors = new ArrayList<>();
  private SectionBuilder section;

  private CollectorsParser(boolean nodesOnly) {
    super("collector name", "press1");
    this.nodesOnly = nodesOnly;
  }

  public static List<CollectorSettings> parse(String text) throws SettingsException {
    var parser = new CollectorsParser(/* nodesOnly= */ false);
    parser.read(text);
    return List.copyOf(parser.collectors);
  }

  /** Returns the patterns of a receiver's setting by the name of their collector. */
  public static Map<String, NodeSelection> parseNodes(String text) throws SettingsException {
    var parser = new CollectorsParser(/* nodesOnly= */ true);
    parser.read(text);
    Map<String, NodeSelection> nodes = new LinkedHashMap<>();
    parser.collectors.forEach(one -> nodes.put(one.name(), one.nodes()));
    return nodes;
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
    if (nodesOnly && !SectionBuilder.keyOf(name).equals(SectionBuilder.NODES)) {
      throw new IllegalArgumentException(
          name
              + ": the cloud can set only nodes. The other settings belong in the edge's opcua.conf");
    }
    section.set(name, value);
  }

  @Override
  protected void end() {
    if (!nodesOnly) {
      section.requireComplete();
    }
    CollectorSettings added = section.build();
    if (added.nodes().selectsNothing()) {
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
  }
}
