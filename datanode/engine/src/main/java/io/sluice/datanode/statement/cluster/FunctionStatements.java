package io.sluice.datanode.statement.cluster;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.query.FunctionNames;
import io.sluice.datanode.query.aggregate.AggregateFunctions;
import io.sluice.datanode.query.plan.DefaultFunction;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.datanode.query.user.CatalogFunctions;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.ClusterStatement;
import io.sluice.sql.statement.Statement;
import java.util.Locale;

/**
 * Executes statements about functions and triggers. Triggers are not supported, so none can be
 * created or dropped. Refusals have IoTDB's messages.
 */
final class FunctionStatements {
  private static final String AVAILABLE = "AVAILABLE";

  private final ConfigNodeClient configNode;
  private final CatalogFunctions functions;

  FunctionStatements(ConfigNodeClient configNode, CatalogFunctions functions) {
    this.configNode = configNode;
    this.functions = functions;
  }

  static boolean handles(Statement statement) {
    return statement instanceof ClusterStatement.ShowFunctions
        || statement instanceof ClusterStatement.CreateFunction
        || statement instanceof ClusterStatement.DropFunction
        || statement instanceof ClusterStatement.DropTrigger;
  }

  StatementResult execute(Statement statement) throws StatusException {
    if (statement instanceof ClusterStatement.CreateFunction create) {
      return create(create);
    } else if (statement instanceof ClusterStatement.DropFunction drop) {
      String name = drop.name().toUpperCase(Locale.ROOT);
      if (FunctionNames.isBuiltIn(name)) {
        throw refused("Built-in function %s can not be deregistered.".formatted(name));
      }
      RemoteFailure.check(configNode.call(node -> node.dropFunction(name)));
      return new StatementResult.Done();
    } else if (statement instanceof ClusterStatement.DropTrigger drop) {
      throw refused(
          "Failed to drop trigger [%s], this trigger has not been created".formatted(drop.name()));
    }
    return table();
  }

  private StatementResult create(ClusterStatement.CreateFunction create) throws StatusException {
    String name = create.name().toUpperCase(Locale.ROOT);
    if (AggregateFunctions.named(name) != null) {
      throw refused(
          "Failed to register UDF %s, because the given function name conflicts with the built-in function name"
              .formatted(create.name()));
    } else if (FunctionNames.isBuiltIn(name)) {
      throw refused(
          "Failed to create UDF [%s], the same name UDF has been created".formatted(create.name()));
    } else if (create.withUri()) {
      throw refused(
          "USING URI is not supported. Put the jar into udf_lib_dir on each DataNode"
              + " and omit USING URI.");
    }
    functions.jars().instance(create.className());
    RemoteFailure.check(configNode.call(node -> node.createFunction(name, create.className())));
    return new StatementResult.Done();
  }

  private static StatusException refused(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, why);
  }

  private StatementResult table() {
    ResultTable table =
        new ResultTable().text("FunctionName", "FunctionType", "ClassName(UDF)", "State");
    for (String name : AggregateFunctions.all()) {
      table.row(name.toUpperCase(Locale.ROOT), "native", "", AVAILABLE);
    }
    for (String name : ScalarFunctions.all()) {
      table.row(name.toUpperCase(Locale.ROOT), "built-in scalar", "", AVAILABLE);
    }
    for (DefaultFunction one : DefaultFunction.values()) {
      if (!functions.exists(one.name())) {
        table.row(one.name(), one.isAggregate() ? "native" : "built-in scalar", "", AVAILABLE);
      }
    }
    functions.all().forEach((name, type) -> table.row(describe(name, type)));
    return table.result();
  }

  /** A function is unavailable if this DataNode cannot load its class. */
  private Object[] describe(String name, String className) {
    try {
      return new Object[] {
        name, functions.isAggregate(name) ? "external UDAF" : "external UDTF", className, AVAILABLE
      };
    } catch (StatusException notLoaded) {
      return new Object[] {name, "external UDTF", className, "UNAVAILABLE"};
    }
  }
}
