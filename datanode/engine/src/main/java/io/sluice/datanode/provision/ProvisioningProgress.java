package io.sluice.datanode.provision;

import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * How far the script has run; see {@code docs/formats/provisioning.md}.
 *
 * @param executed the number of statements that have succeeded
 * @param checksum of the source text of these statements
 */
record ProvisioningProgress(State state, int executed, long checksum) {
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
    return new StateFile(file)
        .read(
            lines -> {
              Map<String, String> fields = StateFile.fields(lines);
              return new ProvisioningProgress(
                  State.valueOf(fields.get("state")),
                  Integer.parseInt(fields.get("executed")),
                  Long.parseLong(fields.get("checksum")));
            },
            "If this node is already provisioned, remove dn_provisioning_script from its configuration.");
  }

  /** Replaces the file atomically and durably. */
  void write(Path file) throws IOException {
    new StateFile(file)
        .write("state=" + state + "\nexecuted=" + executed + "\nchecksum=" + checksum + "\n");
  }
}
