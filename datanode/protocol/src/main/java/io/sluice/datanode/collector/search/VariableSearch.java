package io.sluice.datanode.collector.search;

import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.config.NodePatterns;
import io.sluice.datanode.collector.config.NodeSelection;
import io.sluice.datanode.collector.config.VariableSetting;
import io.sluice.datanode.collector.core.Identities;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.statement.schema.LegalPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Walks an address space one level at a time, so that a node is first reached by its shortest path.
 * A folder that the server cannot list affects only what lies below it.
 */
public final class VariableSearch {
  public static final int VARIABLES_MAX = 50_000;

  private static final int NODES_MAX = 200_000;
  private static final int NODES_PER_STEP = 500;
  private static final int PATH_CHARS_MAX = 512;
  private static final String NO_MATCH = "no variable matches this pattern. For a folder, add /**";
  private static final String NO_NODE =
      "the server has no node with this ID. Check its namespace, its letter case and its quotes";
  private static final String UNIT_PROPERTY = "EngineeringUnits";

  private final AddressSpace space;
  private final CollectorSettings settings;
  private final int variablesMax;
  private final List<VariableSetting.Rule> rules;
  private final SearchResult result;
  private final Claims claims;

  /** The collected paths and their folders. They are followed even if there are shorter ones. */
  private final Set<String> followed = new HashSet<>();

  private final Deque<Place> open = new ArrayDeque<>();
  private final Set<Visit> visited = new HashSet<>();
  private final Set<String> series = new HashSet<>();
  private final BitSet usedRules = new BitSet();

  /** The IDs of the nodes whose first path is excluded. */
  private final Set<String> excluded = new HashSet<>();

  private final Set<String> secondPaths = new TreeSet<>();
  private final Identities earlier;

  /** Whether the content of an excluded folder is unknown, so that earlier knowledge counts. */
  private boolean blind;

  private record Visit(String nodeId, NodePatterns inclusions) {}

  /** A selected variable and its children. */
  private record Candidate(Place place, AddressSpace.Listing children) {
    Optional<String> unitId() {
      return children.nodes().stream()
          .filter(child -> child.name().equals(UNIT_PROPERTY))
          .map(AddressSpace.Child::nodeId)
          .findFirst();
    }

    /** The members of an array count only if their names can be those of its elements. */
    boolean hasMembers(AddressSpace.Shape shape) {
      return place.nodes().rest().continues()
          && children.nodes().stream()
              .anyMatch(
                  child ->
                      !child.isProperty()
                          && (shape.defect() != null
                              || child.name().chars().anyMatch(Character::isDigit)));
    }
  }

  private VariableSearch(
      AddressSpace space,
      CollectorSettings settings,
      Optional<Subscription> previous,
      int variablesMax) {
    this.space = space;
    this.settings = settings;
    this.variablesMax = variablesMax;
    rules =
        Stream.of(settings.samplingMs(), settings.deadband())
            .flatMap(setting -> setting.exceptions().stream())
            .toList();
    earlier = previous.map(one -> one.memory().identities()).orElse(Identities.NONE);
    result = new SearchResult(settings.nodes().paths());
    claims = new Claims(result, previous, space.namespaces());
    for (String path : claims.collected()) {
      for (int end = path.length(); end > 0 && followed.add(path.substring(0, end)); ) {
        end = path.lastIndexOf('/', end - 1);
      }
    }
  }

  /** Finds the selected variables. Those of a previous subscription keep their series. */
  public static SearchResult run(
      AddressSpace space,
      CollectorSettings settings,
      Optional<Subscription> previous,
      int variablesMax)
      throws ServerException {
    return new VariableSearch(space, settings, previous, variablesMax).run();
  }

  private SearchResult run() throws ServerException {
    var ids =
        new NodeBindings(
            space,
            Stream.concat(
                    Stream.of(settings.nodes()), rules.stream().map(VariableSetting.Rule::nodes))
                .toList(),
            earlier.bindings());
    result.rejected().putAll(ids.reassigned());
    Scope nodes = ids.scopeOf(settings.nodes());
    List<Scope> scopes = rules.stream().map(rule -> ids.scopeOf(rule.nodes())).toList();
    if (!nodes.rest().included().isEmpty()) {
      open.add(Place.top(settings.path(), Place.Origin.PATH, nodes.including(Set.of()), scopes));
      walk();
    }
    for (NodeSelection.Root root : settings.nodes().roots()) {
      Place.Origin origin = root.named() ? Place.Origin.ID_WITH_NAME : Place.Origin.ID;
      enqueue(root, ids, Place.top(settings.path(), origin, nodes, scopes));
    }
    walk();
    claims.settle(variablesMax);
    result.identities = new Identities(claims.rivals(), secondPaths, ids.bindings());
    reportShortfall();
    return result;
  }

  private void walk() throws ServerException {
    while (!open.isEmpty() && !exceedsLimits()) {
      step();
    }
  }

  private boolean exceedsLimits() {
    return visited.size() > NODES_MAX || series.size() > variablesMax;
  }

  private int excludedMax() {
    return Math.min(NODES_MAX, 8 * variablesMax);
  }

  private void step() throws ServerException {
    List<Place> places =
        Stream.generate(open::remove)
            .limit(Math.min(open.size(), NODES_PER_STEP))
            .filter(place -> !place.isExcluded() || excluded.size() < excludedMax())
            .toList();
    List<AddressSpace.Listing> listings =
        space.children(places.stream().map(place -> place.variable().nodeId()).toList());
    List<Candidate> candidates = new ArrayList<>();
    for (int i = places.size() - 1; i >= listings.size(); i--) {
      open.addFirst(places.get(i));
    }
    for (int i = 0; i < listings.size(); i++) {
      Place place = places.get(i);
      AddressSpace.Listing children = listings.get(i);
      blind |= children.failure() != null && place.isExcluded();
      if (place.isSelected()) {
        candidates.add(new Candidate(place, children));
      } else if (children.failure() != null && place.nodes().rest().continues()) {
        unreadable(place, children.failure());
      }
      // Sorted, so that the result does not depend on the server's order.
      children.nodes().stream()
          .filter(child -> isMember(child, place))
          .sorted(
              Comparator.comparing(AddressSpace.Child::name)
                  .thenComparing(AddressSpace.Child::namespace)
                  .thenComparing(AddressSpace.Child::nodeId))
          .forEach(child -> enqueue(place.below(child), /* once= */ true));
    }
    Iterator<AddressSpace.Shape> shapes =
        space
            .shapes(candidates.stream().map(one -> one.place.variable().nodeId()).toList())
            .iterator();
    Iterator<String> units =
        space.units(candidates.stream().flatMap(one -> one.unitId().stream()).toList()).iterator();
    candidates.forEach(
        one -> judge(one, shapes.next(), one.unitId().isPresent() ? units.next() : ""));
  }

  /** The server's own diagnostics are selected only by name. */
  private static boolean isMember(AddressSpace.Child child, Place parent) {
    return !(parent.isVariable() && child.isProperty())
        && (!AddressSpace.STANDARD_IDS.contains(child.nodeId())
            || parent.inclusions().included().stream()
                .anyMatch(levels -> levels.indexOf(child.name()) == 0));
  }

  private void enqueue(NodeSelection.Root root, NodeBindings ids, Place top) {
    AddressSpace.Listing node = ids.nodeOf(root);
    List<String> names = ids.namesOf(root);
    Place place = top;
    for (int i = 0; i < names.size(); i++) {
      boolean real = i == names.size() - 1 && !node.nodes().isEmpty();
      AddressSpace.Child own = real ? node.nodes().get(0) : null;
      place =
          place.below(
              new AddressSpace.Child(
                  real ? own.nodeId() : "", names.get(i), "", real && own.isVariable(), false));
    }
    if (!names.isEmpty()) {
      result.chosen.add(place.path());
      if (!earlier.bindings().containsKey(root.entry())) {
        result.newlyChosen.add(place.path());
      }
    }
    if (root.named()) {
      claims.reserve(place);
    }
    if (node.failure() != null && !names.isEmpty()) {
      unreadable(place, node.failure());
    } else if (!node.nodes().isEmpty()) {
      enqueue(place, /* once= */ !root.named());
    } else if (!ids.reassigned().containsKey(root.entry())) {
      result.unmatched().put(root.nodeId(), NO_NODE);
    }
  }

  private void enqueue(Place place, boolean once) {
    Variable variable = place.variable();
    NodePatterns inclusions = place.inclusions();
    if (place.nodes().excludedIds().contains(variable.nodeId())) {
      result.dropped.add(place.path());
    }
    if (!(place.isVariable() && inclusions.selects()) && !inclusions.continues()) {
      return;
    }
    boolean regardless = !once || followed.contains(place.path());
    if (place.isVariable() && inclusions.selects() && !place.isSelected() && regardless) {
      claims.exclude(place);
    }
    if (place.isExcluded()) {
      exclude(place);
    } else if (!regardless && isSecondPath(place)) {
      secondPaths.add(place.path());
      result.dropped.add(place.path());
    } else if (visited.add(new Visit(variable.nodeId(), inclusions)) || regardless) {
      if (isTooLong(place)) {
        result
            .rejected()
            .put(
                LogText.sanitize(place.path(), PATH_CHARS_MAX),
                "its path is longer than " + PATH_CHARS_MAX + " characters");
      } else {
        open.add(place);
      }
    }
  }

  /** Excluded folders are browsed too, so that no second path can select their variables. */
  private void exclude(Place place) {
    String id = place.variable().nodeId();
    blind |= excluded.size() >= excludedMax();
    boolean first = !visited.contains(new Visit(id, place.inclusions()));
    if (first
        && excluded.size() < excludedMax()
        && excluded.add(id)
        && !place.isVariable()
        && !isTooLong(place)) {
      open.add(place);
    }
  }

  private boolean isSecondPath(Place place) {
    return excluded.contains(place.variable().nodeId())
        || (blind && earlier.secondPaths().contains(place.path()));
  }

  private static boolean isTooLong(Place place) {
    return Math.max(place.variable().series().length(), place.path().length()) > PATH_CHARS_MAX;
  }

  private void unreadable(Place place, String failure) {
    result.unreadable.add(place.path());
    result.rejected().put(place.path(), "the server cannot list it (" + failure + ")");
  }

  private void judge(Candidate candidate, AddressSpace.Shape shape, String unit) {
    Place place = candidate.place;
    Variable variable = place.variable();
    result.seen.add(variable);
    if (shape.defect() != null || shape.isArray()) {
      if (candidate.children.failure() != null) {
        unreadable(place, candidate.children.failure());
        return;
      }
      // The members of a structure or an array hold its values.
      if (candidate.hasMembers(shape)) {
        return;
      }
    }
    if (shape.defect() != null) {
      claims.reject(place, shape.defect().cause());
    } else if (!isLegal(variable)) {
      claims.reject(place, "its name is reserved, or not valid in a path");
    } else {
      series.add(variable.series());
      double deadband =
          valueAt(place, settings.deadband(), settings.samplingMs().exceptions().size());
      claims.accept(
          place,
          new Found(
              variable,
              shape,
              unit,
              place.qualifier(),
              Math.round(valueAt(place, settings.samplingMs(), 0)) * Ticks.MS,
              // Some servers accept a deadband for an array, and then report no changes.
              shape.isNumber() && !shape.isArray() ? deadband : 0));
    }
  }

  private double valueAt(Place place, VariableSetting setting, int firstRule) {
    double value = setting.usual();
    for (int i = firstRule; i < firstRule + setting.exceptions().size(); i++) {
      if (place.rules().get(i).rest().selects()) {
        usedRules.set(i);
        value = rules.get(i).value();
      }
    }
    return value;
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
      result.truncated = true;
      result
          .rejected()
          .put(
              NodePatterns.ROOT,
              "the search has ended at its limit of %d variables or %d nodes. Select fewer nodes"
                  .formatted(variablesMax, NODES_MAX));
      return;
    }
    NavigableSet<String> paths = new TreeSet<>(result.found().keySet());
    paths.addAll(result.rejected().keySet());
    paths.addAll(result.dropped);
    for (List<String> levels : settings.nodes().paths().included()) {
      String text = NodePatterns.text(levels);
      String prefix = text.contains("*") ? text.substring(0, text.indexOf('*')) : text;
      var pattern = new NodePatterns(Set.of(levels), Set.of());
      if (!result.isUnreadable(prefix)
          && paths.subSet(prefix, prefix + Character.MAX_VALUE).stream()
              .noneMatch(path -> pattern.selects(path) || result.unreadable.contains(path))) {
        result.unmatched().put(text, NO_MATCH);
      }
    }
    for (int i = usedRules.nextClearBit(0); i < rules.size(); i = usedRules.nextClearBit(i + 1)) {
      result
          .unusedRules()
          .add(
              "the %s for %s applies to no variable"
                  .formatted(
                      i < settings.samplingMs().exceptions().size() ? "sampling" : "deadband",
                      rules.get(i).text()));
    }
  }
}
