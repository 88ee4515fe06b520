package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.sql.statement.LoadFiles;
import io.sluice.storage.read.RowBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/** Runs LOAD against a fake cluster and reads back what it stored. */
final class LoadFixture {
  final FakeCluster cluster = new FakeCluster();
  final StatementExecutor executor = cluster.executor();

  StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  void load(Path path, String options) throws StatusException {
    execute("LOAD '" + path + "' " + options);
  }

  /** Returns the statement {@code LOAD 'path' ONSUCCESS=delete}. */
  static LoadFiles statement(Path path) {
    return new LoadFiles(
        List.of(path.toString()),
        null,
        null,
        true,
        LoadFiles.Conversion.ALIGNMENT,
        true,
        false,
        false);
  }

  /** Returns every stored point as {@code series|time|value}, sorted. */
  List<String> points() throws StatusException {
    StatementResult.Rows rows = (StatementResult.Rows) execute("SELECT ** FROM root");
    List<String> points = new ArrayList<>();
    try (RowBlocks blocks = rows.blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (ResultColumn series : rows.columns()) {
          Column values = block.getColumn(series.block());
          for (int row = 0; row < block.getPositionCount(); row++) {
            if (!values.isNull(row)) {
              points.add(
                  series.name() + "|" + block.getTimeByIndex(row) + "|" + values.getObject(row));
            }
          }
        }
      }
    }
    return points.stream().sorted().toList();
  }

  static List<Path> filesIn(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
