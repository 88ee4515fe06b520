package io.sluice.datanode.join;

import io.sluice.common.authority.Issuer;
import io.sluice.common.authority.Pem;
import io.sluice.common.config.HostPort;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.HostNetwork;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.JoinCatalog;
import io.sluice.common.sync.BoxName;
import io.sluice.common.time.WallClock;
import io.sluice.common.tls.PeerCertificate;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.authority.EdgeHosts;
import io.sluice.datanode.authority.Token;
import io.sluice.datanode.statement.sender.JoinStatements;
import io.sluice.sync.receiver.port.EnrolledBoxes;
import java.io.IOException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This cluster's authority and its boxes, as the catalog has them. Thread-safe. */
public final class CloudAuthority implements EnrolledBoxes, JoinStatements.Server {
  private static final Logger LOG = LoggerFactory.getLogger(CloudAuthority.class);

  private final Supplier<Catalog> catalog;
  private final ManagedCertificates managed;
  private final Supplier<Optional<TlsIdentity>> operators;
  private final HostPort address;
  private final WallClock clock;

  /** Null until the cluster has an authority. */
  private volatile Issuer issuer;

  /** What the server's certificate was issued for; null before the first one. */
  private Subject certifiedFor;

  private Instant renewAt = Instant.MIN;
  private String failure = "";

  private record Subject(AuthorityInfo authority, Optional<X509Certificate> operators) {}

  /**
   * Creates the view of one DataNode.
   *
   * @param operators the operator's certificate, if the client port presents one
   * @param address its advertised client address
   */
  public CloudAuthority(
      Supplier<Catalog> catalog,
      ManagedCertificates managed,
      Supplier<Optional<TlsIdentity>> operators,
      HostPort address,
      WallClock clock) {
    this.catalog = catalog;
    this.managed = managed;
    this.operators = operators;
    this.address = address;
    this.clock = clock;
  }

  /** Issues this node's certificate if it is due, and logs a failure once. */
  public synchronized void maintain() {
    try {
      certifyServer();
      failure = "";
    } catch (IOException e) {
      String text = FileTrouble.textOf(e);
      if (!text.equals(failure)) {
        LOG.error("Cannot issue the certificate of this DataNode: {}", text);
      }
      failure = text;
    }
  }

  private synchronized void certifyServer() throws IOException {
    AuthorityInfo stored = joins().map(JoinCatalog::getAuthority).orElse(null);
    var subject = new Subject(stored, operators.get().map(TlsIdentity::certificate));
    if (stored == null || (subject.equals(certifiedFor) && now().isBefore(renewAt))) {
      return;
    }
    issuer = Issuer.of(stored);
    Set<String> hosts = new LinkedHashSet<>(stored.getHosts());
    hosts.addAll(List.of(address.host(), "localhost", "127.0.0.1"));
    hosts.addAll(HostNetwork.names());
    if (subject.operators().isPresent()) {
      hosts.addAll(Issuer.hostsOf(subject.operators().get()));
    }
    hosts.removeAll(List.of("0.0.0.0", "::"));
    KeyPair key = Issuer.newKey();
    X509Certificate certificate = issuer.server(key.getPublic(), hosts, now());
    managed.replaceServer(
        key.getPrivate(), certificate, issuer.certificate(), !stored.getHosts().isEmpty());
    certifiedFor = subject;
    renewAt = now().plus(Issuer.SERVER_VALIDITY.dividedBy(2));
    LOG.info(
        "Issued a certificate for {} that is valid until {}",
        hosts,
        certificate.getNotAfter().toInstant());
  }

  @Override
  public X509Certificate authority() throws IOException {
    if (!EdgeHosts.exist(catalog.get())) {
      throw new IOException("The cloud has no authority yet. Run ./sluice authority there.");
    }
    certifyServer();
    return operators.get().flatMap(TlsIdentity::authority).orElse(builtIn());
  }

  /** Returns the certificate of the built-in authority, once {@link #authority} has succeeded. */
  X509Certificate builtIn() {
    return issuer.certificate();
  }

  @Override
  public int port() {
    return address.port();
  }

  @Override
  public boolean hasIssued(X509Certificate certificate) {
    Issuer own = issuer;
    return own != null
        && BoxName.isSubject(certificate.getSubjectX500Principal().getName())
        && PeerCertificate.hasSigned(own.certificate(), certificate);
  }

  @Override
  public Optional<Box> ownerOf(PublicKey key) {
    return joins()
        .map(known -> known.getBoxes().get(Token.fingerprint(key)))
        .map(box -> new Box(box.getName(), UUID.fromString(box.getClusterId())));
  }

  /** Returns the answer that gives a box its certificate. */
  JoinMessage certify(PublicKey key, String name) throws IOException {
    return JoinMessage.of(
        JoinMessage.Type.CERTIFICATE,
        Pem.of(issuer.box(key, name, now())),
        Pem.of(issuer.certificate()));
  }

  private Optional<JoinCatalog> joins() {
    return Optional.ofNullable(catalog.get().getJoins());
  }

  private Instant now() {
    return Instant.ofEpochMilli(clock.nowMs());
  }
}
