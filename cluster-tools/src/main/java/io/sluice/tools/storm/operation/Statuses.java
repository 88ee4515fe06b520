package io.sluice.tools.storm.operation;

import java.util.Set;
import org.apache.iotdb.rpc.BatchExecutionException;
import org.apache.iotdb.rpc.StatementExecutionException;

/** Interprets the status codes in the client library's exceptions. */
final class Statuses {
  static final int EXECUTE_ERROR = 301;
  static final int NO_SUCH_TTL = 500;
  static final int DATABASE_ALREADY_EXISTS = 501;
  static final int SERIES_ALREADY_EXISTS = 503;
  static final int PATH_NOT_EXIST = 508;
  static final int OUT_OF_TTL = 607;
  static final int PIPE_ERROR = 1107;

  private static final int SUCCESS = 200;

  private Statuses() {}

  /** Returns whether the server answered, and every error in the answer has one of the codes. */
  static boolean allIn(Exception failure, Set<Integer> codes) {
    if (failure instanceof BatchExecutionException batch && batch.getStatusList() != null) {
      return batch.getStatusList().stream()
          .allMatch(status -> status.getCode() == SUCCESS || codes.contains(status.getCode()));
    }
    return failure instanceof StatementExecutionException answer
        && codes.contains(answer.getStatusCode());
  }

  /** Returns a request that also counts as acknowledged if the server answers with this code. */
  static Driver.Request accepting(int code, Driver.Request request) {
    return client -> {
      try {
        request.sendTo(client);
      } catch (StatementExecutionException e) {
        if (!allIn(e, Set.of(code))) {
          throw e;
        }
      }
    };
  }
}
