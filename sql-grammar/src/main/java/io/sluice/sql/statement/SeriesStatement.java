package io.sluice.sql.statement;

import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimeRange;
import java.util.List;
import java.util.Map;

/** Statements about time series and devices. Limits and offsets count rows of the answer. */
public sealed interface SeriesStatement extends Statement {
  /**
   * What is noted about a series besides how it is stored.
   *
   * @param alias one node, null for none
   * @param settings other attributes, such as {@code LOSS} and {@code MAX_POINT_NUMBER}, unchecked
   */
  record Properties(
      String alias,
      Map<String, String> tags,
      Map<String, String> attributes,
      Map<String, String> settings) {}

  /**
   * A series to create.
   *
   * @param measurement one node
   * @param dataType upper-case name, such as {@code INT32}
   * @param encoding upper-case name, null for the type's default
   * @param compressor upper-case name, null for the default
   */
  record Definition(
      String measurement,
      String dataType,
      String encoding,
      String compressor,
      Properties properties) {}

  /**
   * CREATE TIMESERIES device.measurement (one definition, not aligned) or CREATE ALIGNED TIMESERIES
   * device(...) (one or more, aligned). The device has no wildcards.
   */
  record Create(List<String> device, boolean aligned, List<Definition> series)
      implements SeriesStatement {}

  /** ALTER TIMESERIES path ...; the path has no wildcards and ends in a measurement or an alias. */
  record Alter(List<String> path, Alteration alteration) implements SeriesStatement {}

  /** What ALTER TIMESERIES does to a series. */
  sealed interface Alteration {
    /** RENAME a tag or an attribute. */
    record Rename(String from, String to) implements Alteration {}

    /** SET values of existing tags and attributes. */
    record SetValues(Map<String, String> values) implements Alteration {}

    /** SET DATA TYPE, with the upper-case name of the type. */
    record SetDataType(String dataType) implements Alteration {}

    /** SET SAMPLING; AUTO is a sampling that is not decided. */
    record SetSampling(Sampling sampling) implements Alteration {}

    /** DROP tags and attributes. */
    record Drop(List<String> keys) implements Alteration {}

    /** ADD TAGS. */
    record AddTags(Map<String, String> tags) implements Alteration {}

    /** ADD ATTRIBUTES. */
    record AddAttributes(Map<String, String> attributes) implements Alteration {}

    /** UPSERT [ALIAS=alias] [TAGS(...)] [ATTRIBUTES(...)]; alias null when it stays. */
    record Upsert(String alias, Map<String, String> tags, Map<String, String> attributes)
        implements Alteration {}
  }

  /** DELETE or DROP TIMESERIES pattern, ...; at least one. */
  record Drop(List<List<String>> patterns) implements SeriesStatement {}

  /** Which of the matching series are meant. */
  sealed interface Filter {
    /** A tag's value, or a part of it. */
    record Tag(String key, String value, boolean contains) implements Filter {}

    /** A part of the path. */
    record Path(String part) implements Filter {}

    /** The data type's upper-case name. */
    record Type(String name) implements Filter {}

    /** A part of the device's path, in any case. */
    record Device(String part) implements Filter {}

    /**
     * The device's template. A comparison with a name is false for a device without a template.
     *
     * @param name null for IS [NOT] NULL
     */
    record Template(String name, boolean negated) implements Filter {}

    /**
     * Series with a point in one of the ranges, which are ascending and disjoint.
     *
     * @param also null for no other condition
     */
    record Active(List<TimeRange> times, Filter also) implements Filter {}
  }

  /** In what order SHOW TIMESERIES shows. */
  enum Order {
    /** By device, then measurement. */
    BY_DEVICE,
    BY_PATH,
    BY_PATH_DESCENDING,
    /** SHOW LATEST: by the time of the last point, latest first. */
    BY_LAST_TIME
  }

  /**
   * SHOW [LATEST] TIMESERIES [pattern] [WHERE ...] [ORDER BY TIMESERIES] [LIMIT n] [OFFSET n].
   *
   * @param filter null for all
   * @param limit 0 is no limit
   */
  record Show(List<String> pattern, Filter filter, Order order, long limit, long offset)
      implements SeriesStatement {}

  /**
   * COUNT TIMESERIES [pattern] [WHERE ...] [GROUP BY LEVEL = n]; without a pattern, {@code
   * root.**}.
   *
   * @param filter null for all
   * @param level one row for each path of so many nodes below root; -1 for one number
   */
  record Count(List<String> pattern, Filter filter, int level) implements SeriesStatement {}

  /** SHOW SAMPLING [pattern] [LIMIT n] [OFFSET n]. Limit 0 is no limit. */
  record ShowSampling(List<String> pattern, long limit, long offset) implements SeriesStatement {}

  /** COUNT NODES pattern LEVEL = n: paths of so many nodes below root. */
  record CountNodes(List<String> pattern, int level) implements SeriesStatement {}

  /**
   * SHOW CHILD PATHS or SHOW CHILD NODES [pattern]: what is one node below.
   *
   * @param paths whole paths with their types, else the last nodes alone
   */
  record ShowChildren(List<String> pattern, boolean paths) implements SeriesStatement {}

  /**
   * SHOW DEVICES [pattern] [WITH DATABASE] [WHERE ...] [LIMIT n] [OFFSET n]; the pattern matches
   * devices. Limit 0 is no limit.
   */
  record ShowDevices(
      List<String> pattern, boolean withDatabase, Filter filter, long limit, long offset)
      implements SeriesStatement {}

  /** COUNT DEVICES [pattern] [WHERE ...]; the pattern matches devices. */
  record CountDevices(List<String> pattern, Filter filter) implements SeriesStatement {}
}
