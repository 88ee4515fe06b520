package io.sluice.common.tls;

import io.sluice.common.credential.ClusterSecret;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * What a node shows to the other nodes: the operator's certificate or else a key of this process,
 * followed by the {@link MemberProof} once there is a secret. Thread-safe.
 */
public final class MemberKeys {
  private final TlsIdentity operators;
  private final Supplier<Optional<ClusterSecret>> secret;

  /** The operator's key that {@link #proven} contains; null for a key of this process. */
  private OwnKey provenFor;

  private OwnKey proven;

  private MemberKeys(TlsIdentity operators, Supplier<Optional<ClusterSecret>> secret) {
    this.operators = operators;
    this.secret = secret;
  }

  /**
   * Returns the manager, which creates its key at the first handshake.
   *
   * @param operators null without {@code enable_internal_ssl}
   * @param secret never changes once it is present
   */
  public static X509ExtendedKeyManager manager(
      TlsIdentity operators, Supplier<Optional<ClusterSecret>> secret) {
    return new CurrentKeyManager(new MemberKeys(operators, secret)::current);
  }

  private synchronized OwnKey current() {
    OwnKey certified = operators == null ? null : operators.ownKey();
    Optional<ClusterSecret> known = secret.get();
    if (known.isEmpty()) {
      return certified;
    }
    if (proven == null || !Objects.equals(certified, provenFor)) {
      proven = certified == null ? newKey(known.get()) : withProof(certified, known.get());
      provenFor = certified;
    }
    return proven;
  }

  private static OwnKey newKey(ClusterSecret secret) {
    try {
      KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
      X509Certificate[] chain = {MemberProof.of(pair.getPublic(), secret)};
      return new OwnKey(new StoreContent.PrivateIdentity(pair.getPrivate(), chain));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java has no Ed25519", e);
    }
  }

  private static OwnKey withProof(OwnKey certified, ClusterSecret secret) {
    X509Certificate[] chain = Arrays.copyOf(certified.chain(), certified.chain().length + 1);
    chain[chain.length - 1] = MemberProof.of(chain[0].getPublicKey(), secret);
    return new OwnKey(new StoreContent.PrivateIdentity(certified.key(), chain));
  }
}
