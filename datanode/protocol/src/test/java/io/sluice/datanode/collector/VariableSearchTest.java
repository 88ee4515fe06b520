package io.sluice.datanode.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.collector.config.NodeIds;
import io.sluice.datanode.collector.core.Lateness;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.search.Found;
import io.sluice.datanode.collector.search.SearchResult;
import io.sluice.datanode.collector.search.VariableSearch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariableSearchTest {
  private final Graph graph = new Graph();
  private Optional<Subscription> previous = Optional.empty();

  /**
   * A node is written as {@code NAMESPACE:NAME#SUFFIX}, where only the name is required. Only the
   * names of objects begin with a capital.
   */
  private static final class Graph implements AddressSpace {
    private final Map<String, List<String>> children = new HashMap<>();
    private final Map<String, String> renamed = new HashMap<>();
    private final Set<String> unreadable = new HashSet<>();
    private List<String> namespaces = List.of("ua", "a", "b");

    void add(String parent, String... nodes) {
      Collections.addAll(children.computeIfAbsent(parent, first -> new ArrayList<>()), nodes);
    }

    private Child child(String node) {
      String namespace = node.contains(":") ? node.substring(0, node.indexOf(':')) : "a";
      String id = node.substring(node.indexOf(':') + 1);
      String name = renamed.getOrDefault(node, id.replaceAll("#.*", ""));
      boolean property = name.equals("EngineeringUnits");
      return new Child(
          "ns=" + namespaces.indexOf(namespace) + ";s=" + id,
          name,
          namespace,
          property || !Character.isUpperCase(name.charAt(0)),
          property);
    }

    private Optional<String> nodeOf(String id) {
      return id.equals(OBJECTS_ID)
          ? Optional.of("Objects")
          : children.values().stream()
              .flatMap(List::stream)
              .filter(node -> child(node).nodeId().equals(id))
              .findAny();
    }

    @Override
    public List<String> namespaces() {
      return namespaces;
    }

    @Override
    public List<Listing> children(List<String> nodeIds) {
      return nodeIds.stream()
          .limit(2)
          .map(id -> nodeOf(id).orElseThrow())
          .map(
              node ->
                  unreadable.contains(node)
                      ? Listing.failed("Bad_NoCommunication")
                      : Listing.of(
                          children.getOrDefault(node, List.of()).stream()
                              .map(this::child)
                              .toList()))
          .toList();
    }

    @Override
    public List<Listing> describe(List<String> nodeIds) {
      return nodeIds.stream()
          .map(id -> Listing.of(nodeOf(id).map(this::child).stream().toList()))
          .toList();
    }

    @Override
    public List<Shape> shapes(List<String> nodeIds) {
      return nodeIds.stream()
          .map(
              id ->
                  new Shape(
                      TSDataType.DOUBLE,
                      id.contains("struct") ? Reading.Defect.UNSUPPORTED : null,
                      !id.contains("mode"),
                      id.contains("array")))
          .toList();
    }

    @Override
    public List<String> units(List<String> nodeIds) {
      return Collections.nCopies(nodeIds.size(), "kN");
    }

    @Override
    public Probe probe(String nodeId) {
      return new Probe(0, null);
    }
  }

  private SearchResult search(String... lines) throws Exception {
    return VariableSearch.run(graph, SimulatedPlant.parse(lines), previous, 4);
  }

  /** Subscribes to the result of a search, and returns each series with its portable node ID. */
  private List<String> collect(String... lines) throws Exception {
    SearchResult result = search(lines);
    Map<Integer, Subscription.Item> items = new HashMap<>();
    for (Found found : result.found().values()) {
      items.put(
          items.size(),
          new Subscription.Item(found.variable(), 0, 0, 1, 1, 0, found.qualifier(), 0));
    }
    previous =
        Optional.of(
            new Subscription(
                1,
                1,
                new Subscription.Host("url", 0, graph.namespaces),
                "",
                MonitoredItems.TIMING,
                0,
                1,
                items,
                new Subscription.Memory(Set.of(), result.identities(), Lateness.NONE)));
    return result.found().values().stream()
        .map(Found::variable)
        .map(
            one ->
                one.series().substring("root.plc.".length())
                    + " "
                    + NodeIds.portable(one.nodeId(), graph.namespaces))
        .toList();
  }

  @Test
  void aVariableInACycleIsFoundOnceByItsShortestPath() throws Exception {
    graph.add("Objects", "Line", "Press");
    graph.add("Line", "Press");
    graph.add("Press", "Line", "force");
    graph.add("force", "EngineeringUnits");

    assertThat(search().found().values())
        .extracting(one -> one.variable().series() + " " + one.unit())
        .containsExactly("root.plc.Press.force kN");
  }

  @Test
  void whatCannotBeStoredIsNamedAndItsExclusionsSilenceIt() throws Exception {
    graph.add("Objects", "b:x", "a:x", "x@quality", "@online", "struct1", "struct2");
    graph.add("struct1", "member");

    SearchResult result = search("nodes = Objects/Oven/*");

    assertThat(result.found()).containsOnlyKeys("Objects/x", "Objects/struct1/member");
    assertThat(result.rejected())
        .containsOnlyKeys(
            "Objects/x (ns=2;s=x)", "Objects/x@quality", "Objects/@online", "Objects/struct2");
    assertThat(result.unmatched()).containsOnlyKeys("Objects/Oven/*");
    SearchResult quiet = search("nodes = !" + String.join(", !", result.exclusions()));
    assertThat(quiet.rejected()).isEmpty();
    assertThat(quiet.found()).isEqualTo(result.found());
  }

  @Test
  void aSearchEndsAtItsLimit() throws Exception {
    graph.add("Objects", "e", "d", "c", "b", "a");

    assertThat(search().found())
        .containsOnlyKeys("Objects/a", "Objects/b", "Objects/c", "Objects/d");
    assertThat(search().rejected().get("Objects")).contains("limit of 4 variables");
    assertThat(search("nodes = !Objects/b").rejected()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Objects/Cpu/Recipe/**",
        "Objects/Cpu/Recipe/sugar",
        "ns=1;s=Recipe",
        "nsu=a;s=sugar"
      })
  void anExcludedVariableIsNotFoundByASecondPath(String exclusion) throws Exception {
    graph.add("Objects", "Cpu", "Devices", "Views");
    graph.add("Devices", "Cpu");
    graph.add("Cpu", "count", "Recipe");
    graph.add("Recipe", "sugar");
    graph.add("Views", "Long");
    graph.add("Long", "Longer");
    graph.add("Longer", "sugar");

    assertThat(collect("nodes = !" + exclusion)).containsExactly("Cpu.count nsu=a;s=count");
    graph.unreadable.add(exclusion.contains("sugar") ? "none" : "Recipe");
    assertThat(collect("nodes = !" + exclusion)).containsExactly("Cpu.count nsu=a;s=count");
  }

  @Test
  void anExcludedSecondPathHidesNothingAndANewShorterOneMovesNothing() throws Exception {
    graph.add("Objects", "Cpu", "Devices");
    graph.add("Devices", "Cpu");
    graph.add("Cpu", "count");
    List<String> before = collect("nodes = !Objects/Devices/**");

    graph.add("Objects", "count");

    assertThat(before).containsExactly("Cpu.count nsu=a;s=count");
    assertThat(collect()).isEqualTo(before);
    assertThat(collect("nodes = !Objects/count")).isEqualTo(before);
    assertThat(collect("nodes = !Objects/Cpu/count")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"b:x, a:x, nsu=b;s=x", "x#2, x#1, nsu=a;s=x#2"})
  void aVariableWithTheSameNameNeverGetsTheSeries(String owner, String rival, String id)
      throws Exception {
    graph.add("Objects", owner);
    assertThat(collect()).containsExactly("x " + id);

    graph.add("Objects", rival);
    assertThat(collect()).containsExactly("x " + id);
    graph.namespaces = List.of("ua", "b", "new", "a");
    assertThat(collect()).containsExactly("x " + id);
    graph.children.get("Objects").remove(owner);
    assertThat(collect()).isEmpty();
    assertThat(collect()).isEmpty();

    String remedy =
        search().rejected().values().iterator().next().replaceAll(".*Add (.*) as NAME.*", "$1");
    assertThat(collect(remedy + " as other"))
        .singleElement()
        .asString()
        .startsWith("other nsu=a;s=x");
    assertThat(search(remedy + " as other").rejected()).isEmpty();
  }

  @Test
  void aFolderThatCannotBeListedHidesOnlyItsOwnVariables() throws Exception {
    graph.add("Objects", "Oven", "Press");
    graph.add("Oven", "heat");
    graph.add("Press", "count");
    collect();
    graph.unreadable.addAll(List.of("Oven", "count"));

    SearchResult result = search("nodes = Objects/Oven/heat");

    assertThat(result.found()).containsOnlyKeys("Objects/Press/count");
    assertThat(result.rejected()).containsOnlyKeys("Objects/Oven");
    assertThat(result.unmatched()).isEmpty();
    assertThat(result.exclusions()).isEmpty();
    assertThat(previous.orElseThrow().items().values()).hasSize(2).noneMatch(result::disproves);
    assertThat(search("nodes = !Objects/Oven/**").rejected()).isEmpty();
  }

  @Test
  void nodeIdsSelectVariablesAndFoldersThatNoPathReaches() throws Exception {
    graph.add("Hidden", "db.force", "heat", "Oven");
    graph.add("Oven", "zone1", "zone2");

    assertThat(
            collect(
                "NODES = ns=1;s=db.force, nsu=a;s=heat as Press/Oil heat, ns=1;s=Oven, !Objects/Oven/zone2"))
        .containsExactly(
            "db.force nsu=a;s=db.force",
            "Press.`Oil heat` nsu=a;s=heat",
            "Oven.zone1 nsu=a;s=zone1");
    assertThat(search("NODES = ns=1;s=typo, ns=9;i=1, nsu=none;i=1").unmatched()).hasSize(3);
  }

  @Test
  void aNodeIdFollowsItsNamespaceButNotAnotherVariable() throws Exception {
    graph.add("Hidden", "a:x", "b:x");
    String nodes = "NODES = ns=1;s=x";
    assertThat(collect(nodes)).containsExactly("x nsu=a;s=x");

    graph.namespaces = List.of("ua", "b", "a");
    assertThat(collect(nodes)).containsExactly("x nsu=a;s=x");

    graph.renamed.put("a:x", "flow");
    assertThat(collect(nodes)).isEmpty();
    assertThat(search(nodes).rejected().get("ns=1;s=x")).contains("passed from x to flow");
  }

  @Test
  void theLastRuleThatSelectsAVariableApplies() throws Exception {
    graph.add("Objects", "Oven", "count");
    graph.add("Oven", "heat", "mode", "door");

    SearchResult result =
        search(
            "sampling = 5s for ns=1;s=Oven, !Objects/*/door",
            "sampling = 100ms for Objects/**/mode",
            "deadband = 0.5",
            "deadband = 0 for Objects/count",
            "deadband = 2 for Objects/Typo/**");

    assertThat(result.found().values())
        .extracting(
            one ->
                one.variable().measurement()
                    + " "
                    + one.sampling() / Ticks.MS
                    + " "
                    + one.deadband())
        .containsExactlyInAnyOrder(
            "count 1000 0.0", "heat 5000 0.5", "mode 100 0.0", "door 1000 0.5");
    assertThat(result.unusedRules())
        .containsExactly("the deadband for Objects/Typo/** applies to no variable");
  }

  @Test
  void anArrayWithMembersIsStoredOnlyAsThese() throws Exception {
    graph.add("Objects", "array1", "array2");
    graph.add("array1", "0");
    graph.add("array2", "count");

    assertThat(search().found())
        .containsOnlyKeys("Objects/array1/0", "Objects/array2", "Objects/array2/count");
  }

  @Test
  void anotherIdWithTheSameNameDoesNotContinueASeries() throws Exception {
    graph.add("Hidden", "a:x", "b:x");
    collect("NODES = nsu=a;s=x");

    assertThat(collect("NODES = nsu=b;s=x")).isEmpty();
    assertThat(collect("NODES = nsu=b;s=x")).isEmpty();
    assertThat(collect("NODES = nsu=b;s=x as x")).containsExactly("x nsu=b;s=x");
  }

  @Test
  void anExcludedIdStillExcludesAfterARenaming() throws Exception {
    graph.add("Objects", "secret");
    collect("nodes = !ns=1;s=secret");
    graph.renamed.put("secret", "other");

    assertThat(collect("nodes = !ns=1;s=secret")).isEmpty();
  }
}
