package io.sluice.common.net;

import io.sluice.common.rpc.Endpoint;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.MemberKeys;
import io.sluice.common.tls.MemberTrust;
import io.sluice.common.tls.TlsIdentity;
import java.security.GeneralSecurityException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How this process speaks to the other nodes of its cluster, and whom it takes for one: a node that
 * knows the cluster secret, and that also has a certificate of the cluster's authority if the
 * operator requires one (ADR 120). Thread-safe.
 */
public final class NodeTls {
  /**
   * The use of the operator's certificates. Nodes in neighbouring states understand each other, so
   * that a cluster can go through them. Connections are plain only as far as the {@link
   * SecretStage} permits.
   */
  public enum Use {
    /** Takes and makes plain connections only. */
    OFF,
    /** Takes both, makes plain ones. */
    OPTIONAL,
    /** Takes both, makes protected ones. */
    PREFERRED,
    /** Takes and makes protected connections only. */
    REQUIRED
  }

  /** Time for a connection to show what it is, and for its handshake. */
  public static final int HANDSHAKE_MS_MAX = 10_000;

  /** The first byte of a connection that begins with a TLS handshake, and of no plain one. */
  public static final int HANDSHAKE_BYTE = 0x16;

  /** What a plain connection is told where only protected ones are taken. */
  public static final String PLAIN_REFUSED =
      "this node takes TLS connections only, from nodes with its cluster secret (SLUICE_CLUSTER_SECRET)";

  /** Of a cluster that trusts its network. */
  public static final NodeTls OFF = new NodeTls(Use.OFF, null, NodeSecret.UNUSED);

  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

  private final Use use;
  private final X509ExtendedKeyManager keys;
  private final X509ExtendedTrustManager trust;
  private final RefusalLog refusals = new RefusalLog(MonotonicClock.SYSTEM);

  private final NodeSecret secret;
  private final OwnPorts ownPorts = new OwnPorts();

  /** The nodes that have refused a plain connection of this one. */
  private final Set<Endpoint> strictNodes = ConcurrentHashMap.newKeySet();

  private SSLContext resumable;

  /**
   * @param identity what this node shows, and the cluster's authority; followed as it is read
   *     again. Null for {@link Use#OFF}.
   */
  public NodeTls(Use use, TlsIdentity identity, NodeSecret secret) {
    this.use = use;
    this.secret = secret;
    this.keys = MemberKeys.manager(identity, secret::value);
    this.trust = new MemberTrust(identity, use == Use.REQUIRED, secret::value, this::needsSecret);
  }

  /** Returns the rules of a node that has certificates but no secret. */
  public static NodeTls of(Use use, TlsIdentity identity) {
    return use == Use.OFF ? OFF : new NodeTls(use, identity, NodeSecret.UNUSED);
  }

  public NodeSecret secret() {
    return secret;
  }

  OwnPorts ownPorts() {
    return ownPorts;
  }

  private boolean needsSecret() {
    return secret.stage() == SecretStage.REQUIRED;
  }

  /** Whether protected connections are taken, now or once the node has a secret. */
  public boolean takesTls() {
    return use != Use.OFF || secret.isUsed();
  }

  /** Whether plain connections are taken. If that ends, open ones must be closed. */
  public boolean takesPlain() {
    return use != Use.REQUIRED && !needsSecret();
  }

  /** Whether connections made here are protected. */
  public boolean connectsWithTls() {
    return use == Use.PREFERRED
        || use == Use.REQUIRED
        || secret.stage().hasReached(SecretStage.SHARED);
  }

  boolean connectsWithTls(Endpoint node) {
    return connectsWithTls() || strictNodes.contains(node);
  }

  /** Lets a node that was restored from before its cluster had a secret reach the others. */
  void plainRefusedBy(Endpoint node) {
    if (secret.value().isPresent()) {
      strictNodes.add(new Endpoint(node));
    }
  }

  /**
   * Returns the context for a connection. A session is resumed only if the secret alone has
   * admitted it, because a certificate can expire.
   */
  public synchronized SSLContext context() {
    if (use != Use.OFF) {
      return newContext();
    }
    if (resumable == null) {
      resumable = newContext();
    }
    return resumable;
  }

  private SSLContext newContext() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK made a context before, and does not now", e);
    }
  }

  /** Names a connection that did not come about, to either side, once a minute at most. */
  public void refused(String line) {
    if (refusals.isNews(line)) {
      LOG.warn(line);
    }
  }
}
