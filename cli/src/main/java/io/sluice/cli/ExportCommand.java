package io.sluice.cli;

import io.sluice.cli.dump.BadColumnsException;
import io.sluice.cli.dump.CsvExport;
import io.sluice.cli.dump.ExportFormat;
import io.sluice.cli.dump.ExportLayout;
import io.sluice.cli.dump.ExportTarget;
import io.sluice.cli.dump.ParquetExport;
import io.sluice.cli.dump.ParquetTimes;
import io.sluice.cli.dump.TsFileExport;
import io.sluice.cli.server.Answer;
import io.sluice.cli.server.RefusedException;
import io.sluice.cli.server.ResultRows;
import io.sluice.cli.server.ServerAddress;
import io.sluice.cli.server.ServerConnection;
import io.sluice.cli.server.UnreachableException;
import io.sluice.cli.statement.StatementSplitter;
import io.sluice.cli.statement.StatementText;
import io.sluice.cli.time.ElapsedClock;
import io.sluice.cli.value.TimeText;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.value.Quality;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code export}: a query's rows as a CSV file, a Parquet file or a TsFile. */
@Command(
    name = "export",
    separator = " ",
    sortOptions = false,
    description = {
      "Write the rows of a query as CSV, with the types in the header.",
      "The import command reads the file without further options.",
      "With --format parquet, write a file for DuckDB, pandas or Spark.",
      "With --format tsfile, write a file that LOAD reads in IoTDB and in Sluice."
    })
final class ExportCommand implements Callable<Integer> {
  private static final Set<String> OWN_OUTPUT =
      Set.of("-", "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1");

  @ParentCommand private Cli cli;
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "QUERY", description = "One statement that returns rows.")
  private String query;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description = {
        "The output file (default: standard output). An existing file is replaced"
            + " when the export is complete; a pipe or device is written directly."
      })
  private Path target;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "csv, parquet or tsfile (default: by the extension of the file, or else csv).")
  private ExportFormat format;

  @Option(
      names = "--time-unit",
      paramLabel = "UNIT",
      description =
          "For Parquet: ms, us, ns, or integer for plain numbers (default: the server's precision).")
  private ParquetTimes.Unit timeUnit;

  @Option(
      names = "--tsfile-version",
      paramLabel = "N",
      defaultValue = "3",
      description = "3: for IoTDB 1.x and 2.x (default); 4: for IoTDB 2.x only.")
  private int tsFileVersion;

  @Option(
      names = "--layout",
      paramLabel = "LAYOUT",
      defaultValue = "time",
      description = "time: one column per series (default); device: one line per time and device.")
  private ExportLayout layout;

  @Option(
      names = "--spreadsheet",
      description = "For spreadsheets: values such as =1+1 remain text there and after an import.")
  private boolean forSpreadsheets;

  @Option(
      names = "--no-gaps",
      description =
          "Write only the rows of the query, without the qualities, the @online series and the"
              + " values at the start of the range that HOLD needs.")
  private boolean noGaps;

  @Override
  public Integer call() {
    ServerAddress address = cli.address();
    String statement = statement();
    if (format == null) {
      format = ExportFormat.ofFile(targetName());
    }
    checkOptions();
    if (targetName().matches("(?is).*\\.(gz|gzip|zip|zst|bz2|xz|xlsx?|json)")) {
      cli.console()
          .err()
          .println("WARN: the file is plain " + format + " despite its extension. See --format.");
    }
    Map<String, String> settings = noGaps ? Map.of() : Map.of(Quality.EXPORT_OPTION, "true");
    try (ServerConnection connection = ServerConnection.open(address, settings)) {
      Answer answer = connection.execute(statement, address.zone());
      if (!(answer instanceof Answer.Rows withRows)) {
        return failed("the statement was executed, but it returns no rows to export");
      }
      if (!withRows.note().isEmpty()) {
        cli.console().err().println("Note: " + withRows.note());
      }
      try (ResultRows rows = withRows.rows();
          ExportTarget to = toStandardOutput() ? standardOutput() : ExportTarget.file(target)) {
        if (format == ExportFormat.TSFILE) {
          exportTsFile(rows, to, address);
        } else if (format == ExportFormat.PARQUET) {
          exportParquet(rows, to, connection.precision());
        } else {
          exportCsv(rows, to, new TimeText(address.zone(), connection.precision()));
        }
        return ExitStatus.OK;
      }
    } catch (BadColumnsException | RefusedException | UnreachableException e) {
      return failed(e.getMessage());
    } catch (IOException e) {
      return failed("cannot write " + targetName() + ": " + FileReason.of(e));
    }
  }

  private void checkOptions() {
    requireFormat("--layout", format != ExportFormat.TSFILE, "csv or parquet");
    requireFormat("--time-unit", format == ExportFormat.PARQUET, "parquet");
    requireFormat("--spreadsheet", format == ExportFormat.CSV, "csv");
    requireFormat("--tsfile-version", format == ExportFormat.TSFILE, "tsfile");
    if (format != ExportFormat.CSV && target == null) {
      String name = format.name().toLowerCase(Locale.ROOT);
      throw new ParameterException(
          spec.commandLine(), "--format " + name + " requires --to FILE." + name);
    }
    if (tsFileVersion != TsFileExport.VERSION_3 && tsFileVersion != TsFileExport.VERSION_4) {
      throw new ParameterException(spec.commandLine(), "--tsfile-version must be 3 or 4");
    }
  }

  private void requireFormat(String option, boolean applies, String formats) {
    if (!applies && spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw new ParameterException(spec.commandLine(), option + " requires --format " + formats);
    }
  }

  private void exportCsv(ResultRows rows, ExportTarget to, TimeText times)
      throws IOException, BadColumnsException, RefusedException, UnreachableException {
    CsvExport export = new CsvExport(layout, forSpreadsheets, times);
    long lines = export.run(rows, to);
    report("Exported " + lines + " lines to " + targetName() + ".");
    warnOfFormulas(export.formulas());
  }

  private void exportParquet(ResultRows rows, ExportTarget to, TimePrecision precision)
      throws IOException, BadColumnsException, RefusedException, UnreachableException {
    var times = new ParquetTimes(precision, Optional.ofNullable(timeUnit));
    ParquetExport export = new ParquetExport(layout, times, Runtime.getRuntime().maxMemory());
    long written;
    try (ProgressLine line =
        new ProgressLine(cli.console().err(), cli.console().liveErrors(), ElapsedClock.SYSTEM)) {
      written =
          export.run(
              rows,
              to,
              count ->
                  line.show(
                      () ->
                          String.format(
                              Locale.ROOT, "exporting %s  %,d rows", targetName(), count)));
    } catch (ArithmeticException e) {
      throw new BadColumnsException(
          "A timestamp is outside the range of the --time-unit. Choose a coarser one.");
    }
    report("Exported " + written + " rows to " + targetName() + ".");
    times.warning().ifPresent(warning -> cli.console().err().println("WARN: " + warning));
    if (export.invalidTexts() > 0) {
      cli.console()
          .err()
          .println(
              "WARN: texts that are not valid UTF-8: "
                  + export.invalidTexts()
                  + ". The file contains U+FFFD in place of the invalid bytes. To keep them, select CAST(... AS BLOB).");
    }
  }

  private void exportTsFile(ResultRows rows, ExportTarget to, ServerAddress address)
      throws IOException, BadColumnsException, RefusedException, UnreachableException {
    TsFileExport export = new TsFileExport(address, tsFileVersion);
    long points = export.run(rows, to);
    report("Exported " + points + " points to " + targetName() + ".");
    if (export.needsVersion4()) {
      cli.console()
          .err()
          .println(
              "WARN: IoTDB 2.x sorts these devices differently from IoTDB 1.x and can overlook some"
                  + " of them in this file. For IoTDB 2.x, export with --tsfile-version 4.");
    }
  }

  /**
   * Whether to write to standard output, also when it is named like a file: opened as one it would
   * be overwritten.
   */
  private boolean toStandardOutput() {
    return target == null || OWN_OUTPUT.contains(target.normalize().toString());
  }

  private void warnOfFormulas(long count) {
    if (count > 0) {
      cli.console()
          .err()
          .println(
              "WARN: texts that start with =, +, - or @: "
                  + count
                  + ". A spreadsheet would run them as formulas. To open the file in one, export"
                  + " it with --spreadsheet.");
    }
  }

  private ExportTarget standardOutput() {
    return ExportTarget.stream(cli.console().data());
  }

  private String targetName() {
    return toStandardOutput() ? "standard output" : target.toString();
  }

  /** Prints where it does not mix with exported lines. */
  private void report(String text) {
    (toStandardOutput() ? cli.console().err() : cli.console().out()).println(text);
  }

  private String statement() {
    StatementSplitter splitter = new StatementSplitter();
    List<StatementText> statements = new ArrayList<>(splitter.read(query));
    splitter.finish().ifPresent(statements::add);
    if (statements.size() != 1) {
      throw new ParameterException(spec.commandLine(), "exactly one statement can be exported");
    }
    return statements.get(0).text();
  }

  private int failed(String text) {
    cli.console().err().println("Msg: " + text);
    return ExitStatus.FAILED;
  }
}
