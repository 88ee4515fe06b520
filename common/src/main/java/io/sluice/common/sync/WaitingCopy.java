package io.sluice.common.sync;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import java.util.HexFormat;
import java.util.UUID;

/**
 * A DataNode that has found itself to be a copy, and sends nothing until it is confirmed (ADR 124).
 * Its heartbeats name a pipe that does not exist, so that a receiver lists it beside the original.
 *
 * @param code differs between the copies of one node
 * @param evidence why the node takes itself for a copy
 */
public record WaitingCopy(int code, String evidence) {
  /** The file in {@code dn_system_dir} without which a node cannot notice that it is a copy. */
  public static final String FINGERPRINT_FILE = "fingerprint";

  /** Returns whether the pipe of a heartbeat stands for a waiting copy. */
  public static boolean hasPipeNumber(long number) {
    return number < 0;
  }

  /** Returns the number of the pipe in its heartbeats. */
  public long pipeNumber() {
    return -1 - Integer.toUnsignedLong(code);
  }

  /** Returns the name of that pipe, by which an operator confirms this copy and no other. */
  public String name() {
    return "copy_" + HexFormat.of().toHexDigits(code);
  }

  /** Returns whether a value of {@code sync_confirmed_copy} confirms this copy. */
  public boolean isConfirmedBy(String value) {
    return value.equals(name()) || value.equals("any");
  }

  /** Returns why the copy of this name contacts no webhook, backup target or MQTT broker. */
  public static String isolationOf(String name) {
    return ("this copy of the edge waits for its confirmation. If it replaces the original, run"
            + " SET CONFIGURATION 'sync_confirmed_copy'='%s'")
        .formatted(name);
  }

  /** Describes the problem and its remedies. */
  public Finding finding(UUID cluster) {
    return new Finding(
        ProblemCode.UNCONFIRMED_COPY,
        ("%1$s, and sends nothing. If it replaces the original, run START SENDERS '%2$s' PIPE %3$s at the cloud,"
                + " or SET CONFIGURATION 'sync_confirmed_copy'='%3$s' at the edge."
                + " If it is another edge, stop it and run sluice new-identity")
            .formatted(evidence, cluster, name()));
  }
}
