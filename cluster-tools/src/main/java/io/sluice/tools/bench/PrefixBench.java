package io.sluice.tools.bench;

import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine;

/** Measures the cost of rewriting files for a pipe's prefix. */
@CommandLine.Command(
    name = "bench --prefix",
    mixinStandardHelpOptions = true,
    description = "Compares uploads with a prefix and without.")
public final class PrefixBench extends UploadComparison {
  static final String FLAG = "--prefix";

  @CommandLine.Option(names = FLAG, description = "this comparison")
  @SuppressWarnings("UnusedVariable") // Bench has already acted on the flag.
  private boolean prefix;

  @Override
  Variant variant() {
    return new Variant("prefix", "", "root.site17");
  }

  @Override
  Map<String, String> settings(Path folder) {
    return Map.of();
  }
}
