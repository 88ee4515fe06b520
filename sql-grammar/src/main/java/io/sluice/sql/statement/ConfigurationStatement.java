package io.sluice.sql.statement;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Statements that change or show the parameters of running nodes. */
public sealed interface ConfigurationStatement extends Statement {
  /**
   * SET CONFIGURATION 'key'={'value' | DEFAULT} ... [ON node].
   *
   * @param values by key; some of them are passwords
   * @param resets the keys that are set to DEFAULT
   * @param node empty for all nodes
   */
  record Set(Map<String, Secret> values, List<String> resets, OptionalInt node)
      implements ConfigurationStatement {}

  /**
   * SHOW CONFIGURATION [ON node].
   *
   * @param node empty for the DataNode of the session
   */
  record Show(OptionalInt node) implements ConfigurationStatement {}
}
