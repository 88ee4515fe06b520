package io.sluice.datanode.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.port.AddressSpace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

class VariableSearchTest {
  private final Graph graph = new Graph();

  /**
   * A node's ID is its name, with an optional namespace. Only the names of objects begin with a
   * capital.
   */
  private static final class Graph implements AddressSpace {
    private final Map<String, List<Child>> children = new HashMap<>();

    void add(String parent, String... ids) {
      for (String id : ids) {
        String name = id.substring(id.indexOf(':') + 1);
        boolean property = name.equals("EngineeringUnits");
        children
            .computeIfAbsent(parent, first -> new ArrayList<>())
            .add(new Child(id, name, property || !Character.isUpperCase(name.charAt(0)), property));
      }
    }

    @Override
    public List<List<Child>> children(List<String> nodeIds) {
      return nodeIds.stream().map(id -> children.getOrDefault(id, List.of())).toList();
    }

    @Override
    public List<Shape> shapes(List<String> nodeIds) {
      return nodeIds.stream()
          .map(
              id ->
                  new Shape(
                      TSDataType.DOUBLE,
                      id.startsWith("struct") ? Reading.Defect.UNSUPPORTED : null))
          .toList();
    }

    @Override
    public List<String> units(List<String> nodeIds) {
      return Collections.nCopies(nodeIds.size(), "kN");
    }

    @Override
    public int answerBytes(String nodeId) {
      return 0;
    }
  }

  private VariableSearch.Result search(String... lines) throws Exception {
    return VariableSearch.run(graph, SimulatedPlant.parse(lines), 3);
  }

  @Test
  void aVariableInACycleIsFoundOnceByItsShortestPath() throws Exception {
    graph.add(AddressSpace.OBJECTS_ID, "Line", "Press");
    graph.add("Line", "Press");
    graph.add("Press", "Line", "force");
    graph.add("force", "EngineeringUnits");

    assertThat(search().found().values())
        .extracting(one -> one.variable().series() + " " + one.unit())
        .containsExactly("root.plc.Press.force kN");
  }

  @Test
  void whatCannotBeStoredIsNamed() throws Exception {
    graph.add(AddressSpace.OBJECTS_ID, "3:x", "2:x", "x@quality", "@online", "struct1", "struct2");
    graph.add("struct1", "member");

    VariableSearch.Result result = search("nodes = Objects/Oven/*");

    assertThat(result.found()).containsOnlyKeys("Objects/x", "Objects/struct1/member");
    assertThat(result.rejected())
        .containsOnlyKeys(
            "Objects/x (3:x)", "Objects/x@quality", "Objects/@online", "Objects/struct2");
    assertThat(result.unmatched()).containsExactly("Objects/Oven/*");
  }

  @Test
  void aSearchEndsAtItsLimit() throws Exception {
    graph.add(AddressSpace.OBJECTS_ID, "d", "c", "b", "a");

    assertThat(search().found()).containsOnlyKeys("Objects/a", "Objects/b", "Objects/c");
    assertThat(search().rejected().get("Objects")).contains("limit of 3 variables");
    assertThat(search("nodes = !Objects/b").rejected()).isEmpty();
  }
}
