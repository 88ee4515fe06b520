package io.sluice.it.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The result of a program that has ended, with its standard output and error. */
record Command(int status, String output) {
  /** Runs a program without a proxy, in UTF-8 and with further environment variables. */
  static Command run(Map<String, String> environment, Object... words)
      throws IOException, InterruptedException {
    var builder = new ProcessBuilder(Stream.of(words).map(Object::toString).toList());
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    try {
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      return new Command(process.waitFor(), output);
    } finally {
      process.destroy();
    }
  }

  /** Returns the output of a program that must have succeeded. */
  List<String> lines() {
    assertThat(status).as(output).isZero();
    return output.lines().toList();
  }
}
