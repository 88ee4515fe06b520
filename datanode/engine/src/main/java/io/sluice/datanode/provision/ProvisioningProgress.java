package io.sluice.datanode.provision;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far the script has run; see {@code docs/formats/provisioning.md}.
 *
 * @param executed the number of statements that have succeeded
 * @param checksum of the source text of these statements
 */
record ProvisioningProgress(State state, int executed, long checksum) {
  private static final Pattern FORMAT =
      Pattern.compile(
          "version=1\nstate=(RUNNING|FAILED|COMPLETE)\nexecuted=(\\d{1,9})\nchecksum=(\\d{1,10})\n");

  /** What is known about the statement after the executed ones. */
  enum State {
    /** It may or may not have taken effect. */
    RUNNING,
    /** It was rejected. */
    FAILED,
    /** There is none. */
    COMPLETE
  }

  /** Returns empty if the script has never been started. */
  static Optional<ProvisioningProgress> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    Matcher fields = FORMAT.matcher(ChecksummedText.open(Files.readString(file)).orElse(""));
    if (!fields.matches()) {
      throw new IOException(
          file
              + " is corrupt or was written by a later version. If this node is already"
              + " provisioned, remove dn_provisioning_script from its configuration.");
    }
    return Optional.of(
        new ProvisioningProgress(
            State.valueOf(fields.group(1)),
            Integer.parseInt(fields.group(2)),
            Long.parseLong(fields.group(3))));
  }

  /** Replaces the file atomically and durably. */
  void write(Path file) throws IOException {
    String body =
        "version=1\nstate=" + state + "\nexecuted=" + executed + "\nchecksum=" + checksum + "\n";
    DurableFiles.replace(file, ChecksummedText.seal(body));
  }
}
