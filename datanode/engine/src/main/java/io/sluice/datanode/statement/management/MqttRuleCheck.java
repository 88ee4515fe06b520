package io.sluice.datanode.statement.management;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import java.util.List;

/** Checks MQTT rules, whose syntax only the protocol knows. */
@FunctionalInterface
public interface MqttRuleCheck {
  /**
   * Returns the series that the rules' topics have on this node, with and without the rules.
   *
   * @throws StatusException with the line and the cause of every mistake
   */
  List<PathPattern> affectedSeries(String rules) throws StatusException;
}
