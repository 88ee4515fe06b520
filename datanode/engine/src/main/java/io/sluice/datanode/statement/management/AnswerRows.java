package io.sluice.datanode.statement.management;

import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.AnswerTable;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Builds the result of SHOW SENDER ANSWER. */
final class AnswerRows {
  private static final String NOT_STORED =
      "No answer is stored. Only recent inspections have one, so run INSPECT SENDERS.";

  private AnswerRows() {}

  /** Joins the tables that have arrived. The first one determines the columns. */
  static StatementResult of(long id, List<SenderEvent> requests) throws StatusException {
    List<SenderEvent> done =
        requests.stream().filter(one -> one.getState().equals(Outcome.State.DONE.name())).toList();
    if (requests.isEmpty()) {
      throw failure(
          "Request %d does not exist for these senders. Use an Id from SHOW SENDER REQUESTS."
              .formatted(id));
    } else if (done.isEmpty()) {
      throw failure(
          "The request is %s, so it has no answer. %s"
              .formatted(requests.get(0).getState(), requests.get(0).getText())
              .strip());
    }
    List<String> columns =
        tableOf(
                done.stream()
                    .filter(SenderEvent::isSetContent)
                    .findFirst()
                    .orElseThrow(() -> failure(NOT_STORED)))
            .columns();
    ResultTable result = new ResultTable().text("Name").text(columns.toArray(String[]::new));
    for (SenderEvent request : done) {
      AnswerTable table =
          request.isSetContent()
              ? tableOf(request)
              : new AnswerTable(columns.subList(0, 1), List.of(List.of(NOT_STORED)));
      List<Integer> positions = columns.stream().map(table.columns()::indexOf).toList();
      for (List<String> row : table.rows()) {
        result.row(
            Stream.concat(
                    Stream.of(request.getPipe().getClusterName()),
                    positions.stream().map(at -> at < 0 ? "" : row.get(at)))
                .map(ManagementRows::orNull)
                .toArray());
      }
    }
    return result.result();
  }

  private static AnswerTable tableOf(SenderEvent request) throws StatusException {
    String name = request.getPipe().getClusterName();

    try {
      return AnswerTable.decode(request.getContent());
    } catch (IOException e) {
      throw failure("The answer of %s cannot be read: %s".formatted(name, e));
    }
  }

  private static StatusException failure(String text) {
    return new StatusException(StatusCode.PIPE_ERROR, text);
  }
}
