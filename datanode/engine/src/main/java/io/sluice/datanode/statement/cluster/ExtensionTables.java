package io.sluice.datanode.statement.cluster;

import io.sluice.datanode.result.ResultTable;
import io.sluice.sql.statement.ClusterStatement;
import org.apache.tsfile.enums.TSDataType;

/**
 * The results of SHOW TOPICS and similar statements. Administration tools expect IoTDB's columns
 * even if such objects cannot be created.
 */
final class ExtensionTables {
  private ExtensionTables() {}

  static ResultTable of(ClusterStatement.Extension kind) {
    ResultTable table = new ResultTable();
    return switch (kind) {
      case PIPEPLUGINS ->
          table
              .text("PluginName", "PluginType", "ClassName", "PluginJar", "ExceptionMessage")
              .row("DO-NOTHING-PROCESSOR", "Builtin", null, null, null)
              .row("IOTDB-SOURCE", "Builtin", null, null, null)
              .row("IOTDB-THRIFT-SINK", "Builtin", null, null, null)
              .row("IOTDB-THRIFT-SSL-SINK", "Builtin", null, null, null);
      case TOPICS -> table.text("TopicName", "TopicConfigs");
      case SUBSCRIPTIONS ->
          table.text("SubscriptionID", "TopicName", "ConsumerGroupName", "SubscribedConsumers");
      case AINODES ->
          table
              .columns(TSDataType.INT32, "NodeID")
              .text("Status", "InternalAddress")
              .columns(TSDataType.INT32, "InternalPort");
      case MODELS -> table.text("ModelId", "ModelType", "Category", "State");
      case VIEW ->
          table.text(
              "Timeseries", "Database", "DataType", "Tags", "Attributes", "ViewType", "Source");
    };
  }
}
