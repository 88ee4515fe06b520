package io.sluice.datanode.statement.schema;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.TtlRules;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.statement.pipe.QuarantineLoss;
import io.sluice.datanode.write.SeriesTypes;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.ClusterStatement;
import io.sluice.sql.statement.DatabaseStatement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.tsfile.enums.TSDataType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes statements about databases, and FLUSH. Thread-safe. */
public final class DatabaseStatements {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseStatements.class);

  /** IoTDB's default, shown for compatibility; there are no time partitions here. */
  private static final long TIME_PARTITION_INTERVAL_MS = 604_800_000L;

  /** A larger DATA_REGION_GROUP_NUM is reduced to this. */
  private static final int REGIONS_MAX = 256;

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;
  private final SeriesTypes types;

  public DatabaseStatements(
      ClusterRegions regions, ConfigNodeClient configNode, SeriesTypes types) {
    this.regions = regions;
    this.configNode = configNode;
    this.types = types;
  }

  public StatementResult execute(DatabaseStatement statement) throws StatusException {
    if (statement instanceof DatabaseStatement.Create create) {
      return new StatementResult.Done(create(create.path(), create.attributes()));
    }
    if (statement instanceof DatabaseStatement.Alter alter) {
      return alter(String.join(".", alter.path()), alter.attributes());
    }
    if (statement instanceof DatabaseStatement.Drop drop) {
      return new StatementResult.Done(
          delete(drop.patterns().stream().map(PathPattern::of).toList(), drop.force()));
    }
    if (statement instanceof DatabaseStatement.Show show) {
      PathPattern pattern = PathPattern.of(show.pattern());
      regions.refreshDatabases(List.of(pattern));
      return show(pattern, show.details())
          .slice(show.rows().limit(), show.rows().offset())
          .result();
    }
    PathPattern pattern = PathPattern.of(((DatabaseStatement.Count) statement).pattern());
    regions.refreshDatabases(List.of(pattern));
    int count = matching(pattern).size();
    return new ResultTable().columns(TSDataType.INT32, "count").row(count).result();
  }

  /** Creates a database; returns a warning or an empty text. */
  private String create(List<String> path, List<Attribute> attributes) throws StatusException {
    CreateDatabaseReq request = new CreateDatabaseReq(String.join(".", path), false);
    String note = "";
    for (Attribute attribute : attributes) {
      switch (attribute.name().toUpperCase(Locale.ROOT)) {
        case "SCHEMA_REPLICATION_FACTOR" -> {
          // A region holds its schema beside its data: what is said of the data counts.
          if (!request.isSetDataReplicationFactor()) {
            request.setDataReplicationFactor(positive(attribute));
          }
        }
        case "DATA_REPLICATION_FACTOR" -> request.setDataReplicationFactor(positive(attribute));
        case "TIME_PARTITION_INTERVAL" -> positiveLong(attribute);
        case "TTL" -> request.setTtlMs(positiveLong(attribute));
        case "DATA_REGION_GROUP_NUM" ->
            request.setRegions(Math.min(positive(attribute), REGIONS_MAX));
        case "SCHEMA_REGION_GROUP_NUM" -> note = ignored(attribute);
        default ->
            throw new StatusException(
                StatusCode.UNSUPPORTED, "Unsupported database attribute: " + attribute.name());
      }
    }
    return (create(request) + " " + note).strip();
  }

  /** Accepts a number of region groups, which is a hint for placement, and returns a warning. */
  private static String ignored(Attribute groups) throws StatusException {
    positive(groups);
    return "The number of region groups was ignored: only DATA_REGION_GROUP_NUM of CREATE DATABASE sets the number of regions.";
  }

  /** Changes all attributes or none. */
  private StatementResult alter(String database, List<Attribute> attributes)
      throws StatusException {
    long ttlMs = 0;
    int factor = 0;
    String note = "";
    for (Attribute attribute : attributes) {
      switch (attribute.name().toUpperCase(Locale.ROOT)) {
        case "TTL" -> ttlMs = positiveLong(attribute);
        case "DATA_REPLICATION_FACTOR" -> factor = positive(attribute);
        case "SCHEMA_REGION_GROUP_NUM", "DATA_REGION_GROUP_NUM" -> note = ignored(attribute);
        default ->
            throw new StatusException(
                StatusCode.UNSUPPORTED,
                attribute.name()
                    + " of a database cannot be altered, only its TTL and DATA_REPLICATION_FACTOR");
      }
    }
    regions.refresh();
    List<String> names =
        matching(PathPattern.parse(database)).stream().map(DatabaseInfo::getName).toList();
    if (names.isEmpty()) {
      // The ConfigNode would take the path for a device.
      throw new StatusException(
          StatusCode.DATABASE_NOT_EXIST, "Path [" + database + "] does not exist");
    }
    if (factor != 0) {
      note = (setReplicationFactor(names, factor) + " " + note).strip();
    }
    if (ttlMs != 0) {
      for (String name : names) {
        setTtl(name, ttlMs);
      }
    }
    regions.refresh();
    return new StatementResult.Done(note);
  }

  private String setReplicationFactor(List<String> databases, int factor) throws StatusException {
    Status status = configNode.call(node -> node.setReplicationFactor(databases, factor));
    RemoteFailure.check(status);
    return status.getMessage();
  }

  private void setTtl(String database, long ttlMs) throws StatusException {
    RemoteFailure.check(configNode.call(node -> node.setTtl(database, ttlMs)));
  }

  private static long positiveLong(Attribute attribute) throws StatusException {
    try {
      long ms = Long.parseLong(attribute.value());
      if (ms > 0) {
        return ms;
      }
    } catch (NumberFormatException e) {
      throw notPositive(attribute, e);
    }
    throw notPositive(attribute, null);
  }

  private static int positive(Attribute attribute) throws StatusException {
    try {
      int value = Integer.parseInt(attribute.value());
      if (value > 0) {
        return value;
      }
    } catch (NumberFormatException e) {
      throw notPositive(attribute, e);
    }
    throw notPositive(attribute, null);
  }

  private static StatusException notPositive(Attribute attribute, Exception cause) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR,
        attribute.name() + "=" + attribute.value() + " is not a positive integer",
        cause);
  }

  /** Creates a database for a client call. */
  public void create(String path) throws StatusException {
    create(new CreateDatabaseReq(LegalPath.of(path), false));
  }

  private String create(CreateDatabaseReq request) throws StatusException {
    regions.requireAnnounced();
    Status status = configNode.call(node -> node.createDatabase(request));
    RemoteFailure.check(status);
    regions.refresh();
    if (request.isSetTtlMs() && !hasTtl(request)) {
      setTtlLate(request);
    }
    return status.getMessage();
  }

  private boolean hasTtl(CreateDatabaseReq request) {
    return regions.catalog().getDatabases().stream()
        .anyMatch(
            database ->
                database.getName().equals(request.getName())
                    && database.getTtlMs() == request.getTtlMs());
  }

  /** Sets the TTL afterwards, since a ConfigNode of 0.1.0 ignores it at the creation. */
  private void setTtlLate(CreateDatabaseReq request) throws StatusException {
    try {
      setTtl(request.getName(), request.getTtlMs());
    } catch (StatusException e) {
      throw new StatusException(
          e.code(),
          "Database %s was created, but has no TTL yet; use SET TTL: %s"
              .formatted(request.getName(), e.getMessage()),
          e);
    }
    regions.refresh();
  }

  /**
   * Removes the matching databases with all they hold.
   *
   * @return a warning or an empty text
   * @throws StatusException 508 when a pattern matches none; nothing is removed then
   */
  public String delete(List<PathPattern> patterns, boolean force) throws StatusException {
    regions.refresh();
    Set<String> names = new LinkedHashSet<>();
    for (PathPattern pattern : patterns) {
      List<DatabaseInfo> matching = matching(pattern);
      if (matching.isEmpty()) {
        throw new StatusException(
            StatusCode.PATH_NOT_EXIST, "Path [%s] does not exist".formatted(pattern));
      }
      matching.forEach(database -> names.add(database.getName()));
    }
    QuarantineLoss loss = QuarantineLoss.check(regions, configNode, names, force);
    try {
      RemoteFailure.check(configNode.call(node -> node.deleteDatabases(List.copyOf(names), force)));
      String warning = loss.discard();
      if (!warning.isEmpty()) {
        LOG.warn("DELETE DATABASE {}: {}", names, warning);
      }
      return warning;
    } finally {
      types.forgetAll();
      regions.refresh();
    }
  }

  private List<DatabaseInfo> matching(PathPattern pattern) {
    return regions.catalog().getDatabases().stream()
        .filter(database -> pattern.matches(database.getName()))
        .sorted(Comparator.comparing(DatabaseInfo::getName))
        .toList();
  }

  private ResultTable show(PathPattern pattern, boolean details) {
    ResultTable table =
        new ResultTable()
            .text("Database")
            .columns(TSDataType.INT64, "TTL")
            .columns(TSDataType.INT32, "SchemaReplicationFactor", "DataReplicationFactor")
            .columns(TSDataType.INT64, "TimePartitionInterval");
    if (details) {
      table.columns(
          TSDataType.INT32,
          "SchemaRegionGroupNum",
          "MinSchemaRegionGroupNum",
          "MaxSchemaRegionGroupNum",
          "DataRegionGroupNum",
          "MinDataRegionGroupNum",
          "MaxDataRegionGroupNum");
    }
    TtlRules ttls = TtlStatements.rulesOf(regions.catalog());
    for (DatabaseInfo database : matching(pattern)) {
      List<Object> row = new ArrayList<>();
      row.add(database.getName());
      long ttlMs = ttls.of(database.getName(), database.getTtlMs()).databaseMs();
      row.add(ttlMs == DatabaseTtl.FOREVER ? null : ttlMs);
      row.add(database.getDataReplicationFactor());
      row.add(database.getDataReplicationFactor());
      row.add(TIME_PARTITION_INTERVAL_MS);
      if (details) {
        // Data and schema are in the same regions here, and a database's regions never change.
        row.addAll(Collections.nCopies(3, 0));
        row.addAll(Collections.nCopies(3, database.getRegionIdsSize()));
      }
      table.row(row.toArray());
    }
    return table;
  }

  /** Returns when all earlier writes are in durable files. */
  public StatementResult flush(ClusterStatement.Flush flush) throws StatusException {
    List<String> names = flush.databases().stream().map(path -> String.join(".", path)).toList();
    if (names.isEmpty()) {
      regions.refreshForRead(List.of(PathPattern.ALL));
      names = regions.catalog().getDatabases().stream().map(DatabaseInfo::getName).toList();
    } else {
      for (String name : names) {
        checkExists(name);
      }
    }
    List<CompletableFuture<WriteOutcome>> pending = new ArrayList<>();
    for (String name : names) {
      for (RegionAccess region : regions.regions(name)) {
        pending.add(region.flush().thenApply(WriteOutcome::of));
      }
    }
    for (WriteOutcome outcome : pending.stream().map(CompletableFuture::join).toList()) {
      // The database was dropped meanwhile, so there is nothing to flush.
      if (outcome.code() != StatusCode.DATABASE_NOT_EXIST) {
        outcome.orThrow();
      }
    }
    return new StatementResult.Done();
  }

  private void checkExists(String name) throws StatusException {
    if (!known(name)) {
      regions.refresh();
      if (!known(name)) {
        throw new StatusException(
            StatusCode.DATABASE_NOT_EXIST, "storageGroup " + name + " does not exist");
      }
    }
  }

  private boolean known(String name) {
    return regions.catalog().getDatabases().stream().anyMatch(db -> db.getName().equals(name));
  }
}
