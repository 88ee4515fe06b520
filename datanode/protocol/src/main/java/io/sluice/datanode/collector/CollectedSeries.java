package io.sluice.datanode.collector;

import io.sluice.common.rpc.Receipt;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.StoredSamples;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.SeriesStore;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.session.TypedRow;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.storage.point.SeriesInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Groups the samples of one collector into rows below its path. */
final class CollectedSeries implements SeriesStore {

  private static final Logger LOG = LoggerFactory.getLogger(CollectedSeries.class);
  private static final String UNIT = "unit";

  // A message with a backlog is written in parts.
  private static final int PART_BYTES = 1 << 20;
  private static final int BYTES_PER_SAMPLE = 200;

  private final String path;
  private final Sessions sessions;
  private final RowQueue queue;
  private final TimePrecision precision;

  private record RowKey(String device, long timestamp) {}

  CollectedSeries(String path, Sessions sessions, RowQueue queue) {
    this.path = path;
    this.sessions = sessions;
    this.queue = queue;
    this.precision = sessions.precision();
  }

  /**
   * Only the edge's own file sets the path of a collector, and no name of a server can leave it.
   */
  static Session open(Sessions sessions) throws StatusException {
    return sessions.actAs("root", "OPC UA");
  }

  @Override
  public Map<Variable, String> write(Batch batch, Optional<Receipt> receipt, boolean urgent)
      throws IOException {
    Map<Variable, String> rejected = new HashMap<>();
    List<Batch.Sample> samples =
        batch.holes().isEmpty()
            ? batch.samples()
            : Stream.concat(marksOf(batch.holes()).stream(), batch.samples().stream()).toList();
    List<TypedRow> own =
        receipt.stream()
            .map(one -> ownRow(Quality.SEQUENCE, one.time(), TSDataType.INT64, one.sequence()))
            .toList();
    int from = 0;
    do {
      List<Batch.Sample> part = samples.subList(from, endOfPart(samples, from));
      Map<String, String> causes =
          queue.writeDurably(rows(part), from == 0 ? own : List.of(), urgent || from > 0);
      for (int i = 0; i < part.size() && !causes.isEmpty(); i++) {
        Variable variable = part.get(i).variable();
        Optional.ofNullable(
                causes.getOrDefault(variable.series(), causes.get(variable.qualitySeries())))
            .ifPresent(cause -> rejected.put(variable, cause));
      }
      from += part.size();
    } while (from < samples.size());
    return rejected;
  }

  private static int endOfPart(List<Batch.Sample> samples, int from) {
    int end = from;
    for (int bytes = 0; end < samples.size() && bytes < PART_BYTES; end++) {
      bytes +=
          BYTES_PER_SAMPLE
              + (samples.get(end).value() instanceof Binary text ? text.getLength() : 0);
    }
    return end;
  }

  private List<TypedRow> rows(List<Batch.Sample> samples) {
    // Of two samples with the same timestamp, the later one wins.
    Map<RowKey, Map<String, Batch.Sample>> groups = new LinkedHashMap<>();
    for (Batch.Sample sample : samples) {
      groups
          .computeIfAbsent(
              new RowKey(sample.variable().device(), Ticks.toTimestamp(sample.time(), precision)),
              first -> new LinkedHashMap<>())
          .put(sample.variable().measurement(), sample);
    }
    List<TypedRow> rows = new ArrayList<>(groups.size());
    groups.forEach((key, group) -> rows.add(row(key, group.values())));
    return rows;
  }

  private TypedRow row(RowKey key, Collection<Batch.Sample> samples) {
    int size = 2 * samples.size();
    var row =
        new TypedRow(
            key.device,
            false,
            key.timestamp,
            new ArrayList<>(size),
            new ArrayList<>(size),
            new ArrayList<>(size));
    for (Batch.Sample sample : samples) {
      if (sample.type() != null) {
        add(
            row,
            sample.variable().measurement(),
            sample.type(),
            sample.type() == TSDataType.TIMESTAMP
                ? Ticks.toTimestamp((Long) sample.value(), precision)
                : sample.value());
      }
      add(row, sample.variable().quality(), TSDataType.INT32, sample.quality());
    }
    return row;
  }

  private static void add(TypedRow row, String name, TSDataType type, Object value) {
    row.measurements().add(name);
    row.types().add(type);
    row.values().add(value);
  }

  private TypedRow ownRow(String name, long time, TSDataType type, Object value) {
    return new TypedRow(
        path,
        false,
        Ticks.toTimestamp(time, precision),
        List.of(name),
        List.of(type),
        List.of(value));
  }

  private List<Batch.Sample> marksOf(List<Batch.Hole> holes) throws IOException {
    try (Session session = open(sessions)) {
      return new SampleReader(session).marksOf(holes);
    } catch (StatusException e) {
      throw unreadable(e);
    }
  }

  @Override
  public List<Batch.Sample> read(List<StoredSamples.Lookup> lookups) throws IOException {
    try (Session session = open(sessions)) {
      return new SampleReader(session).read(lookups);
    } catch (StatusException e) {
      throw unreadable(e);
    }
  }

  @Override
  public List<Batch.Sample> latest(List<Variable> variables) throws IOException {
    try (Session session = open(sessions)) {
      return new SampleReader(session).latest(variables);
    } catch (StatusException e) {
      throw unreadable(e);
    }
  }

  private static IOException unreadable(StatusException cause) {
    return new IOException("cannot read the last points: " + cause.getMessage(), cause);
  }

  @Override
  public void deselect(Variable variable) {
    sessions.deselect(variable.series());
  }

  @Override
  public void mark(SortedMap<Long, Boolean> online) throws IOException {
    queue.writeDurably(
        List.of(),
        online.entrySet().stream()
            .map(one -> ownRow(Quality.ONLINE, one.getKey(), TSDataType.BOOLEAN, one.getValue()))
            .toList(),
        /* atOnce= */ true);
  }

  @Override
  public Set<Variable> setUnits(Map<Variable, String> units) {
    Map<String, Variable> bySeries =
        units.keySet().stream().collect(Collectors.toMap(Variable::series, one -> one));
    Set<Variable> existing = new HashSet<>();
    try (Session session = open(sessions)) {
      for (SeriesInfo series : session.schema().findSeries(path + ".**")) {
        Variable variable = bySeries.get(series.key().path());
        if (variable != null) {
          setUnit(session, series, units.get(variable));
          existing.add(variable);
        }
      }
    } catch (StatusException e) {
      LOG.warn("Cannot set the units below {} before the next search: {}", path, e.getMessage());
    }
    return existing;
  }

  private static void setUnit(Session session, SeriesInfo series, String unit)
      throws StatusException {
    if (!unit.equals(series.properties().attributes().get(UNIT))
        && !series.properties().tags().containsKey(UNIT)) {
      session
          .schema()
          .alterSeries(
              series.key().path(),
              new SeriesStatement.Alteration.Upsert(null, Map.of(), Map.of(UNIT, unit)));
    }
  }
}
