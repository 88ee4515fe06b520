package io.sluice.datanode.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.credential.Challenge;
import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Attribute;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The password of a box's user at the cloud. It is the same in every join with one key, so a backup
 * of either end fits the other end.
 *
 * @param attributes what the sink needs; empty if it already has the password
 */
record BoxLogin(Verifier verifier, List<Attribute> attributes) {
  /** Keeps the password with which the box already sends, or derives one from its key. */
  static BoxLogin of(
      String name, KeyFile.Content key, OwnCluster cluster, ManagedCertificates managed)
      throws StatusException {
    boolean certified =
        managed
            .box()
            .filter(
                box -> box.certificate().getPublicKey().equals(key.certificate().getPublicKey()))
            .isPresent();
    Optional<PasswordKey> present =
        cluster
            .sink()
            .filter(sink -> certified && managed.isUsedBy(sink) && name.equals(sink.getUser()))
            .map(sink -> new PasswordKey(SecretBytes.of(sink.getPasswordKey())));
    String password = HexFormat.of().formatHex(derive(key.key(), "password of " + name));
    byte[] salt = Arrays.copyOf(derive(key.key(), "salt of " + name), Verifier.SALT_BYTES);
    return new BoxLogin(
        Verifier.of(
            present.orElseGet(() -> PasswordKey.of(name, password)), salt, new SecureRandom()),
        present.isPresent()
            ? List.of()
            : List.of(
                new Attribute("user", name),
                new Attribute("password", password),
                new Attribute("keep_password", "false")));
  }

  private static byte[] derive(PrivateKey key, String purpose) {
    return Challenge.digest(((ECPrivateKey) key).getS().toByteArray(), purpose.getBytes(UTF_8))
        .toArray();
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return "BoxLogin";
  }
}
