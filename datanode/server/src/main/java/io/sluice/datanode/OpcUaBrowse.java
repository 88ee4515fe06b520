package io.sluice.datanode;

import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.LogText;
import io.sluice.common.problem.Durations;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.config.NodePatterns;
import io.sluice.datanode.collector.config.SectionBuilder;
import io.sluice.datanode.collector.core.ClockOffsets;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.AddressSpace;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import io.sluice.datanode.collector.search.Found;
import io.sluice.datanode.collector.search.SearchResult;
import io.sluice.datanode.collector.search.VariableSearch;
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
import java.util.Optional;
import java.util.Set;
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
  private static final Pattern PRINTABLE = Pattern.compile("[^\\p{C}\\v]{0,999}[^\\p{C}\\s/]");
  private static final Set<String> REPEATABLE = Set.of("nodes", "sampling", "deadband");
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

  /** Returns the settings of the section, and its name. A repeated one has several lines. */
  private static Map<String, String> options(String[] arguments) {
    Map<String, String> options = new LinkedHashMap<>();
    for (Iterator<String> words = List.of(arguments).iterator(); words.hasNext(); ) {
      String word = words.next();
      String[] parts =
          word.startsWith("--") ? word.substring(2).split("=", 2) : new String[] {"url", word};
      String key = SectionBuilder.keyOf(parts[0]);
      if ((parts.length == 1 && !words.hasNext())
          || (options.containsKey(key) && !REPEATABLE.contains(key))) {
        throw new IllegalArgumentException(USAGE);
      }
      options.merge(
          key,
          parts.length == 2 ? parts[1] : words.next(),
          (first, second) -> first + "\n" + second);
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
    options.forEach(
        (key, value) -> Stream.of(value.split("\n", -1)).forEach(line -> section.set(key, line)));
    CollectorSettings settings = section.build();
    SearchResult result;
    try (ServerSession server = new OpcUaLibrary().connect(settings.server(), node, "")) {
      try {
        long offset = server.status().time() - WallClock.SYSTEM.nowMs() * Ticks.MS;
        result =
            VariableSearch.run(
                server.addressSpace(), settings, Optional.empty(), VariableSearch.VARIABLES_MAX);
        rejectLongArrays(result, server.addressSpace());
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
        .flatMap(key -> options.get(key).lines().map(line -> key + " = " + line))
        .forEach(System.out::println);
    // Otherwise the collector would report them for as long as it runs.
    result.exclusions().stream()
        .filter(path -> PRINTABLE.matcher(path).matches())
        .limit(EXCLUSIONS_MAX)
        .forEach(path -> System.out.println("nodes = !" + path));
  }

  /** Not every server states the length of an array. */
  private static void rejectLongArrays(SearchResult result, AddressSpace space) {
    for (Found found : List.copyOf(result.found().values())) {
      try {
        if (found.shape().isArray()
            && space.probe(found.variable().nodeId()).defect() == Reading.Defect.ARRAY) {
          result.rejectForGood(found.variable().path(), Reading.Defect.ARRAY.cause());
        }
      } catch (ServerException e) {
        result.rejectForGood(found.variable().path(), e.getMessage());
        report("The lengths of further arrays are not checked.");
        return;
      }
    }
  }

  private static void list(SearchResult result) throws IOException {
    int width =
        Stream.of(result.found().keySet(), result.rejected().keySet(), result.unmatched().keySet())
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
                    "%-9s  %s%s  %s"
                        .formatted(
                            found.shape().type() == TSDataType.UNKNOWN
                                ? "any"
                                : found.shape().type(),
                            found.variable().series(),
                            found.shape().isArray() ? ".*" : "",
                            found.unit())));
    result.rejected().forEach((path, cause) -> lines.put(path, "not stored: " + cause));
    lines.putAll(result.unmatched());
    lines.forEach(
        (path, text) -> report(path + " ".repeat(width - path.length() + 2) + text.strip()));
    result.unusedRules().forEach(OpcUaBrowse::report);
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
