package io.sluice.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;

/** A console that captures its output. */
final class CapturedConsole {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private OutputStream data = new ByteArrayOutputStream();
  private String in = "";

  CapturedConsole in(String text) {
    in = text;
    return this;
  }

  /** Sets the stream for files that are written to standard output. */
  CapturedConsole data(OutputStream taker) {
    data = taker;
    return this;
  }

  int run(String... arguments) {
    return Cli.run(
        new Console(
            new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)),
            new PrintWriter(out),
            new PrintWriter(err),
            data,
            false,
            false),
        arguments);
  }

  String out() {
    return out.toString();
  }

  /** The content of files written to standard output. */
  String data() {
    return ((ByteArrayOutputStream) data).toString(StandardCharsets.UTF_8);
  }

  String err() {
    return err.toString();
  }
}
