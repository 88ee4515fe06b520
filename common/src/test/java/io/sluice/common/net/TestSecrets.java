package io.sluice.common.net;

import io.sluice.common.credential.ClusterSecret;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Nodes with a cluster secret. */
public final class TestSecrets {
  private TestSecrets() {}

  /** Returns the rules of a member that never changes its stage, and so writes no file. */
  public static NodeTls member(String secret) {
    return new NodeTls(
        NodeTls.Use.OFF,
        null,
        at(Path.of("unused"), new ClusterSecret(secret), SecretStage.REQUIRED));
  }

  /** Returns the state of a node. The secret is ignored for {@link SecretStage#NONE}. */
  public static NodeSecret at(Path directory, ClusterSecret secret, SecretStage stage) {
    return new NodeSecret(
        List.of(new SecretFile(directory)),
        Optional.of(new SecretFile.Content(secret, stage)).filter(_ -> stage != SecretStage.NONE),
        /* configured= */ false);
  }
}
