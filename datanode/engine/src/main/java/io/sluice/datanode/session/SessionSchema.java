package io.sluice.datanode.session;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Permission;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.rights.Need;
import io.sluice.datanode.rights.Operation;
import io.sluice.datanode.rights.StatementNeeds;
import io.sluice.datanode.statement.AuditLog;
import io.sluice.datanode.statement.UserView;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.statement.schema.SchemaStatements;
import io.sluice.datanode.template.TemplateStatements;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.TemplateStatement;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.RowBlocks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The operations of one {@link Session} on series, databases and templates, for protocols that have
 * calls for them besides SQL. Each needs the same privileges as the corresponding statement. Paths
 * are as the client sent them; definitions of series come from {@link Sessions#definitions}.
 */
public final class SessionSchema {
  /** Limit of a list of names, which is held in memory and sent in one reply. */
  private static final int NAMES_BYTES_MAX = 24 << 20;

  private final Session.Authorizer authorizer;
  private final Lister lister;
  private final String user;
  private final AuditLog audit;

  /** Lists series within the memory that the node has for such lists. */
  @FunctionalInterface
  interface Lister {
    List<SeriesInfo> list(PathPattern pattern, Need need) throws StatusException;
  }

  SessionSchema(Session.Authorizer authorizer, Lister lister, String user, AuditLog audit) {
    this.audit = audit;
    this.authorizer = authorizer;
    this.lister = lister;
    this.user = user;
  }

  /** Creates series of one device, all or none. */
  public WriteOutcome createSeries(List<SeriesInfo> series) throws StatusException {
    Need.Paths paths =
        () -> series.stream().map(one -> PathPattern.parse(one.key().path())).toList();
    return authorizer.authorize(Need.creatingSeries(paths)).schema().createSeries(series);
  }

  /** Changes the alias, the tags or the attributes of a series. */
  public void alterSeries(String path, SeriesStatement.Alteration alteration)
      throws StatusException {
    var alter = new SeriesStatement.Alter(PathPattern.split(LegalPath.of(path)), alteration);
    authorizer.authorize(StatementNeeds.of(alter, user)).schema().execute(alter);
  }

  /** Returns the series that match a pattern and that the user may list, ordered by path. */
  public List<SeriesInfo> findSeries(String path) throws StatusException {
    PathPattern pattern = LegalPath.pattern(path);
    return lister.list(pattern, Need.seeing(Operation.LIST_SERIES, () -> List.of(pattern)));
  }

  /** Like {@link #findSeries}, but omits the series whose points the user may not read. */
  public List<SeriesInfo> findReadableSeries(String path) throws StatusException {
    PathPattern pattern = LegalPath.pattern(path);
    return lister.list(pattern, Need.listingReadable(pattern));
  }

  /**
   * Deletes the series that match. A pattern that matches nothing does not stop the others.
   *
   * @return one outcome for each distinct path, in order
   */
  public List<WriteOutcome> deleteSeries(List<String> paths) throws StatusException {
    return deleteMatchingSeries(distinctPatterns(paths));
  }

  /** Like {@link #deleteSeries}, for parsed patterns. */
  public List<WriteOutcome> deleteMatchingSeries(List<PathPattern> patterns)
      throws StatusException {
    return audit.call("DELETE TIMESERIES " + patterns, () -> deleteEach(patterns));
  }

  private List<WriteOutcome> deleteEach(List<PathPattern> patterns) throws StatusException {
    SchemaStatements schema = authorize(Operation.DROP_SERIES, patterns).schema();
    List<WriteOutcome> outcomes = new ArrayList<>();
    for (PathPattern pattern : patterns) {
      try {
        schema.deleteSeries(List.of(pattern));
        outcomes.add(WriteOutcome.DONE);
      } catch (StatusException e) {
        boolean missing = e.code() == StatusCode.PATH_NOT_EXIST;
        String text = missing ? "Path [%s] does not exist".formatted(pattern) : e.getMessage();
        outcomes.add(new WriteOutcome(e.code(), text, false));
      }
    }
    return outcomes;
  }

  /** Like {@link #deleteData}, but first rejects bounds that are probably in another unit. */
  public void deleteCheckedRange(List<String> paths, TimeRange times) throws StatusException {
    List<PathPattern> patterns = distinctPatterns(paths);
    authorize(Operation.DELETE_POINTS, patterns).schema().rejectMistakenBounds(patterns, times);
    deleteData(patterns, times);
  }

  /** Deletes the points of the matching series in a time range. */
  public void deleteData(List<PathPattern> patterns, TimeRange times) throws StatusException {
    audit.run(
        "DELETE FROM %s WHERE time BETWEEN %d AND %d"
            .formatted(patterns, times.first(), times.last()),
        () -> authorize(Operation.DELETE_POINTS, patterns).schema().deleteData(patterns, times));
  }

  /** Creates a database with the default settings. */
  public void createDatabase(String path) throws StatusException {
    authorizer
        .authorize(Need.on(Privilege.CREATE_DATABASE, () -> List.of(LegalPath.pattern(path))))
        .databases()
        .create(path);
  }

  /** Deletes the databases that match. */
  public void deleteDatabases(List<String> paths) throws StatusException {
    List<PathPattern> patterns = distinctPatterns(paths);
    audit.run(
        "DELETE DATABASE " + patterns,
        () -> authorize(Privilege.DELETE_DATABASE, patterns).databases().delete(patterns, false));
  }

  /** Creates a template. */
  public void createTemplate(String name, boolean aligned, List<SeriesSpec> series)
      throws StatusException {
    templates(Need.of(Privilege.UPDATE_TEMPLATE)).create(name, aligned, series);
  }

  /** Adds series to a template and to the devices that use it. */
  public void extendTemplate(String name, List<SeriesSpec> series) throws StatusException {
    templates(Need.of(Operation.ALTER_TEMPLATE)).extend(name, series);
  }

  /** Drops a template that is not set on any path. */
  public void dropTemplate(String name) throws StatusException {
    execute(new TemplateStatement.Drop(name));
  }

  /** Sets a template on a path. */
  public void setTemplate(String name, String path) throws StatusException {
    execute(new TemplateStatement.Set(name, PathPattern.split(LegalPath.of(path))));
  }

  /** Removes a template from a path. */
  public void unsetTemplate(String name, String path) throws StatusException {
    execute(new TemplateStatement.Unset(name, PathPattern.split(LegalPath.of(path))));
  }

  /** Creates, for each device, the series of the template that is set on its path. */
  public void activateTemplates(List<String> devicePaths) throws StatusException {
    List<String> devices = new ArrayList<>();
    for (String device : devicePaths) {
      devices.add(LegalPath.of(device));
    }
    templates(Need.applyingTemplates(devices.stream().map(PathPattern::parse).toList()))
        .use(devices);
  }

  /** Executes a SHOW statement about templates and returns the first column of its result. */
  public List<String> showTemplates(TemplateStatement show) throws StatusException {
    List<String> names = new ArrayList<>();
    long bytes = 0;
    try (RowBlocks blocks = ((StatementResult.Rows) execute(show)).blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (int i = 0; i < block.getPositionCount(); i++) {
          byte[] name = block.getColumn(0).getBinary(i).getValues();
          names.add(new String(name, StandardCharsets.UTF_8));
          bytes += name.length;
        }
        if (bytes > NAMES_BYTES_MAX) {
          throw new StatusException(
              StatusCode.UNSUPPORTED,
              "Too many paths match for one response. Use a SHOW statement instead.");
        }
      }
    }
    return names;
  }

  private StatementResult execute(TemplateStatement statement) throws StatusException {
    return templates(StatementNeeds.of(statement, user)).execute(statement);
  }

  private TemplateStatements templates(Need need) throws StatusException {
    return authorizer.authorize(need).templates();
  }

  private UserView authorize(Permission privilege, List<PathPattern> patterns)
      throws StatusException {
    return authorizer.authorize(Need.on(privilege, () -> patterns));
  }

  private static List<PathPattern> distinctPatterns(List<String> paths) throws StatusException {
    return LegalPath.patterns(paths.stream().distinct().toList());
  }
}
