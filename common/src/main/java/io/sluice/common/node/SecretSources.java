package io.sluice.common.node;

import io.sluice.common.config.HostPort;
import io.sluice.common.config.NodeTlsParameters;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.file.ByteOrderMarks;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.NodeSecret;
import io.sluice.common.net.SecretFile;
import io.sluice.common.net.SecretStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the cluster secret with which a process starts: the configured one, else the stored one,
 * else that of the other role in the same home. Only the first node of a cluster draws one.
 */
record SecretSources(Settings settings, Map<String, String> environment) {
  static final List<String> BOTH_ROLES = NodeRole.ofProcess("standalone");

  private static final String VARIABLE = "SLUICE_CLUSTER_SECRET";

  /** The value for a node that joins a cluster whose upgrade is unfinished. */
  private static final String PENDING = "pending";

  /** Returns the secret of a process with these roles. Writes nothing. */
  NodeSecret forRoles(List<String> roles) throws IOException {
    Optional<SecretFile.Content> stored = stored(roles);
    Optional<ClusterSecret> configured = configured(stored.isPresent());
    boolean upgrades = hasNode(roles) || PENDING.equals(environment.get(VARIABLE));
    Optional<ClusterSecret> secret = configured.or(() -> stored.map(SecretFile.Content::secret));
    if (secret.isEmpty() && !upgrades) {
      requireFounder(roles);
      secret = Optional.of(ClusterSecret.random());
    }
    // The other nodes of an upgraded cluster may not have the secret yet.
    SecretStage stage =
        upgrades
            ? stored.map(SecretFile.Content::stage).orElse(SecretStage.OFFERED)
            : SecretStage.REQUIRED;
    return new NodeSecret(
        roles.stream().map(this::file).toList(),
        secret.map(value -> new SecretFile.Content(value, stage)),
        configured.isPresent());
  }

  private boolean hasNode(List<String> roles) throws IOException {
    for (String role : roles) {
      if (settings.hasNode(role)) {
        return true;
      }
    }
    return false;
  }

  /** Returns what one of the roles has stored, or else what the other role has. */
  Optional<SecretFile.Content> stored(List<String> roles) throws IOException {
    for (String role : Stream.concat(roles.stream(), BOTH_ROLES.stream()).distinct().toList()) {
      // The other role may belong to another account.
      boolean readable = roles.contains(role) || Files.isReadable(settings.systemDirectory(role));
      Optional<SecretFile.Content> content = readable ? file(role).read() : Optional.empty();
      if (content.isPresent()) {
        return content;
      }
    }
    return Optional.empty();
  }

  private SecretFile file(String role) {
    return new SecretFile(settings.systemDirectory(role));
  }

  private Optional<ClusterSecret> configured(boolean hasStored) throws IOException {
    String variable = environment.getOrDefault(VARIABLE, "");
    if (!variable.isEmpty() && !variable.equals(PENDING)) {
      return Optional.of(parse(variable, VARIABLE));
    }
    Path file = settings.folder(NodeTlsParameters.SECRET_FILE);
    // A backup has the stored secret and the configuration, but not this file.
    if (settings.get(NodeTlsParameters.SECRET_FILE).isEmpty()
        || (hasStored && Files.notExists(file))) {
      return Optional.empty();
    }
    String key = NodeTlsParameters.SECRET_FILE.key();
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file);
    } catch (IOException e) {
      throw new IOException(key + " cannot be read: " + FileTrouble.textOf(e), e);
    }
    return Optional.of(parse(ByteOrderMarks.decode(bytes), "The secret in " + key));
  }

  private static ClusterSecret parse(String text, String source) throws IOException {
    try {
      return new ClusterSecret(text.strip());
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "%s %s. Use the output of sluice secret, or a random text for a new cluster."
              .formatted(source, e.getMessage()),
          e);
    }
  }

  private void requireFounder(List<String> roles) throws IOException {
    var self =
        new HostPort(
            settings.get(Parameters.CN_INTERNAL_ADDRESS),
            settings.get(Parameters.CN_INTERNAL_PORT));
    if (!roles.contains("confignode")
        || !settings.get(Parameters.CN_TARGETS).stream().limit(1).allMatch(self::equals)) {
      throw new IOException(
          "A new node needs the secret of its cluster. Run sluice secret on a member, and set %s or %s here."
              .formatted(VARIABLE, NodeTlsParameters.SECRET_FILE.key()));
    }
  }
}
