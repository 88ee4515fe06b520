package io.sluice.tools.bench;

import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine;

/** Measures the cost of TLS for an upload. */
@CommandLine.Command(
    name = "bench --tls",
    mixinStandardHelpOptions = true,
    description = "Compares uploads with TLS and without.")
public final class TlsBench extends UploadComparison {
  static final String FLAG = "--tls";

  @CommandLine.Option(names = FLAG, description = "this comparison")
  private boolean tls;

  @Override
  Variant variant() {
    return new Variant("tls", ", ssl='true'", "root");
  }

  @Override
  Map<String, String> settings(Path folder) throws Exception {
    return SelfSigned.in(folder).settings();
  }
}
