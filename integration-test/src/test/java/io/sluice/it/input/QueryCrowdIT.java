package io.sluice.it.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several clients query a node at once, and together read several times as much as its heap. */
@Timeout(300)
@Tag("input")
class QueryCrowdIT {
  private static final int CLIENTS = 8;
  private static final int IMAGES = 400;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node =
        CLUSTERS.withEnvironment("small", Map.of(), Map.of("SLUICE_HEAP", "192m")).addStandalone();
    node.start();
    try (Sql sql = Sql.at(node)) {
      for (int i = 0; i < IMAGES; i++) {
        sql.session()
            .insertRecord(
                "root.plant.camera",
                i,
                List.of("image"),
                List.of(TSDataType.TEXT),
                List.<Object>of(i + "x".repeat(200_000)));
      }
      List<String> names = IntStream.range(0, 100).mapToObj(i -> "s" + i).toList();
      for (int device = 0; device < 40; device++) {
        sql.session()
            .insertRecord(
                "root.fleet.d" + device,
                0,
                names,
                Collections.nCopies(names.size(), TSDataType.DOUBLE),
                Collections.<Object>nCopies(names.size(), 1.5));
      }
      sql.run("FLUSH");
    }
  }

  private static <T> List<T> together(Callable<T> client) throws Exception {
    List<T> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<T> one : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
        results.add(one.get());
      }
    }
    return results;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      SELECT image FROM root.plant.camera                                  | 400
      SELECT avg(*) FROM root.fleet.** GROUP BY ([0, 20), 1ms)             | 20
      """)
  void everyClientGetsAllRows(String query, int rows) throws Exception {
    List<Integer> counts =
        together(
            () -> {
              try (Sql sql = Sql.at(node);
                  var result = sql.session().executeQueryStatement(query)) {
                int count = 0;
                for (var iterator = result.iterator(); iterator.next(); ) {
                  count++;
                }
                return count;
              }
            });

    assertThat(counts).containsOnly(rows);
  }

  @Test
  void sortsThatDoNotFitAreRefusedAndReleaseTheirMemory() throws Exception {
    String sort = "SELECT image FROM root.plant.camera ORDER BY image";

    List<String> refusals =
        together(
            () -> {
              try (Sql sql = Sql.at(node)) {
                return sql.refusal(sort);
              }
            });

    assertThat(refusals).allMatch(text -> text.contains("dn_query_memory_bytes_max"));
    try (Sql sql = Sql.at(node)) {
      assertThat(sql.table(sort + " LIMIT 20").rows()).hasSize(20);
    }
  }
}
