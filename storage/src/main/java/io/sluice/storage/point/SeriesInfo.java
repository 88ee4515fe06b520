package io.sluice.storage.point;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.time.Sampling;
import io.sluice.common.value.Quality;
import org.apache.tsfile.enums.TSDataType;

/**
 * A series as the schema has it.
 *
 * @param storedSampling see {@link #sampling}
 */
public record SeriesInfo(
    String device,
    boolean aligned,
    SeriesSpec spec,
    SeriesProperties properties,
    Sampling storedSampling) {
  /** A series whose sampling is undecided. */
  public SeriesInfo(String device, boolean aligned, SeriesSpec spec, SeriesProperties properties) {
    this(device, aligned, spec, properties, Sampling.UNDECIDED);
  }

  /** Without alias, tags and attributes. */
  public SeriesInfo(String device, boolean aligned, SeriesSpec spec) {
    this(device, aligned, spec, SeriesProperties.NONE);
  }

  /** Returns the series that a pipe has described. */
  public static SeriesInfo of(StoredSeries series) {
    var spec =
        new SeriesSpec(
            series.measurement(), series.type(), series.encoding(), series.compression());
    return new SeriesInfo(series.device(), series.aligned(), spec);
  }

  /** Returns the path and the definition, as pipes describe a series. */
  public StoredSeries stored() {
    return new StoredSeries(
        device, spec.measurement(), aligned, spec.type(), spec.encoding(), spec.compression());
  }

  public SeriesInfo with(SeriesProperties now) {
    return new SeriesInfo(device, aligned, spec, now, storedSampling);
  }

  public SeriesInfo with(Sampling now) {
    return new SeriesInfo(device, aligned, spec, properties, now);
  }

  /** Returns whether the series is sampled or sent on change. Gap series need no stored answer. */
  public Sampling sampling() {
    return !storedSampling.isDecided() && Quality.isReserved(spec.measurement())
        ? Sampling.onChange(Sampling.SetBy.AUTOMATIC)
        : storedSampling;
  }

  /** Returns this series with another type. */
  public SeriesInfo withType(TSDataType other) {
    return new SeriesInfo(device, aligned, spec.withType(other), properties, storedSampling);
  }

  public SeriesKey key() {
    return new SeriesKey(device, spec.measurement());
  }

  /** Whether the pattern matches the path, or names the series by its alias. */
  public boolean matchedBy(PathPattern pattern) {
    return pattern.matches(key().path()) || namedBy(pattern);
  }

  /** The path as the pattern has it: with the alias in the measurement's place if it names that. */
  public String pathFor(PathPattern pattern) {
    return namedBy(pattern) ? aliasPath() : key().path();
  }

  /** A wildcard stands for measurements, never for aliases: one series would match twice. */
  private boolean namedBy(PathPattern pattern) {
    return properties.alias() != null
        && pattern.lastNode().equals(properties.alias())
        && pattern.matches(aliasPath());
  }

  private String aliasPath() {
    return device + "." + properties.alias();
  }
}
