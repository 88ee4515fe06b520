package io.sluice.cli;

import io.sluice.cli.server.LocalPassword;
import io.sluice.cli.server.ServerAddress;
import io.sluice.cli.server.TrustStore;
import io.sluice.cli.shell.InteractiveShell;
import io.sluice.cli.shell.Outcome;
import io.sluice.cli.shell.OutputFormat;
import io.sluice.cli.shell.ScriptRun;
import io.sluice.cli.shell.StatementRunner;
import io.sluice.cli.time.ElapsedClock;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The command line's entry point: SQL at a prompt, from {@code -e}, from a file or from a pipe; and
 * sub-commands.
 */
@Command(
    name = Cli.NAME,
    description = "SQL at a prompt, or from -e, a file or a pipe; import and export of CSV files.",
    separator = " ",
    sortOptions = false,
    subcommands = {ImportCommand.class, ExportCommand.class},
    versionProvider = Cli.Version.class)
public final class Cli implements Callable<Integer> {
  static final String NAME = "sluice cli";

  private static final String HISTORY_FILE = ".sluice_history";
  private static final int PORT_MAX = 65_535;

  /**
   * The launcher replaces secret arguments, which other users could see in the list of processes,
   * by the name of an environment variable that holds the argument in base64. Such names begin with
   * this.
   */
  private static final String HIDDEN = "SLUICE_ARGUMENT_";

  /** The JVM puts this in place of bytes of an argument that the locale's charset cannot decode. */
  private static final char NOT_DECODED = '\ufffd';

  private final Console console;

  @Spec private CommandSpec spec;

  @Option(
      names = {"-h", "--host"},
      paramLabel = "HOST",
      scope = ScopeType.INHERIT,
      defaultValue = "127.0.0.1",
      description = "Server to connect to (default: 127.0.0.1).")
  private String host;

  @Option(
      names = {"-p", "--port"},
      paramLabel = "PORT",
      scope = ScopeType.INHERIT,
      defaultValue = "6667",
      description = "Its client port (default: 6667).")
  private int port;

  @Option(
      names = {"-u", "--user"},
      paramLabel = "USER",
      scope = ScopeType.INHERIT,
      defaultValue = "root",
      description = "User (default: root).")
  private String user;

  @Option(
      names = {"-pw", "--password"},
      paramLabel = "PASSWORD",
      scope = ScopeType.INHERIT,
      defaultValue = "${env:SLUICE_PASSWORD}",
      description =
          "Password (default: $SLUICE_PASSWORD, else root's at a node of this machine, else root).")
  private String password;

  @Option(
      names = {"-W", "--ask-password"},
      scope = ScopeType.INHERIT,
      description = "Ask for the password at the terminal.")
  private boolean asksPassword;

  @Option(
      names = {"-usessl", "--use-ssl"},
      paramLabel = "true|false",
      arity = "0..1",
      fallbackValue = "true",
      defaultValue = "false",
      scope = ScopeType.INHERIT,
      description = "Connect with TLS; needs -ts.")
  private boolean useSsl;

  @Option(
      names = {"-ts", "--trust-store"},
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description = "PEM, PKCS12 or JKS file with the authority of the server's certificate.")
  private Path trustStore;

  @Option(
      names = {"-tpw", "--trust-store-password"},
      paramLabel = "PASSWORD",
      scope = ScopeType.INHERIT,
      defaultValue = "${env:SLUICE_TRUST_STORE_PASSWORD:-}",
      description = "Password of a PKCS12 or JKS file (default: $SLUICE_TRUST_STORE_PASSWORD).")
  private String trustStorePassword;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      scope = ScopeType.INHERIT,
      description = "Zone of the session, such as +08:00 or Europe/Berlin (default: the system's).")
  private String timeZone;

  @Option(
      names = "--connect-timeout-ms",
      paramLabel = "MS",
      scope = ScopeType.INHERIT,
      defaultValue = "10000",
      description = "How long to wait for the connection (default: 10000).")
  private int connectTimeoutMs;

  @Option(
      names = "-e",
      paramLabel = "STATEMENTS",
      description = "Run these statements, separated by ;, and exit.")
  private String statements;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Run the statements in this file and exit.")
  private Path script;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "table",
      description =
          "table (default), or csv or json, which print only the rows to standard output.")
  private OutputFormat format;

  @Option(names = "--keep-going", description = "Continue a script after a statement fails.")
  private boolean keepGoing;

  @Option(
      names = "--help",
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help.")
  private boolean help;

  @Option(names = "--version", versionHelp = true, description = "Show the version.")
  private boolean version;

  Cli(Console console) {
    this.console = console;
  }

  /** Runs the arguments and ends the process with the exit status. */
  public static void main(String[] arguments) {
    System.setProperty("logback.configurationFile", "io/sluice/cli/logback-cli.xml");
    System.exit(run(Console.ofProcess(), asTyped(arguments, System.getenv())));
  }

  static String[] asTyped(String[] arguments, Map<String, String> environment) {
    return Stream.of(arguments)
        .map(
            argument ->
                argument.startsWith(HIDDEN) && environment.containsKey(argument)
                    ? decoded(environment.get(argument))
                    : argument)
        .toArray(String[]::new);
  }

  private static String decoded(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }

  /** Runs the arguments on the process's own streams; returns the exit status. */
  public static int execute(String... arguments) {
    return run(Console.ofProcess(), arguments);
  }

  /** Runs the arguments; returns the exit status. */
  static int run(Console console, String... arguments) {
    if (Stream.of(arguments).anyMatch(argument -> argument.indexOf(NOT_DECODED) >= 0)) {
      console
          .err()
          .println(
              "Msg: the arguments contain characters that the locale cannot represent:"
                  + " set LC_ALL=C.UTF-8");
      console.err().flush();
      return ExitStatus.FAILED;
    }
    int status =
        new CommandLine(new Cli(console))
            .setOut(console.out())
            .setErr(console.err())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setParameterExceptionHandler((e, typed) -> usageError(console, e))
            .setExecutionExceptionHandler(
                (e, commandLine, parsed) -> {
                  console.err().println("Msg: " + e);
                  return ExitStatus.FAILED;
                })
            .execute(arguments);
    console.out().flush();
    console.err().flush();
    return status;
  }

  /** In one line: the list of all options would push it out of sight. */
  private static int usageError(Console console, ParameterException e) {
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    boolean statement =
        e instanceof UnmatchedArgumentException unmatched
            && !unmatched.isUnknownOption()
            && command.equals(NAME);
    console
        .err()
        .println(
            "Msg: %s; %s%s --help lists the options"
                .formatted(e.getMessage(), statement ? "pass SQL with -e; " : "", command));
    return CommandLine.ExitCode.USAGE;
  }

  @Override
  public Integer call() throws IOException {
    if (statements != null && script != null) {
      throw new ParameterException(spec.commandLine(), "-e and -f cannot be used together");
    }
    if (statements != null) {
      return runScript(new StringReader(statements), null);
    }
    if (script == null && console.interactive()) {
      return runShell();
    }
    String name = script == null ? "standard input" : script.toString();
    try {
      if (script == null) {
        // A decoder of its own refuses other encodings; by its name, letters would be replaced.
        return runScript(
            new InputStreamReader(console.in(), StandardCharsets.UTF_8.newDecoder()), name);
      }
      try (Reader reader = Files.newBufferedReader(script, StandardCharsets.UTF_8)) {
        return runScript(reader, name);
      }
    } catch (NoSuchFileException e) {
      console.err().println("Msg: no such file: " + name);
    } catch (CharacterCodingException e) {
      console
          .err()
          .println(
              ("Msg: %s is not in UTF-8. Convert it to UTF-8. Statements before the"
                      + " invalid bytes may have run.")
                  .formatted(name));
    } catch (IOException e) {
      console.err().println("Msg: cannot read " + name + ": " + FileReason.of(e));
    }
    return ExitStatus.FAILED;
  }

  Console console() {
    return console;
  }

  /**
   * The server's address, from the options.
   *
   * @throws ParameterException if the port or the zone is invalid, or an option for TLS is missing
   */
  ServerAddress address() {
    if (port < 1 || port > PORT_MAX) {
      throw new ParameterException(spec.commandLine(), "the port must be 1 to 65535, not " + port);
    }
    if (useSsl != (trustStore != null)) {
      throw new ParameterException(
          spec.commandLine(), "-usessl and -ts FILE must be used together");
    }
    TrustStore trust = useSsl ? new TrustStore(trustStore, trustStorePassword) : null;
    ZoneId zone = timeZone == null ? ZoneId.systemDefault() : zoneOf(timeZone);
    return new ServerAddress(host, port, user, password(), zone, connectTimeoutMs, trust);
  }

  private String password() {
    if (asksPassword) {
      password = typedPassword();
      asksPassword = false;
    }
    if (password == null && user.equals("root")) {
      password = LocalPassword.find(host, port, System.getenv()).orElse(null);
    }
    return password == null ? ServerAddress.DEFAULT_PASSWORD : password;
  }

  private String typedPassword() {
    if (!console.interactive()) {
      throw new ParameterException(
          spec.commandLine(), "-W needs a terminal; set SLUICE_PASSWORD instead");
    }
    char[] typed = System.console().readPassword("Password of %s: ", user);
    return typed == null ? "" : new String(typed);
  }

  /** The zone of this name, or a usage error. */
  ZoneId zoneOf(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      throw new ParameterException(spec.commandLine(), "not a time zone: " + name, e);
    }
  }

  private StatementRunner runner() {
    return new StatementRunner(
        address(), format, console.out(), console.err(), ElapsedClock.SYSTEM);
  }

  private int runScript(Reader reader, String name) throws IOException {
    try (StatementRunner runner = runner()) {
      return ExitStatus.of(new ScriptRun(runner, console.err(), keepGoing, name).run(reader));
    }
  }

  private int runShell() throws IOException {
    try (StatementRunner runner = runner()) {
      // Before the terminal is taken over: without a server it is left as it was.
      if (runner.connect() != Outcome.DONE) {
        return ExitStatus.FAILED;
      }
      try (Terminal terminal =
          TerminalBuilder.builder()
              .system(true)
              .encoding(StandardCharsets.UTF_8)
              .graphemeCluster(false)
              .build()) {
        Path history = Path.of(System.getProperty("user.home"), HISTORY_FILE);
        new InteractiveShell(terminal, history, runner).run();
      }
      return ExitStatus.OK;
    }
  }

  /** Takes the version from the jar's manifest. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Cli.class.getPackage().getImplementationVersion();
      return new String[] {"sluice cli " + (version == null ? "(not packaged)" : version)};
    }
  }
}
