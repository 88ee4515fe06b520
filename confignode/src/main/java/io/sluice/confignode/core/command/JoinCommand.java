package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.Authority;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.JoinToken;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Commands about the authority, join tokens and the boxes that use them (ADR 79). */
public sealed interface JoinCommand extends Command
    permits JoinCommand.CreateAuthority, JoinCommand.CreateToken, JoinCommand.DropToken, EnrolBox {
  int TOKENS_MAX = 1_000;
  int HOSTS_MAX = 100;

  /** How long an expired token is kept, so that a box can be told that it has expired. */
  long EXPIRED_KEPT_MS = 30L * 24 * 3_600_000;

  @Override
  default Optional<Feature> requiredFeature() {
    return Optional.of(Feature.JOINS);
  }

  /** Stores an authority. If the cluster has one, it keeps its key and only gains the hosts. */
  record CreateAuthority(Authority proposed) implements JoinCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Optional<Authority> existing = image.users().joins().authority();
      Authority kept = existing.orElse(proposed);
      List<String> hosts =
          Stream.concat(proposed.hosts().stream(), kept.hosts().stream()).distinct().toList();
      if (hosts.size() > HOSTS_MAX) {
        throw new StatusException(
            StatusCode.ILLEGAL_PARAMETER, "An authority can have at most " + HOSTS_MAX + " hosts.");
      }
      var changed = new Authority(kept.privateKey(), kept.certificate(), hosts);
      return existing.equals(Optional.of(changed))
          ? List.of()
          : List.of(new MetadataRecord.AuthoritySet(changed));
    }
  }

  /** Stores a token, and removes those that expired long ago. Idempotent. */
  record CreateToken(JoinToken token) implements JoinCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      Map<String, JoinToken> tokens = image.users().joins().tokens();
      JoinToken sameId = tokens.get(token.id());
      if (sameId != null && sameId.hash().equals(token.hash())) {
        return List.of();
      }
      if (sameId != null) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "The random ID of the token is in use. Repeat the statement.");
      }
      if (!token.replaces() && EnrolBox.needsReplacement(token.namePattern(), image)) {
        throw new StatusException(
            StatusCode.ILLEGAL_PARAMETER,
            "The name %s is taken: the cloud has an edge, a user or data of that name. Choose another one, or replace that edge with replace=true."
                .formatted(token.namePattern()));
      }
      List<MetadataRecord> records = new ArrayList<>();
      tokens.values().stream()
          .filter(old -> nowMs - old.expiresAtMs() > EXPIRED_KEPT_MS)
          .forEach(old -> records.add(new MetadataRecord.JoinTokenGone(old.id())));
      if (tokens.size() - records.size() >= TOKENS_MAX) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "The limit of "
                + TOKENS_MAX
                + " join tokens is reached. Drop one with DROP JOIN TOKEN.");
      }
      records.add(new MetadataRecord.JoinTokenSet(token));
      return List.copyOf(records);
    }
  }

  /** Removes a token. The boxes that have joined with it are not affected. */
  record DropToken(String id) implements JoinCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!image.users().joins().tokens().containsKey(id)) {
        // The text is not repeated, because it may be a whole token.
        throw new StatusException(
            StatusCode.ILLEGAL_PARAMETER,
            "No join token has this ID. SHOW JOIN TOKENS lists the IDs.");
      }
      return List.of(new MetadataRecord.JoinTokenGone(id));
    }
  }
}
