package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Runs statements over a cluster of fakes. Answers are what a real IoTDB printed. */
abstract class ExecutedStatements {
  final FakeCluster cluster = new FakeCluster();
  final StatementExecutor executor = cluster.executor();
  ZoneId zone = ZoneOffset.UTC;

  String ask(String sql) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) execute(sql));
  }

  StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", zone));
  }

  void run(String... sqls) throws StatusException {
    for (String sql : sqls) {
      assertThat(execute(sql)).as(sql).isInstanceOf(StatementResult.Done.class);
    }
  }

  void refused(String sql, String codeAndText) {
    assertThatThrownBy(() -> execute(sql))
        .as(sql)
        .isInstanceOfSatisfying(
            StatusException.class,
            e -> assertThat(e.code() + ": " + e.getMessage()).isEqualTo(codeAndText));
  }

  void usersExample() throws StatusException {
    run(
        "CREATE DATABASE root.vehicle",
        "CREATE TIMESERIES root.vehicle.d0.s0 WITH DATATYPE=INT32, ENCODING=RLE",
        "CREATE TIMESERIES root.vehicle.d0.s1 WITH DATATYPE=TEXT, ENCODING=PLAIN",
        "CREATE TIMESERIES root.vehicle.d1.s2 WITH DATATYPE=FLOAT, ENCODING=RLE",
        "CREATE TIMESERIES root.vehicle.d1.s3 WITH DATATYPE=BOOLEAN, ENCODING=PLAIN",
        "insert into root.vehicle.d0(timestamp,s0) values(1,10)",
        "insert into root.vehicle.d0(timestamp,s0,s1) values(2,12,'12')",
        "insert into root.vehicle.d0(timestamp,s1) values(3,'14')",
        "insert into root.vehicle.d1(timestamp,s2) values(4,16.0)",
        "insert into root.vehicle.d1(timestamp,s2,s3) values(5,18.0,true)",
        "insert into root.vehicle.d1(timestamp,s3) values(6,false)",
        "flush");
  }
}
