package io.sluice.confignode.core.metadata;

import java.util.UUID;

/**
 * A sender that REVOKE SENDER has locked out (ADR 81). Its cluster ID is refused permanently.
 *
 * @param name its cluster name; empty if it is unknown, or if a replacement has taken it over
 * @param certificate the subject that is refused too; empty for none
 */
public record Revocation(UUID clusterId, String name, String certificate, long atMs) {
  /** Returns this revocation after a new box has taken over the name. */
  public Revocation replaced() {
    return new Revocation(clusterId, "", "", atMs);
  }
}
