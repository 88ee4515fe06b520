package io.sluice.datanode.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.access.Credentials;
import java.util.ArrayList;
import java.util.List;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What operators make of rows, as the published client library reads it. */
@Timeout(120)
class ClientQueriesTest {
  private static final int ROWS = 3_000;

  private LoopbackServer server;
  private Session session;

  @BeforeEach
  void start() throws Exception {
    server = LoopbackServer.start(Credentials.of("root", "root"));
    session = server.session("root", "root").fetchSize(700).build();
    session.open();
    session.executeNonQueryStatement("create timeseries root.c.a.n INT32");
    session.executeNonQueryStatement("create timeseries root.c.a.t TEXT");
    session.executeNonQueryStatement("create timeseries root.c.a.day DATE");
    session.executeNonQueryStatement("create timeseries root.c.b.n INT32");
    StringBuilder rows = new StringBuilder("insert into root.c.a(time,n,t) values");
    for (int row = 0; row < ROWS; row++) {
      rows.append(row == 0 ? "" : ",").append("(%d,%d,'t%d')".formatted(row, row, row));
    }
    session.executeNonQueryStatement(rows.toString());
    session.executeNonQueryStatement("insert into root.c.a(time,day) values(5,'2024-02-03')");
    session.executeNonQueryStatement("insert into root.c.b(time,n) values(7,70)");
  }

  @AfterEach
  void stop() throws Exception {
    session.close();
    server.close();
  }

  /** The number of rows, then the fields of the first and of the last. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          select n, n + 1, t, n is null from root.c.a     | 3000 | [0, 1.0, t0, false] | [2999, 3000.0, t2999, false]
          select day, t from root.c.a where n % 1000 = 5  | 3 | [20240203, t5] | [null, t2005]
          select t, day from root.c.a order by n desc     | 3000 | [t2999, null] | [t0, null]
          select * from root.c.* align by device          | 3001 | [root.c.a, t0, null, 0] | [root.c.b, null, null, 70]
          select count(n), min_value(n) from root.c.a      | 1 | [3000, 0] | [3000, 0]
          select avg(n), last_value(day) from root.c.a group by ([0, 3000), 1ms) | 3000 | [0.0, null] | [2999.0, null]
          select day from root.c.a where n < 8 fill(previous) | 8 | [null] | [20240203]
          select last_value(t), max_time(n) from root.c.a | 1 | [t2999, 2999] | [t2999, 2999]
          """)
  void everyKindOfColumn(String sql, int count, String first, String last) throws Exception {
    List<String> rows = new ArrayList<>();
    try (SessionDataSet found = session.executeQueryStatement(sql)) {
      while (found.hasNext()) {
        rows.add(found.next().getFields().toString());
      }
    }
    assertThat(rows).hasSize(count);
    assertThat(rows.get(0)).isEqualTo(first);
    assertThat(rows.get(count - 1)).isEqualTo(last);
  }
}
