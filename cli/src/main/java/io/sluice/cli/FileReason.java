package io.sluice.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Why a file cannot be read or written, in words and without its name. */
final class FileReason {
  private FileReason() {}

  /** The message of the JDK's own exceptions is mostly only the file's name. */
  static String of(IOException thrown) {
    if (!(thrown instanceof FileSystemException file)) {
      return thrown.getMessage();
    }
    if (file.getReason() != null) {
      return file.getReason();
    }
    if (file instanceof NoSuchFileException) {
      return "there is no such file or directory";
    }
    return file instanceof AccessDeniedException
        ? "permission denied"
        : file.getClass().getSimpleName();
  }
}
