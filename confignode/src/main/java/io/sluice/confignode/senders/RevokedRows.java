package io.sluice.confignode.senders;

import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderState;
import io.sluice.confignode.core.metadata.Revocation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Shows revocations in the rows of the table of senders. */
final class RevokedRows {
  private RevokedRows() {}

  /** Marks the rows of revoked senders, and omits their futile attempts to connect. */
  static List<SenderInfo> mark(List<SenderInfo> rows, Collection<Revocation> revocations) {
    Map<String, Revocation> byId = new HashMap<>();
    Map<String, Revocation> byCertificate = new HashMap<>();
    for (Revocation revocation : revocations) {
      byId.put(revocation.clusterId().toString(), revocation);
      byCertificate.put(revocation.certificate(), revocation);
    }
    byCertificate.remove("");

    // A refused peer has no status. It stands for a sender only if that has no row of its own.
    Set<String> known =
        rows.stream()
            .filter(SenderInfo::isSetStatus)
            .map(row -> row.getPipe().getClusterId())
            .collect(Collectors.toSet());
    List<SenderInfo> marked = new ArrayList<>();
    for (SenderInfo row : rows) {
      Revocation revocation =
          byId.getOrDefault(
              row.getPipe().getClusterId(),
              row.isSetStatus() ? null : byCertificate.get(row.getPeer().getCertificate()));
      if (revocation == null) {
        marked.add(row);
      } else if (row.isSetStatus() || !known.contains(revocation.clusterId().toString())) {
        SenderInfo revoked =
            new SenderInfo(row)
                .setState(SenderState.REVOKED)
                .setCause(
                    "revoked at "
                        + Instant.ofEpochMilli(revocation.atMs()).truncatedTo(ChronoUnit.SECONDS));
        revoked.unsetBacklog();
        marked.add(revoked);
      }
    }
    return marked;
  }
}
