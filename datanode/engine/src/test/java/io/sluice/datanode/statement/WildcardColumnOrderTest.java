package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.Settings;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order for {@code name} is that of version 0.1.0. */
class WildcardColumnOrderTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "iotdb | * from root.p.d                 | root.p.d.t root.p.d.i root.p.d.n",
        "name  | * from root.p.d                 | root.p.d.i root.p.d.n root.p.d.t",
        "name  | ** from root.p                  | root.p.z root.p.d.i root.p.d.n root.p.d.t",
        "name  | t, * from root.p.d              | root.p.d.t root.p.d.i root.p.d.n root.p.d.t",
        "name  | * from root.p.d slimit 1        | root.p.d.i",
        "name  | * from root.p.d align by device | Device i n t",
        "name  | count(*) from root.p.d | count(root.p.d.i) count(root.p.d.n) count(root.p.d.t)"
      })
  void theSettingSelectsTheOrder(String order, String query, String columns) throws Exception {
    Settings settings =
        Settings.read(folder, folder, Map.of("SLUICE_wildcard_column_order", order));
    StatementExecutor executor =
        new FakeCluster().engine(StatementExecutor.Options.of(settings)).statements();
    StatementContext context = new StatementContext("root", ZoneOffset.UTC);
    executor.execute("insert into root.p.d(time, n, t, i) values (1, 1, 2, 3)", context);
    executor.execute("insert into root.p(time, z) values (1, 4)", context);

    var rows = (StatementResult.Rows) executor.execute("select " + query, context);
    rows.blocks().close();
    assertThat(rows.columns())
        .extracting(ResultColumn::name)
        .containsExactly(columns.split(" ", -1));
  }
}
