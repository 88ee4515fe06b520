package io.sluice.datanode.session;

import io.sluice.common.memory.HeapBudget;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.held.Reporting;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.rights.Need;
import io.sluice.datanode.rights.Operation;
import io.sluice.datanode.rights.StatementNeeds;
import io.sluice.datanode.statement.AuditLog;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.statement.UserView;
import io.sluice.datanode.statement.running.QueryLimit;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.statement.sender.ReceiptLedger;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.SqlComments;
import io.sluice.sql.SqlParser;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import io.sluice.sql.statement.Statement;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.QueryMemory;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One logged-in client. Every method that reaches data checks the user's current privileges and
 * throws a {@link StatusException} with the code and text for the client: 802 if the session has
 * ended, 803 if a privilege is missing.
 *
 * <p>One thread at a time may use a session and its cursors. Only {@link #hasCursors} and {@link
 * #hasIdleCursors} may be called concurrently. Methods block, so do not call them on an event loop.
 */
public final class Session implements AutoCloseable {
  /** The timeout of a query that may take any time. */
  public static final long NO_TIMEOUT = 0;

  /** The number of cursors that a session may have open. */
  public static final int CURSORS_MAX = 64;

  private static final int TOO_MANY_QUERIES = 717;

  /** Matches an INSERT up to its column list, or a LOAD of files, even if it cannot be parsed. */
  private static final Pattern WRITE =
      Pattern.compile(
          "[\\s\\h]*+(insert\\b[^(]{0,200}|load[\\s\\h]*+['\"].{0,200})", Pattern.CASE_INSENSITIVE);

  private final Account account;
  private final Sessions.Services services;
  private final HeapBudget heap;
  private final OpenCursors cursors;
  private final RejectedWrites.Recorder rejections;
  private final AuditLog audit;
  private final Runnable onClose;
  private final MonotonicClock clock;
  private final SessionWriter writer;
  private final SessionSchema schema;
  private ZoneId zone;
  private boolean passwordSent = true;
  private boolean exports;
  private boolean closed;

  /** Grants the parts of a session access to data. */
  @FunctionalInterface
  interface Authorizer {
    UserView authorize(Need need) throws StatusException;
  }

  Session(
      Account account,
      ZoneId zone,
      Sessions.Services services,
      HeapBudget heap,
      OpenCursors cursors,
      RejectedWrites.Recorder rejections,
      AuditLog audit,
      Runnable onClose,
      MonotonicClock clock) {
    this.account = account;
    this.zone = zone;
    this.services = services;
    this.heap = heap;
    this.cursors = cursors;
    this.rejections = rejections;
    this.audit = audit;
    this.onClose = onClose;
    this.clock = clock;
    this.writer =
        new SessionWriter(
            this::authorize, new WriteValidator(services.storage(), this::zone), heap, rejections);
    this.schema = new SessionSchema(this::authorize, this::list, account.name(), audit);
  }

  /** Returns the operations that write points without SQL. */
  public SessionWriter writer() {
    return writer;
  }

  /** Returns the operations on series, databases and templates that need no SQL. */
  public SessionSchema schema() {
    return schema;
  }

  /** Returns the operations on the views that users have saved in the console. */
  public SessionViews savedViews() throws StatusException {
    requireOpen();
    return new SessionViews(services.savedViews(), account, this::list, audit);
  }

  /** Returns what tells the session's user from an earlier or later one of the same name. */
  public String accountId() {
    return account.id();
  }

  /** Returns the time zone in which the session reads and shows dates. */
  public ZoneId zone() {
    return zone;
  }

  /** Returns the unit of all timestamps and TIMESTAMP values that the session reads or writes. */
  public TimePrecision precision() {
    return services.precision().get();
  }

  /** Changes the time zone for the following statements. */
  public void setZone(ZoneId zone) {
    this.zone = zone;
  }

  /**
   * Notes that the client has sent the token of an earlier login, and not its password. The session
   * can then change no password.
   */
  public void markResumed() {
    passwordSent = false;
  }

  /** Lets the series of each following SELECT take their gaps along, as an export needs it. */
  public void markExporting() {
    exports = true;
  }

  /**
   * Executes one SQL statement. SELECT INTO writes its points when its cursor is first read.
   *
   * @param timeoutMs limit for this call and all reads of the cursor together; zero or less for
   *     none
   */
  public Result execute(String statement, long timeoutMs) throws StatusException {
    String sql = withoutComments(statement);
    try (HeapBudget.Lease lease = heap.lease()) {
      lease.add(cost(sql));
      return run(() -> sql, timeoutMs, () -> plan(sql, context()));
    } catch (StatusException e) {
      recordIfWrite(sql, WriteOutcome.refused(e));
      throw e;
    }
  }

  /**
   * Loads a TsFile that a sender has transferred, with the deletion file beside it. Unlike LOAD,
   * this needs only the privilege to insert into the file's series.
   */
  public void loadReceived(Path tsFile) throws StatusException {
    requireOpen();
    services.statements().loads().loadReceived(tsFile, writer::authorizeSeries);
  }

  /** Returns the receipts by which a sender's repeated changes are recognized. */
  public ReceiptLedger receipts() {
    return services.statements().receipts();
  }

  /**
   * Returns the path below which the points of an InfluxDB retention policy are stored.
   *
   * @param ownPath see {@link RetentionPolicies#pathOf}
   */
  public String policyPath(String database, String ownPath) throws StatusException {
    authorize(Need.writingBelow(PathPattern.parse(database)));
    return services.statements().policies().pathOf(database, ownPath);
  }

  /** Returns whether a database exists at or below a path. */
  public boolean hasDatabase(String path) throws StatusException {
    return services.statements().policies().hasDatabase(path);
  }

  /** Parses a statement without executing it, and throws if it is malformed. */
  public void checkSyntax(String statement) throws StatusException {
    String sql = withoutComments(statement);
    try (HeapBudget.Lease lease = heap.lease()) {
      lease.add(cost(sql));
      services.statements().parse(sql, new StatementContext(account.name(), zone));
    }
  }

  private static String withoutComments(String sql) {
    return sql == null ? null : SqlComments.blank(sql);
  }

  /** The parser rejects a missing or overlong statement before it builds anything. */
  private static long cost(String sql) {
    return sql == null || sql.length() > SqlParser.STATEMENT_CHARS_MAX
        ? 0
        : RequestCosts.ofRowsIn(sql)
            + (WRITE.matcher(sql).lookingAt() ? 0 : RequestCosts.ofTree(sql));
  }

  private StatementContext context() {
    return new StatementContext(
        account,
        zone,
        this::setZone,
        cause -> rejections.record("LOAD", 1, WriteOutcome.refused(cause)),
        audit,
        passwordSent,
        exports);
  }

  private StatementResult plan(String sql, StatementContext context) throws StatusException {
    StatementExecutor executor = services.statements();
    Statement statement = executor.parse(sql, context);
    if (!(statement instanceof SelectInto)) {
      return executor.execute(sql, statement, context);
    }
    Consumer<StatusException> onFailure =
        cause -> rejections.record("SELECT INTO", 1, WriteOutcome.refused(cause));
    try {
      StatementResult.Rows rows = (StatementResult.Rows) executor.execute(sql, statement, context);
      return new StatementResult.Rows(
          rows.columns(),
          rows.withTime(),
          new WatchedBlocks(rows.blocks(), onFailure),
          rows.note());
    } catch (StatusException e) {
      onFailure.accept(e);
      throw e;
    }
  }

  /**
   * Executes statements that return no rows. A failed statement does not stop the others.
   *
   * @return one outcome for each statement, in order
   */
  public List<WriteOutcome> executeBatch(List<String> statements) throws StatusException {
    List<String> sqls = statements.stream().map(Session::withoutComments).toList();
    List<WriteOutcome> outcomes;
    try (QueryMemory.Share memory = services.memory().share();
        HeapBudget.Lease lease = heap.lease()) {
      requireOpen();
      lease.add(
          RequestCosts.ofRows(sqls.size()) + sqls.stream().mapToLong(Session::costInBatch).sum());
      outcomes = memory.run(() -> services.statements().executeBatch(sqls, context()));
    } catch (StatusException e) {
      sqls.forEach(sql -> recordIfWrite(sql, WriteOutcome.refused(e)));
      throw e;
    }
    for (int i = 0; i < sqls.size(); i++) {
      recordIfWrite(sqls.get(i), outcomes.get(i));
    }
    return outcomes;
  }

  /** A batch keeps the rows of its statements, but not their parse trees. */
  private static long costInBatch(String sql) {
    return sql == null ? 0 : RequestCosts.ofRowsIn(sql);
  }

  private void recordIfWrite(String sql, WriteOutcome outcome) {
    if (!outcome.done() && sql != null) {
      Matcher write = WRITE.matcher(sql);
      if (write.lookingAt()) {
        rejections.record(write.group(1), 1, outcome);
      }
    }
  }

  /**
   * Selects the points of series in a time range.
   *
   * @param paths of series; wildcards are allowed
   * @param timeoutMs as for {@link #execute}
   */
  public Result selectRows(List<String> paths, TimeRange times, long timeoutMs)
      throws StatusException {
    return run(
        () -> "rows of " + paths,
        timeoutMs,
        () -> {
          List<PathPattern> patterns = LegalPath.patterns(paths);
          return authorize(Need.reading(() -> patterns)).queries().rows(patterns, times);
        });
  }

  /**
   * Selects the last point of each series, unless it is older than {@code from}.
   *
   * @param paths of series; wildcards are allowed
   * @param timeoutMs as for {@link #execute}
   */
  public Result selectLast(List<String> paths, long from, long timeoutMs) throws StatusException {
    return run(
        () -> "last points of " + paths,
        timeoutMs,
        () -> {
          List<PathPattern> patterns = LegalPath.patterns(paths);
          return authorize(Need.reading(() -> patterns)).queries().last(patterns, from);
        });
  }

  /**
   * Executes a query that a protocol has built, so that no name has to be quoted. It gets no note.
   *
   * @param description what SHOW QUERIES lists
   * @param timeoutMs as for {@link #execute}
   */
  public Cursor select(Select select, String description, long timeoutMs) throws StatusException {
    return (Cursor)
        run(
            () -> description,
            timeoutMs,
            () ->
                authorize(StatementNeeds.of(select, account.name()))
                    .queries()
                    .select(select, zone));
  }

  /**
   * Returns how some series report, by the paths that exist.
   *
   * @param forTable whether to omit the series that a table does not hold
   * @param timeoutMs as for {@link #execute}
   */
  public Map<String, Reporting> reporting(List<PathPattern> paths, boolean forTable, long timeoutMs)
      throws StatusException {
    try (var call = new QueryResources(services, () -> "sampling of series", timeoutMs, clock)) {
      return call.timed(
          () -> authorize(Need.reading(() -> paths)).queries().reporting(paths, forTable));
    }
  }

  /** Runs a statement that SHOW QUERIES lists as {@code text} once it reads rows. */
  private Result run(
      Supplier<String> text, long timeoutMs, QueryLimit.Work<StatementResult> planner)
      throws StatusException {
    requireOpen();
    QueryResources query = new QueryResources(services, text, timeoutMs, clock);
    Cursor cursor = null;
    try {
      StatementResult result = query.timed(planner);
      if (result instanceof StatementResult.Rows rows) {
        cursor = openCursor(rows, query);
        return cursor;
      }
      if (result instanceof StatementResult.ZoneSet set) {
        zone = set.zone();
      }
      return new Result.Done(result instanceof StatementResult.Done done ? done.note() : "");
    } finally {
      if (cursor == null) {
        query.close();
      }
    }
  }

  private List<SeriesInfo> list(PathPattern pattern, Need need) throws StatusException {
    try (var call = new QueryResources(services, () -> "series of " + pattern, NO_TIMEOUT, clock)) {
      return call.timed(() -> authorize(need).schema().find(pattern));
    }
  }

  private Cursor openCursor(StatementResult.Rows rows, QueryResources query)
      throws StatusException {
    if (cursors.size() >= CURSORS_MAX) {
      rows.blocks().close();
      throw new StatusException(
          TOO_MANY_QUERIES, "the session has %d queries open already".formatted(CURSORS_MAX));
    }
    Cursor cursor = new Cursor(this, cursors, rows, query, clock);
    cursors.add(cursor);
    return cursor;
  }

  /**
   * Checks a global privilege, for information that a protocol has from another source than SQL.
   */
  public void require(Privilege privilege) throws StatusException {
    authorize(Need.of(privilege));
  }

  /** Like {@link #require}, for any of the privileges that allow SHOW CLUSTER. */
  public void requireShowCluster() throws StatusException {
    authorize(Need.of(Operation.SHOW_CLUSTER));
  }

  /** Returns whether the user has a privilege on all paths. */
  public boolean has(Privilege privilege) throws StatusException {
    requireOpen();
    return services.views().everywhere(account, privilege);
  }

  private UserView authorize(Need need) throws StatusException {
    requireOpen();
    return services.views().allowed(account, need);
  }

  /** Returns whether the session can be used. If its user was dropped, this closes the session. */
  public boolean checkOpen() {
    if (!closed && !services.credentials().knows(account)) {
      close();
    }
    return !closed;
  }

  void requireOpen() throws StatusException {
    if (!checkOpen()) {
      throw services.credentials().knows(account)
          ? new StatusException(StatusCode.NOT_LOGGED_IN, "The session is closed. Log in again.")
          : account.dropped();
    }
  }

  /** Returns whether a cursor is open. While one is, check {@link #hasIdleCursors} regularly. */
  public boolean hasCursors() {
    return cursors.any();
  }

  /** Returns whether {@link #expireIdleCursors} has work to do. Does not block. */
  public boolean hasIdleCursors() {
    return cursors.anyIdle(clock.nowMs());
  }

  /** Releases the files and pages of cursors that are not being read, and closes abandoned ones. */
  public void expireIdleCursors() {
    cursors.expireIdle(clock.nowMs());
  }

  /** Closes all cursors and logs out. Idempotent. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      onClose.run();
      cursors.closeAll();
    }
  }
}
