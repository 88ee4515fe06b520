package io.sluice.datanode.session;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.device.NodeReadings;
import io.sluice.common.memory.HeapBudget;
import io.sluice.common.net.LogText;
import io.sluice.common.net.RefusalLog;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.statement.AuditLog;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.statement.UserViews;
import io.sluice.datanode.statement.running.QueryLimit;
import io.sluice.datanode.statement.running.RunningQueries;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import io.sluice.datanode.write.DefaultStorage;
import io.sluice.storage.read.QueryMemory;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs clients in, whichever protocol they use. Thread-safe. */
public final class Sessions {
  private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);
  private static final int LOGGED_NAME_CHARS_MAX = 64;

  private final Services services;
  private final Options options;
  private final SeriesDefinitions definitions;
  private final SessionLimiter limiter;
  private final RejectedWrites rejectedWrites;
  private final RefusalLog refusedLogins;
  private final MonotonicClock clock;
  private final HeapBudget decoding;
  private final HeapBudget executing;

  /** The parts of the engine that sessions use. */
  public record Services(
      Credentials credentials,
      StatementExecutor statements,
      UserViews views,
      SavedViewStore savedViews,
      DefaultStorage storage,
      RunningQueries running,
      QueryLimit limit,
      QueryMemory memory,
      Supplier<TimePrecision> precision,
      NodeReadings readings) {}

  /**
   * The limits of sessions.
   *
   * @param sessionsMax number of clients that may be logged in at once
   * @param cursorIdleMs time without a read after which a cursor is closed
   * @param heapBytes the heap from which the limits of requests follow
   */
  public record Options(int sessionsMax, long cursorIdleMs, long heapBytes) {
    /** Creates the limits for the heap of this process. */
    public Options(int sessionsMax, long cursorIdleMs) {
      this(sessionsMax, cursorIdleMs, Runtime.getRuntime().maxMemory());
    }
  }

  /** Creates the API and registers its metrics. */
  public Sessions(
      Services services, Options options, MeterRegistry registry, MonotonicClock clock) {
    this.services = services;
    this.options = options;
    this.definitions = new SeriesDefinitions(services.storage());
    this.limiter = new SessionLimiter(options.sessionsMax(), clock);
    this.rejectedWrites = new RejectedWrites(registry, clock);
    this.refusedLogins = new RefusalLog(clock);
    this.clock = clock;
    this.decoding = RequestCosts.budget(options.heapBytes());
    this.executing = RequestCosts.budget(options.heapBytes());
  }

  /**
   * Opens a session, which the caller must close. Checking the password can take tens of
   * milliseconds.
   *
   * @param user as the client sent it; may be null, like {@code password}
   * @param address of the client, without a port
   * @param zone in which the session reads and shows dates
   * @throws StatusException 801 for a wrong name or password, 301 if too many sessions are open
   */
  public Session logIn(String user, String password, String address, ZoneId zone)
      throws StatusException {
    Account account;
    try {
      account = services.credentials().login(user, password, address);
    } catch (StatusException e) {
      String name = LogText.sanitize(user, LOGGED_NAME_CHARS_MAX);
      if (refusedLogins.isNews(address + " " + name)) {
        LOG.warn(
            "Login of '{}' from {} refused: {} (logged at most once a minute)",
            name,
            address,
            e.getMessage());
      }
      throw e;
    }
    limiter.acquire();
    return open(account, address, zone, limiter::release);
  }

  /**
   * Opens a session for an IoTDB sender whose connection the receiver has admitted and counted.
   *
   * @param user null for none
   */
  public Session logInSender(String user, String password, String address) throws StatusException {
    Account account =
        user == null
            ? Account.ANONYMOUS_SENDER
            : services.credentials().login(user, password, address);
    return open(account, address, ZoneOffset.UTC, () -> {});
  }

  /**
   * Returns whether a user exists and can do no more than add points, series and databases. Does
   * not block.
   */
  public boolean canOnlyWrite(String user) {
    return services.views().canOnlyWrite(Account.named(user));
  }

  /** Opens a session for the node itself, as a user whom its configuration names. */
  public Session actAs(String user, String address) throws StatusException {
    Account account =
        services
            .credentials()
            .find(user)
            .orElseThrow(
                () ->
                    new StatusException(
                        StatusCode.USER_NOT_EXIST, "User " + user + " does not exist"));
    return open(account, address, ZoneOffset.UTC, () -> {});
  }

  private Session open(Account account, String address, ZoneId zone, Runnable onClose) {
    return new Session(
        account,
        zone,
        services,
        executing,
        new OpenCursors(options.cursorIdleMs()),
        rejectedWrites.of(account.name(), address),
        new AuditLog(account.name(), address),
        onClose,
        clock);
  }

  /** Returns the unit of the cluster's timestamps. */
  public TimePrecision precision() {
    return services.precision().get();
  }

  /** Returns the memory for what a protocol builds from a request before it calls a session. */
  public HeapBudget decoding() {
    return decoding;
  }

  /** Returns the validator that creates the series definitions for {@link SessionSchema}. */
  public SeriesDefinitions definitions() {
    return definitions;
  }

  /** Returns what has recently gone wrong with the writes of all sessions. */
  public WriteProblems writeProblems() {
    return rejectedWrites.problems();
  }

  /** Notes that the operator has removed a series from its collector, so its end is no fault. */
  public void deselect(String series) {
    services.readings().deselect(series);
  }
}
