package io.sluice.datanode.rpc.call;

import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Session;
import java.nio.charset.StandardCharsets;
import org.apache.iotdb.common.rpc.thrift.TShowConfigurationResp;
import org.apache.iotdb.common.rpc.thrift.TShowConfigurationTemplateResp;
import org.apache.tsfile.block.column.Column;

/** Returns the configuration as a properties file, for administration tools. */
final class ConfigurationCalls {
  private ConfigurationCalls() {}

  /** Returns the values that a node runs with. Passwords are masked. */
  static TShowConfigurationResp running(Session session, int nodeId) throws StatusException {
    StringBuilder text = new StringBuilder();
    Cursor rows = (Cursor) session.execute("SHOW CONFIGURATION ON " + nodeId, Session.NO_TIMEOUT);
    rows.read(
        block -> {
          for (int row = 0; row < block.getPositionCount(); row++) {
            text.append(line(text(block.getColumn(0), row), text(block.getColumn(1), row)));
          }
          return block.getPositionCount();
        });
    return new TShowConfigurationResp(Answers.success(), text.toString());
  }

  /** Returns all parameters with their descriptions and defaults. */
  static TShowConfigurationTemplateResp template() {
    StringBuilder text = new StringBuilder();
    for (Parameter<?> parameter : Parameters.ALL) {
      boolean restart = parameter.reload() == Parameter.Reload.AT_RESTART;
      text.append("# ")
          .append(parameter.meaning())
          .append("\n# effectiveMode: ")
          .append(restart ? "restart" : "hot_reload")
          .append('\n')
          .append(line(parameter.key(), parameter.defaultText()))
          .append('\n');
    }
    return new TShowConfigurationTemplateResp(Answers.success(), text.toString());
  }

  private static String text(Column column, int row) {
    return column.isNull(row) ? "" : column.getBinary(row).getStringValue(StandardCharsets.UTF_8);
  }

  private static String line(String key, String value) {
    return key + "=" + value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r") + "\n";
  }
}
