package io.sluice.datanode;

import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.LogText;
import io.sluice.common.problem.Durations;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.collector.VariableSearch;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.config.NodePatterns;
import io.sluice.datanode.collector.config.SectionBuilder;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.ServerSession;
import io.sluice.datanode.lineprotocol.LinePaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code ./sluice opcua browse}: lists the variables of a server, and prints a section for
 * opcua.conf. Only the section goes to standard output. It needs no running node.
 */
public final class OpcUaBrowse {
  private static final String USAGE =
      "usage: sluice opcua browse URL [--user USER --password-file FILE] [--nodes PATTERNS] [--name NAME] [--path PATH] [--sampling DURATION] [--server-certificate FINGERPRINT] [--security none]";
  private static final List<String> ORDER =
      List.of(
          "url",
          "security",
          "server_certificate",
          "user",
          "password_file",
          "nodes",
          "path",
          "sampling",
          "repeat");
  private static final Pattern PRINTABLE_PATH = Pattern.compile("Objects(/[^/\\p{C}\\v]+)+");
  private static final int EXCLUSIONS_MAX = 1_000;
  private static final int LINE_CHARS_MAX = 2_000;

  private OpcUaBrowse() {}

  public static void main(String[] arguments) {
    try {
      run(Settings.ofThisProcess(), options(arguments));
      System.exit(0);
    } catch (IllegalArgumentException | SettingsException e) {
      System.err.println("sluice: " + e.getMessage());
      System.exit(2);
    } catch (IOException e) {
      report("sluice: " + FileTrouble.textOf(e));
      System.exit(1);
    }
  }

  /** Returns the settings of the section, and its name. */
  private static Map<String, String> options(String[] arguments) {
    Map<String, String> options = new LinkedHashMap<>();
    for (Iterator<String> words = List.of(arguments).iterator(); words.hasNext(); ) {
      String word = words.next();
      String[] parts =
          word.startsWith("--") ? word.substring(2).split("=", 2) : new String[] {"url", word};
      String key = parts[0].replace('-', '_');
      if ((parts.length == 1 && !words.hasNext())
          || (options.containsKey(key) && !key.equals("nodes"))) {
        throw new IllegalArgumentException(USAGE);
      }
      options.merge(
          key,
          parts.length == 2 ? parts[1] : words.next(),
          (first, second) -> first + ", " + second);
    }
    if (!options.containsKey("url")) {
      throw new IllegalArgumentException(USAGE);
    }
    return options;
  }

  private static void run(Settings node, Map<String, String> options) throws IOException {
    String name = Objects.requireNonNullElse(options.remove("name"), "plc1");
    options.putIfAbsent("nodes", NodePatterns.ROOT + "/**");
    options.putIfAbsent("path", "root.plant." + LinePaths.node(name));
    options.putIfAbsent("sampling", "1s");
    if (!options.getOrDefault("clock", "").equalsIgnoreCase("server")) {
      options.putIfAbsent("repeat", "1h");
    }
    // The node has another working directory.
    options.computeIfPresent(
        "password_file",
        (key, file) ->
            !Files.exists(node.confFile(file)) && Files.exists(Path.of(file))
                ? Path.of(file).toAbsolutePath().toString()
                : file);
    var section = new SectionBuilder(name);
    options.forEach(section::set);
    CollectorSettings settings = section.build();
    VariableSearch.Result result;
    try (ServerSession server = new OpcUaLibrary().connect(settings.server(), node, "")) {
      try {
        long offset = server.status().time() - WallClock.SYSTEM.nowMs() * Ticks.MS;
        result = VariableSearch.run(server.addressSpace(), settings, VariableSearch.VARIABLES_MAX);
        list(result);
        if (Math.abs(offset) > ClockOffsets.TOLERANCE) {
          report(
              "The clocks of the server and of this machine differ by "
                  + Durations.roughly(offset / Ticks.MS)
                  + ".");
        }
      } finally {
        server.end();
      }
      if (settings.server().encrypted()
          && options.putIfAbsent("server_certificate", server.serverCertificate()) == null) {
        report("Compare server_certificate with the fingerprint that the server shows.");
      }
    }
    report("Add this section to " + node.confFile("opcua.conf") + ", and run LOAD CONFIGURATION.");
    System.out.println("\n[" + name + "]");
    Stream.concat(ORDER.stream(), options.keySet().stream())
        .distinct()
        .filter(options::containsKey)
        .forEach(key -> System.out.println(key + " = " + options.get(key)));
    // Otherwise the collector would report them for as long as it runs.
    result.rejected().keySet().stream()
        .filter(path -> PRINTABLE_PATH.matcher(path).matches())
        .limit(EXCLUSIONS_MAX)
        .forEach(path -> System.out.println("nodes = !" + path));
  }

  private static void list(VariableSearch.Result result) throws IOException {
    int width =
        Stream.of(result.found().keySet(), result.rejected().keySet(), result.unmatched())
            .flatMap(Collection::stream)
            .mapToInt(String::length)
            .max()
            .orElse(0);
    SortedMap<String, String> lines = new TreeMap<>();
    result
        .found()
        .forEach(
            (path, found) ->
                lines.put(
                    path,
                    "%-9s  %s  %s"
                        .formatted(
                            found.type() == TSDataType.UNKNOWN ? "any" : found.type(),
                            found.variable().series(),
                            found.unit())));
    result.rejected().forEach((path, cause) -> lines.put(path, "not stored: " + cause));
    result.unmatched().forEach(pattern -> lines.put(pattern, VariableSearch.NO_MATCH));
    lines.forEach(
        (path, text) -> report(path + " ".repeat(width - path.length() + 2) + text.strip()));
    if (result.found().isEmpty()) {
      throw new IOException(
          "no variable can be stored. Check --nodes and the privileges of the user");
    }
    report(
        "Variables: %d stored, %d rejected."
            .formatted(result.found().size(), result.rejected().size()));
  }

  private static void report(String line) {
    System.err.println(LogText.sanitize(line, LINE_CHARS_MAX));
  }
}
