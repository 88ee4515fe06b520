package io.sluice.datanode.provision;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.file.ByteOrderMarks;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.provision.ProvisioningProgress.State;
import io.sluice.datanode.provision.ProvisioningScript.Step;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.FormerDialect;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ClusterStatement;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.statement.TaskStatement;
import io.sluice.storage.read.RowBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A provisioning script that has been checked and has not yet run to its end. */
public final class Provisioning {
  private static final Logger LOG = LoggerFactory.getLogger(Provisioning.class);

  private static final String PROGRESS_FILE = "provisioning";

  /** Errors after which it is unknown whether a statement has taken effect. */
  private static final Set<Integer> OUTCOME_UNKNOWN =
      Set.of(StatusCode.INTERNAL_ERROR, StatusCode.DISPATCH_ERROR, StatusCode.QUERY_TIMEOUT);

  /** Rejections that cannot be caused by an earlier execution of the same statement. */
  private static final Set<Integer> NEVER_FROM_REPEATING =
      Set.of(
          StatusCode.UNSUPPORTED,
          StatusCode.ILLEGAL_PARAMETER,
          StatusCode.ILLEGAL_PATH,
          StatusCode.NO_SUCH_PRIVILEGE,
          StatusCode.SERIES_LIMIT,
          StatusCode.READ_ONLY,
          StatusCode.WRITE_REJECTED,
          StatusCode.PIPESINK_ERROR,
          StatusCode.PIPE_ERROR);

  private final ProvisioningScript script;
  private final Path progressFile;
  private final List<Statement> statements = new ArrayList<>();
  private final List<ZoneId> zones = new ArrayList<>();

  /** The checksum of the first n statements, at index n. */
  private final List<Long> checksums = new ArrayList<>(List.of(0L));

  /** The progress at an earlier start, if the script was started then. */
  private final Optional<ProvisioningProgress> earlier;

  /** Executes one statement as root. */
  @FunctionalInterface
  public interface Executor {
    StatementResult execute(Statement statement, ZoneId zone) throws StatusException;
  }

  /**
   * Reads and checks the node's script. Changes nothing.
   *
   * @return empty if the node has no script, or if the script has already succeeded
   */
  public static Optional<Provisioning> pending(Settings settings, Map<String, String> environment)
      throws ProvisioningException, IOException {
    if (settings.get(Parameters.DN_PROVISIONING_SCRIPT).isEmpty()) {
      return Optional.empty();
    }
    return pending(
        settings.folder(Parameters.DN_PROVISIONING_SCRIPT),
        settings.folder(Parameters.DN_SYSTEM_DIR).resolve(PROGRESS_FILE),
        environment,
        settings.precision());
  }

  static Optional<Provisioning> pending(
      Path scriptFile, Path progressFile, Map<String, String> environment, TimePrecision precision)
      throws ProvisioningException, IOException {
    Optional<ProvisioningProgress> earlier = ProvisioningProgress.read(progressFile);
    if (earlier.isPresent() && earlier.get().state() == State.COMPLETE) {
      return Optional.empty();
    }
    String text;
    try {
      text = ByteOrderMarks.decode(Files.readAllBytes(scriptFile));
    } catch (IOException e) {
      throw new ProvisioningException(
          "cannot read dn_provisioning_script %s as UTF-8 text: %s"
              .formatted(scriptFile, FileTrouble.textOf(e)));
    }
    ProvisioningScript script = new ProvisioningScript(scriptFile.toString(), text, environment);
    return Optional.of(new Provisioning(script, progressFile, earlier, precision));
  }

  private Provisioning(
      ProvisioningScript script,
      Path progressFile,
      Optional<ProvisioningProgress> earlier,
      TimePrecision precision)
      throws ProvisioningException {
    this.script = script;
    this.progressFile = progressFile;
    this.earlier = earlier;
    ZoneId zone = ZoneId.systemDefault();
    CRC32C checksum = new CRC32C();
    for (Step step : script.steps()) {
      Statement statement =
          parse(step, wasAccepted(statements.size()), new TimeBase(zone, precision));
      zone = statement instanceof ClusterStatement.SetTimeZone set ? set.zone() : zone;
      statements.add(statement);
      zones.add(zone);
      checksum.update((step.source() + ";").getBytes(UTF_8));
      checksums.add(checksum.getValue());
    }
    if (earlier.isPresent() && !startsWith(earlier.get())) {
      throw new ProvisioningException(
          ("the first %d statements of the provisioning script have changed since they were"
                  + " executed. Restore them, or delete %s to run the script from its beginning.")
              .formatted(earlier.get().executed(), progressFile));
    }
  }

  private boolean startsWith(ProvisioningProgress progress) {
    return progress.executed() < checksums.size()
        && checksums.get(progress.executed()) == progress.checksum();
  }

  /**
   * Returns whether an earlier start, perhaps of 0.6.0, has accepted a statement. After a failure,
   * the operator may have changed the statements that were not executed.
   */
  private boolean wasAccepted(int index) {
    return earlier
        .filter(one -> index < one.executed() || one.state() == State.RUNNING)
        .isPresent();
  }

  private Statement parse(Step step, boolean accepted, TimeBase base) throws ProvisioningException {
    Statement statement;
    try {
      String sql = accepted ? FormerDialect.withPlainTimes(step.sql()) : step.sql();
      statement = SqlParser.parse(sql, base, WallClock.SYSTEM.now());
    } catch (SqlException e) {
      throw script.error(step.line(), syntaxError(step, base).orElse(e.getMessage()));
    }
    if (statement instanceof TaskStatement.Run) {
      throw script.error(
          step.line(),
          "a provisioning script cannot run a background task, because the node's start must not"
              + " depend on a receiver. Run the statement after the start.");
    }
    return statement;
  }

  /** The parser quotes parts of a statement, so prefer its error for the text without values. */
  private static Optional<String> syntaxError(Step step, TimeBase base) {
    try {
      SqlParser.parse(step.source(), base, WallClock.SYSTEM.now());
      return Optional.empty();
    } catch (SqlException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Executes the statements that have not succeeded yet, and stops at the first failure. */
  public void run(Executor executor) throws ProvisioningException, IOException {
    int first = earlier.map(ProvisioningProgress::executed).orElse(0);
    boolean interrupted = earlier.isPresent() && earlier.get().state() == State.RUNNING;
    LOG.info(
        "provisioning: {} of {} statements are left", statements.size() - first, statements.size());
    for (int index = first; index < statements.size(); index++) {
      save(State.RUNNING, index);
      execute(index, interrupted && index == first, executor);
    }
    save(State.COMPLETE, statements.size());
    LOG.info("provisioning is complete");
  }

  /** Executes a statement; {@code repeated} means that it may have taken effect already. */
  private void execute(int index, boolean repeated, Executor executor)
      throws ProvisioningException, IOException {
    Statement statement = repeated ? idempotent(statements.get(index)) : statements.get(index);
    int line = script.steps().get(index).line();
    try {
      if (executor.execute(statement, zones.get(index)) instanceof StatementResult.Rows rows) {
        drain(rows);
      }
    } catch (StatusException e) {
      String cause = e.code() + ": " + e.getMessage();
      boolean rejected = !OUTCOME_UNKNOWN.contains(e.code());
      if (repeated && rejected && !NEVER_FROM_REPEATING.contains(e.code())) {
        LOG.warn(
            "provisioning skips an interrupted statement that seems to have taken effect: {}",
            script.describe(line, cause));
        return;
      }
      if (rejected && !repeated) {
        save(State.FAILED, index);
      }
      throw script.error(line, cause + " (the next start continues with this statement)");
    }
  }

  /** Pipes and sinks have one status code for all errors, so a repetition must not fail. */
  private static Statement idempotent(Statement statement) {
    if (statement instanceof PipeStatement.Create create) {
      return new PipeStatement.CreateIfAbsent(create);
    } else if (statement instanceof PipeStatement.CreateFromClauses create) {
      return new PipeStatement.CreateFromClauses(create.name(), true, create.clauses());
    } else if (statement instanceof PipeStatement.Drop drop) {
      return new PipeStatement.DropIfPresent(drop.name());
    } else if (statement instanceof PipeSinkStatement.Create create) {
      return new PipeSinkStatement.CreateIfAbsent(create);
    } else if (statement instanceof PipeSinkStatement.Drop drop) {
      return new PipeSinkStatement.DropIfPresent(drop.name());
    }
    return statement;
  }

  private static void drain(StatementResult.Rows rows) throws StatusException {
    try (RowBlocks blocks = rows.blocks()) {
      while (blocks.next() != null) {
        // SELECT INTO writes its points while its result is read.
      }
    }
  }

  private void save(State state, int executed) throws IOException {
    new ProvisioningProgress(state, executed, checksums.get(executed)).write(progressFile);
  }
}
