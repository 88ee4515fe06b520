package io.sluice.cli;

import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;

/**
 * The streams a command reads and prints to, always UTF-8.
 *
 * @param in scripts and files to import come from here
 * @param data standard output as it is, for files that are written to it; unlike {@code out} it
 *     throws when its reader is gone
 * @param interactive whether a person sits at both ends, so that a prompt makes sense
 * @param liveErrors whether the error stream is a terminal, so that a line can be overwritten
 */
record Console(
    InputStream in,
    PrintWriter out,
    PrintWriter err,
    OutputStream data,
    boolean interactive,
    boolean liveErrors) {

  /** The process's own. */
  static Console ofProcess() {
    // On some JDKs the console is there even when input is a pipe, unless told otherwise.
    System.setProperty("jdk.console", "java.base");
    boolean terminal = System.console() != null;
    return new Console(
        new FileInputStream(FileDescriptor.in),
        writer(FileDescriptor.out),
        writer(FileDescriptor.err),
        new FileOutputStream(FileDescriptor.out),
        terminal,
        terminal && isTerminal(SystemStream.Error));
  }

  /** Whether the stream is a terminal; false where that cannot be found out. */
  private static boolean isTerminal(SystemStream stream) {
    try {
      return TerminalProvider.load("exec").isSystemStream(stream);
    } catch (IOException e) {
      return false;
    }
  }

  private static PrintWriter writer(FileDescriptor stream) {
    return new PrintWriter(
        new BufferedWriter(
            new OutputStreamWriter(new FileOutputStream(stream), StandardCharsets.UTF_8)));
  }
}
