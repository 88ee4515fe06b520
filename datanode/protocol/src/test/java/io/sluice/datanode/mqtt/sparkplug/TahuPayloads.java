package io.sluice.datanode.mqtt.sparkplug;

import java.io.IOException;
import java.util.Date;
import java.util.List;
import org.eclipse.tahu.SparkplugException;
import org.eclipse.tahu.message.SparkplugBPayloadDecoder;
import org.eclipse.tahu.message.SparkplugBPayloadEncoder;
import org.eclipse.tahu.message.model.Metric;
import org.eclipse.tahu.message.model.MetricDataType;
import org.eclipse.tahu.message.model.PropertyDataType;
import org.eclipse.tahu.message.model.PropertySet;
import org.eclipse.tahu.message.model.PropertyValue;
import org.eclipse.tahu.message.model.SparkplugBPayload;

/** Builds Sparkplug payloads with Eclipse Tahu, the reference implementation. */
@SuppressWarnings("JavaUtilDate") // Tahu's interface.
public final class TahuPayloads {
  private TahuPayloads() {}

  /** Returns a metric without a timestamp. Its name or its alias may be null. */
  public static Metric metric(String name, Long alias, MetricDataType type, Object value)
      throws SparkplugException {
    return new Metric.MetricBuilder(name, type, value).alias(alias).timestamp(null).createMetric();
  }

  /** Returns a Double that has only an alias. */
  public static Metric value(long alias, double value) throws SparkplugException {
    return metric(null, alias, MetricDataType.Double, value);
  }

  /** Returns Doubles without values that define the aliases 1, 2 and so on. */
  public static Metric[] aliases(List<String> names) throws SparkplugException {
    Metric[] metrics = new Metric[names.size()];
    for (int i = 0; i < metrics.length; i++) {
      metrics[i] = metric(names.get(i), i + 1L, MetricDataType.Double, null);
    }
    return metrics;
  }

  /** Gives a metric the property Quality. */
  public static Metric withQuality(int quality, Metric metric) throws SparkplugException {
    metric.setProperties(
        new PropertySet.PropertySetBuilder()
            .addProperty("engHigh", new PropertyValue<>(PropertyDataType.Int32, 100))
            .addProperty("Quality", new PropertyValue<>(PropertyDataType.Int32, quality))
            .createPropertySet());
    return metric;
  }

  /** Marks a metric as historical. */
  public static Metric historical(long timeMs, Metric metric) {
    metric.setHistorical(true);
    metric.setTimestamp(new Date(timeMs));
    return metric;
  }

  /** Returns a payload. The sequence number of a will is null. */
  public static SparkplugBPayload payload(Long seq, long timeMs, Metric... metrics) {
    return new SparkplugBPayload.SparkplugBPayloadBuilder(seq)
        .setTimestamp(new Date(timeMs))
        .addMetrics(List.of(metrics))
        .createPayload();
  }

  /** Encodes a payload. Data messages omit the datatypes, as Sparkplug 3.0 recommends. */
  public static byte[] encode(String type, SparkplugBPayload payload) throws IOException {
    return new SparkplugBPayloadEncoder().getBytes(payload, type.contains("DATA"));
  }

  /** Returns whether Tahu reads a payload as a request for a rebirth. */
  public static boolean isRebirthRequest(byte[] bytes) throws Exception {
    SparkplugBPayload payload = new SparkplugBPayloadDecoder().buildFromByteArray(bytes, null);
    Metric metric = payload.getMetrics().get(0);
    return payload.getTimestamp() != null
        && metric.getName().equals("Node Control/Rebirth")
        && metric.getValue().equals(true);
  }
}
