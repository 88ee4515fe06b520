package io.sluice.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The input of an import as a regular file. An import reads its input several times, so standard
 * input and pipes are copied to a temporary file that only the user can read.
 *
 * @param name the name of the input in messages
 */
record ImportSource(Path file, String name, boolean temporary) implements AutoCloseable {
  static boolean isStandardInput(Path argument) {
    return argument.toString().equals("-");
  }

  static ImportSource open(Path argument, InputStream standardInput) throws IOException {
    if (isStandardInput(argument)) {
      return copyOf(standardInput, "stdin");
    }
    String name = argument.getFileName().toString();
    if (Files.isRegularFile(argument)) {
      return new ImportSource(argument, name, false);
    }
    try (InputStream pipe = Files.newInputStream(argument)) {
      return copyOf(pipe, name);
    }
  }

  private static ImportSource copyOf(InputStream in, String name) throws IOException {
    Path copy = Files.createTempFile("sluice-import", null);
    // Also covers a failed copy and an interruption by Ctrl-C.
    copy.toFile().deleteOnExit();
    try (OutputStream out = Files.newOutputStream(copy)) {
      in.transferTo(out);
    }
    return new ImportSource(copy, name, true);
  }

  @Override
  public void close() throws IOException {
    if (temporary) {
      Files.delete(file);
    }
  }
}
