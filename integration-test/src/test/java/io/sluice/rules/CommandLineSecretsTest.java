package io.sluice.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No page puts a password on a command line, which other accounts and the shell's history see. */
class CommandLineSecretsTest {
  private static final Path ROOT = Build.root().toAbsolutePath().normalize();

  private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\\n(.*?)```");
  private static final Pattern SHELL = Pattern.compile("|sh|bash|shell|console");

  /** Inline code, or a line of a block that is indented instead of fenced. */
  private static final Pattern SPAN = Pattern.compile("(?m)``.*?``|`[^`\\n]+`|^ {4}[^`\\n]+$");

  /** The name of one option in a reference, or one variable for a file of variables. */
  private static final Pattern NO_COMMAND = Pattern.compile("-\\S+( \\S+)?|(?!.*-D)\\w+=\\S*");

  private static final String VARIABLE = "\\b[A-Z_]*(PASSWORD|SECRET(_ACCESS_KEY)?)=";

  private static final Pattern SECRET =
      Pattern.compile(
          String.join(
              "|",
              "(?<!\\S)(-pw|-tpw|--password|--trust-store-password)[ =]\\S",
              "mosquitto_\\w+ .*(?<!\\S)(-P|--pw) ",
              "curl .*(?<!\\S)(-[a-zA-Z]*[uU]|--user|--proxy-user)[ =]?\\S+:\\S",
              "(-H|--header) .?Authorization",
              "curl .*[?&](p|password)=",
              "-\\w*(store|key)pass ",
              "-pass(in|out|word)? pass:",
              "(://|--proxy[ =])[^\\s/:@]+:[^\\s/@]+@",
              "-D\\S*[pP]assword=",
              "(?<!\\S)(-e|--env|env|sudo) +(\\w+=\\S* +)*['\"]?" + VARIABLE,
              "export +" + VARIABLE + "(?!\"?\\$)",
              VARIABLE + "(?!\"?\\$)\\S+ +[^#\\s]",
              "\\bcli\\b.* -e +(\"[^\"]*?|'[^']*?)(?i:password\\s*['=]|(create|alter) user \\S+ ')",
              "(?<![=\"])\"?\\$\\([^)]*sluice (password|secret)\\b"));

  @Test
  void noPageHasOne() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files()) {
      String text = Files.readString(file);
      offences(file.toString().endsWith(".yml") ? commentsAsBlock(text) : text)
          .forEach(line -> found.add(ROOT.relativize(file) + ": " + line));
    }
    assertThat(found)
        .as("Let the command prompt for the secret, or read it from a file or a variable")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sluice cli -pw hush",
        "start-cli.sh -usessl true -tpw hush",
        "mosquitto_pub -u ann -P hush -t a",
        "curl -su ann:hush http://cloud",
        "curl http://ann:hush@cloud",
        "curl -H 'Authorization: Token hush' http://cloud",
        "keytool -list -storepass hush",
        "sluice join cloud:6667 TOKEN --proxy ann:hush@proxy:3128",
        "docker run -e SLUICE_ROOT_PASSWORD=hush sluice",
        "SLUICE_PASSWORD=hush sluice cli",
        "export STORE_PASSWORD=hush",
        "SLUICE_JAVA_OPTS=-Djavax.net.ssl.trustStorePassword=hush",
        "sluice cli -e \"ALTER USER root SET PASSWORD 'hush'\"",
        "sluice cli -e \"CREATE USER ann 'hush'\"",
        "sluice cli -e \"ALTER PIPESINK s (password='hush')\"",
        "login \"$(./sluice password)\""
      })
  void theseAreFound(String command) {
    assertThat(offences("Run `" + command + "`.")).containsExactly(command);
    assertThat(offences("```sh\n" + command.replaceFirst(" ", " \\\\\n") + "\n```")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-pw PASSWORD",
        "curl -u ann http://cloud:18080",
        "keytool -list -storepass:file store.password",
        "docker run -e SLUICE_ROOT_PASSWORD sluice",
        "SLUICE_PASSWORD=\"$(sudo sluice password)\" sluice cli",
        "HTTPS_PROXY=http://USER:PASSWORD@proxy:3128"
      })
  void theseAreAllowed(String code) {
    assertThat(offences("Use `" + code + "`.")).isEmpty();
  }

  /** Returns the lines of a page's commands that contain a secret. */
  private static List<String> offences(String page) {
    Stream<String> blocks =
        BLOCK
            .matcher(page)
            .results()
            .filter(block -> SHELL.matcher(block.group(1)).matches())
            .map(block -> block.group(2).replaceAll("\\\\\\n\\s*", ""));
    Stream<String> spans =
        SPAN.matcher(BLOCK.matcher(page).replaceAll(""))
            .results()
            .map(span -> span.group().replace("`", "").strip())
            .filter(NO_COMMAND.asMatchPredicate().negate());
    return Stream.concat(blocks, spans)
        .flatMap(code -> SECRET.matcher(code).results().map(found -> lineAt(code, found.start())))
        .distinct()
        .toList();
  }

  private static String lineAt(String code, int index) {
    return code.substring(code.lastIndexOf('\n', index) + 1).lines().findFirst().orElseThrow();
  }

  private static String commentsAsBlock(String yaml) {
    return yaml.lines()
        .map(String::strip)
        .filter(line -> line.startsWith("#"))
        .map(line -> line.substring(1))
        .collect(Collectors.joining("\n", "```\n", "\n```"));
  }

  /** Release notes and decisions describe the past. */
  private static List<Path> files() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
        Stream<Path> docker = Files.list(ROOT.resolve("docker"));
        Stream<Path> top = Files.list(ROOT)) {
      return Stream.of(docs, docker, top)
          .flatMap(files -> files)
          .filter(file -> file.getFileName().toString().matches(".*\\.md|compose-.*\\.yml"))
          .filter(file -> !file.startsWith(ROOT.resolve("docs/releases")))
          .filter(file -> !file.startsWith(ROOT.resolve("docs/adr")))
          .sorted()
          .toList();
    }
  }
}
