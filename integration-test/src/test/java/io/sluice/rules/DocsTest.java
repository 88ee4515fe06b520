package io.sluice.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.Parameter;
import io.sluice.common.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that documentation and examples match the code. */
class DocsTest {
  private static final Path ROOT =
      Path.of(System.getProperty("sluice.root", "..")).toAbsolutePath().normalize();

  /** A class name in code font, with at least two capitalized words. */
  private static final Pattern CLASS = Pattern.compile("`((?:[A-Z][a-z]+){2,})`");

  @Test
  void theArchitectureNamesClassesThatExist() throws IOException {
    Set<String> classes;
    try (Stream<Path> files = Files.walk(ROOT)) {
      classes =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".java"))
              .map(name -> name.substring(0, name.length() - ".java".length()))
              .collect(Collectors.toSet());
    }
    String page = Files.readString(ROOT.resolve("docs/architecture.md"));
    List<String> named = CLASS.matcher(page).results().map(match -> match.group(1)).toList();
    assertThat(named).hasSizeGreaterThan(20);
    assertThat(classes).containsAll(named);
  }

  @Test
  void theCloudExampleOverridesOnlyTheClusterNameAndThePorts() throws Exception {
    Settings shipped = Settings.read(ROOT.resolve("conf"), ROOT, Map.of());
    Settings example = Settings.read(ROOT.resolve("docs/examples/cloud-conf"), ROOT, Map.of());

    assertThat(example.warnings()).isEmpty();
    assertThat(example.differencesTo(shipped))
        .extracting(Parameter::key)
        .contains("cluster_name", "dn_rpc_port")
        .allMatch(key -> key.matches("cluster_name|\\w+_port|\\w+_node_list"));
  }
}
