package io.sluice.datanode.template;

import io.sluice.common.rpc.TemplateInfo;
import io.sluice.common.rpc.TemplateMeasurement;
import io.sluice.storage.point.SeriesSpec;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * The series that all devices of one kind have.
 *
 * @param series by measurement, in the order they were added
 */
public record DeviceTemplate(String name, boolean aligned, Map<String, SeriesSpec> series) {
  /** Creates a template; of several series with the same measurement the first one counts. */
  public static DeviceTemplate of(String name, boolean aligned, Collection<SeriesSpec> specs) {
    Map<String, SeriesSpec> series = new LinkedHashMap<>();
    specs.forEach(spec -> series.putIfAbsent(spec.measurement(), spec));
    return new DeviceTemplate(name, aligned, Collections.unmodifiableMap(series));
  }

  static DeviceTemplate of(TemplateInfo info) {
    return of(
        info.getName(),
        info.isAligned(),
        info.getMeasurements().stream()
            .map(
                one ->
                    new SeriesSpec(
                        one.getName(),
                        TSDataType.deserialize((byte) one.getDataType()),
                        TSEncoding.deserialize((byte) one.getEncoding()),
                        CompressionType.deserialize((byte) one.getCompression())))
            .toList());
  }

  TemplateInfo info() {
    return new TemplateInfo(
        name,
        aligned,
        series.values().stream()
            .map(
                one ->
                    new TemplateMeasurement(
                        one.measurement(),
                        one.type().serialize(),
                        one.encoding().serialize(),
                        one.compression().serialize()))
            .toList());
  }
}
