package io.sluice.datanode.collector;

import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.config.NodePatterns;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.statement.schema.LegalPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * Finds the variables that the settings of a collector select, one level of the address space at a
 * time.
 */
public final class VariableSearch {
  public static final int VARIABLES_MAX = 50_000;
  public static final String NO_MATCH = "no variable matches this pattern. For a folder, add /**";

  private static final int NODES_MAX = 200_000;
  private static final int NODES_PER_STEP = 500;
  private static final int PATH_CHARS_MAX = 512;
  private static final String UNIT_PROPERTY = "EngineeringUnits";

  private final AddressSpace space;
  private final CollectorSettings settings;
  private final int variablesMax;
  private final Deque<Node> open = new ArrayDeque<>();
  private final Set<Visit> visited = new HashSet<>();
  private final Set<String> series = new HashSet<>();
  private final Result result =
      new Result(new LinkedHashMap<>(), new TreeMap<>(), new ArrayList<>());

  /** A variable that can be stored. The unit is empty if it has none. */
  public record Found(Variable variable, TSDataType type, String unit) {}

  /**
   * The variables and the causes of rejections by browse path, and the patterns that match nothing.
   */
  public record Result(
      Map<String, Found> found, SortedMap<String, String> rejected, List<String> unmatched) {}

  /** The address space is a graph, so a node can have many paths. The shortest one counts. */
  private record Visit(String nodeId, NodePatterns rest) {}

  private record Node(Variable place, boolean isVariable, NodePatterns rest) {}

  private record Candidate(Variable variable, Optional<String> unitId, boolean hasMembers) {}

  private VariableSearch(AddressSpace space, CollectorSettings settings, int variablesMax) {
    this.space = space;
    this.settings = settings;
    this.variablesMax = variablesMax;
  }

  public static Result run(AddressSpace space, CollectorSettings settings, int variablesMax)
      throws ServerException {
    var search = new VariableSearch(space, settings, variablesMax);
    search.enqueue(NodePatterns.ROOT, settings.path(), settings.nodes(), search.topLevel());
    while (!search.open.isEmpty() && !search.exceedsLimits()) {
      search.step();
    }
    search.reportShortfall();
    return search.result;
  }

  /** The server's own diagnostics are selected only by name. */
  private List<AddressSpace.Child> topLevel() throws ServerException {
    return space.children(List.of(AddressSpace.OBJECTS_ID)).get(0).stream()
        .filter(
            child ->
                !AddressSpace.STANDARD_IDS.contains(child.nodeId())
                    || settings.nodes().included().stream()
                        .anyMatch(levels -> levels.get(0).equals(child.name())))
        .toList();
  }

  private boolean exceedsLimits() {
    return visited.size() > NODES_MAX || series.size() > variablesMax;
  }

  private void step() throws ServerException {
    List<Node> nodes =
        Stream.generate(open::remove).limit(Math.min(open.size(), NODES_PER_STEP)).toList();
    Iterator<List<AddressSpace.Child>> children =
        space.children(nodes.stream().map(node -> node.place.nodeId()).toList()).iterator();
    List<Candidate> candidates = new ArrayList<>();
    for (Node node : nodes) {
      List<AddressSpace.Child> all = children.next();
      List<AddressSpace.Child> members =
          all.stream().filter(child -> !node.isVariable || !child.isProperty()).toList();
      enqueue(node.place.path(), node.place.series(), node.rest, members);
      if (node.isVariable && node.rest.selects()) {
        candidates.add(
            new Candidate(
                node.place,
                all.stream()
                    .filter(child -> child.name().equals(UNIT_PROPERTY))
                    .map(AddressSpace.Child::nodeId)
                    .findFirst(),
                !members.isEmpty() && node.rest.continues()));
      }
    }
    Iterator<AddressSpace.Shape> shapes =
        space.shapes(candidates.stream().map(one -> one.variable.nodeId()).toList()).iterator();
    Iterator<String> units =
        space.units(candidates.stream().flatMap(one -> one.unitId.stream()).toList()).iterator();
    candidates.forEach(
        one -> judge(one, shapes.next(), one.unitId.isPresent() ? units.next() : ""));
  }

  /** Sorts the children, so that the result does not depend on the server's order. */
  private void enqueue(
      String parent, String device, NodePatterns patterns, List<AddressSpace.Child> children) {
    for (AddressSpace.Child child :
        children.stream()
            .sorted(
                Comparator.comparing(AddressSpace.Child::name)
                    .thenComparing(AddressSpace.Child::nodeId))
            .toList()) {
      String level = NodePatterns.escape(child.name());
      NodePatterns rest = patterns.below(level);
      if ((rest.continues() || (child.isVariable() && rest.selects()))
          && visited.add(new Visit(child.nodeId(), rest))) {
        var place =
            new Variable(
                parent + "/" + level, child.nodeId(), device, LinePaths.node(child.name()));
        if (Math.max(place.series().length(), place.path().length()) > PATH_CHARS_MAX) {
          result.rejected.put(
              LogText.sanitize(place.path(), PATH_CHARS_MAX),
              "its path is longer than " + PATH_CHARS_MAX + " characters");
        } else {
          open.add(new Node(place, child.isVariable(), rest));
        }
      }
    }
  }

  private void judge(Candidate candidate, AddressSpace.Shape shape, String unit) {
    Variable variable = candidate.variable;
    if (shape.defect() != null) {
      // The members of a structure or an array hold its values.
      if (!candidate.hasMembers) {
        result.rejected.put(variable.path(), shape.defect().cause());
      }
    } else if (!isLegal(variable)) {
      result.rejected.put(variable.path(), "its name is reserved, or not valid in a path");
    } else if (!series.add(variable.series())) {
      result.rejected.put(
          variable.path() + " (" + variable.nodeId() + ")", "another variable has the same name");
    } else if (series.size() <= variablesMax) {
      result.found.put(variable.path(), new Found(variable, shape.type(), unit));
    }
  }

  private static boolean isLegal(Variable variable) {
    String name = variable.measurement();
    try {
      return !LegalPath.of(variable.series()).isEmpty()
          && !name.contains(Quality.SUFFIX)
          && !name.equals(Quality.ONLINE)
          && !name.equals(Quality.SEQUENCE);
    } catch (StatusException e) {
      return false;
    }
  }

  private void reportShortfall() {
    if (exceedsLimits()) {
      result.rejected.put(
          NodePatterns.ROOT,
          "the search has ended at its limit of %d variables or %d nodes. Select fewer nodes"
              .formatted(variablesMax, NODES_MAX));
      return;
    }
    NavigableSet<String> paths = new TreeSet<>(result.found.keySet());
    paths.addAll(result.rejected.keySet());
    for (List<String> levels : settings.nodes().included()) {
      String text = NodePatterns.text(levels);
      String prefix = text.contains("*") ? text.substring(0, text.indexOf('*')) : text;
      var pattern = new NodePatterns(Set.of(levels), Set.of());
      if (paths.subSet(prefix, prefix + Character.MAX_VALUE).stream().noneMatch(pattern::selects)) {
        result.unmatched.add(text);
      }
    }
  }
}
