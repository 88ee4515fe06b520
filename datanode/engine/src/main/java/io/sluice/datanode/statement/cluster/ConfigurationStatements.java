package io.sluice.datanode.statement.cluster;

import io.sluice.common.config.ConfigurationChange;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.SettingsException;
import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.SetConfigurationReq;
import io.sluice.common.rpc.VariablesResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.ConfigurationStatement;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Executes SET CONFIGURATION and SHOW CONFIGURATION. Thread-safe. */
public final class ConfigurationStatements {
  private final ConfigNodeClient configNode;
  private final NodeConfiguration local;
  private final Supplier<ClusterFeatures> features;

  /** Creates the executor; {@code local} is the configuration of this DataNode. */
  public ConfigurationStatements(
      ConfigNodeClient configNode, NodeConfiguration local, Supplier<ClusterFeatures> features) {
    this.configNode = configNode;
    this.local = local;
    this.features = features;
  }

  /** Executes a statement. A change is durable and in effect on return. */
  public StatementResult execute(ConfigurationStatement statement) throws StatusException {
    if (statement instanceof ConfigurationStatement.Set set) {
      set(set);
      return new StatementResult.Done();
    }
    Map<String, String> running = running((ConfigurationStatement.Show) statement);
    ResultTable table = new ResultTable().text("name", "value", "default_value");
    for (Parameter<?> parameter : Parameters.ALL) {
      String byDefault = parameter.type().secret() ? null : parameter.defaultText();
      table.row(parameter.key(), running.get(parameter.key()), byDefault);
    }
    return table.result();
  }

  private void set(ConfigurationStatement.Set statement) throws StatusException {
    Map<String, String> values = new HashMap<>();
    statement.values().forEach((key, value) -> values.put(key, value.text()));
    Set<String> resets = Set.copyOf(statement.resets());
    try {
      new ConfigurationChange(values, resets).check();
    } catch (SettingsException e) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR, "The configuration was not changed: " + e.getMessage(), e);
    }
    features.get().require(Feature.SET_CONFIGURATION);
    SetConfigurationReq request = new SetConfigurationReq(values, resets);
    statement.node().ifPresent(request::setNode);
    RemoteFailure.check(configNode.call(leader -> leader.setConfiguration(request)));
  }

  private Map<String, String> running(ConfigurationStatement.Show show) throws StatusException {
    if (show.node().isEmpty()) {
      return local.running();
    }
    features.get().require(Feature.SET_CONFIGURATION);
    VariablesResp answer = configNode.call(leader -> leader.nodeSettings(show.node().getAsInt()));
    RemoteFailure.check(answer.getStatus());
    return answer.getVariables();
  }
}
