package io.sluice.datanode.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.authority.Issuer;
import io.sluice.common.authority.Pem;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.sync.BoxName;
import io.sluice.common.tls.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys in the system directory that a node obtains and renews itself: the one that it shows as
 * a cloud, and the one that it shows as a box. Thread-safe.
 */
public final class ManagedCertificates {
  private static final Logger LOG = LoggerFactory.getLogger(ManagedCertificates.class);
  private static final String CLOUD_AUTHORITY = "joined-authority.pem";

  /** Marks an {@code authority.pem} that is not for edges. */
  private static final String CLIENTS_ONLY = "authority-for-clients";

  private final Settings settings;
  private volatile TlsIdentity server;
  private volatile TlsIdentity box;

  /** Loads the keys that exist. A damaged one does not keep the node from storing data. */
  public ManagedCertificates(Settings settings) {
    this.settings = settings;
    this.server = load(serverKey(), ownAuthority(settings));
    this.box = load(boxKey(settings), cloudAuthority());
  }

  private static TlsIdentity load(KeyFile key, Path authority) {
    try {
      return key.exists() ? key.identity(authority) : null;
    } catch (IOException e) {
      LOG.error("A certificate cannot be used: {}", e.getMessage());
      return null;
    }
  }

  /** Returns the identity that this cluster's authority has given this node. */
  public Optional<TlsIdentity> server() {
    return Optional.ofNullable(server);
  }

  /** Returns the identity that this node has as the box of a cloud. */
  public Optional<TlsIdentity> box() {
    return Optional.ofNullable(box);
  }

  /** Returns the box's identity if a sink trusts the authority of the cloud that it has joined. */
  public Optional<TlsIdentity> forSink(String trustStore) {
    return box().filter(joined -> settings.belowHome(trustStore).equals(cloudAuthority()));
  }

  /** Returns the name under which this node has joined a cloud. */
  public Optional<String> boxName() {
    return box().map(TlsIdentity::subject).flatMap(BoxName::ofSubject);
  }

  /** Returns whether a sink connects with the key of the box. */
  boolean isUsedBy(PipeSinkInfo sink) {
    return sink.isSetTrustStore() && forSink(sink.getTrustStore()).isPresent();
  }

  /** Returns whether the box trusts one of these authorities. */
  boolean trustsAny(List<X509Certificate> authorities) throws IOException {
    return trusted().stream()
        .anyMatch(
            own ->
                authorities.stream()
                    .anyMatch(other -> other.getPublicKey().equals(own.getPublicKey())));
  }

  /**
   * Trusts the authorities of a cloud. Others remain only if it is the same cloud, because the
   * operator has added them.
   */
  void trust(List<X509Certificate> authorities) throws IOException {
    Set<X509Certificate> all = new LinkedHashSet<>(trustsAny(authorities) ? trusted() : List.of());
    all.addAll(authorities);
    var text = new StringBuilder();
    for (X509Certificate authority : all) {
      text.append(Pem.of(authority));
    }
    DurableFiles.replace(cloudAuthority(), text.toString().getBytes(UTF_8));
  }

  private List<X509Certificate> trusted() throws IOException {
    return Files.exists(cloudAuthority())
        ? Pem.parseAll(Files.readString(cloudAuthority()))
        : List.of();
  }

  void replaceServer(
      PrivateKey key, X509Certificate certificate, X509Certificate authority, boolean forEdges)
      throws IOException {
    if (forEdges) {
      Files.deleteIfExists(file(settings, CLIENTS_ONLY));
    } else {
      DurableFiles.replace(file(settings, CLIENTS_ONLY), new byte[0]);
    }
    DurableFiles.replace(ownAuthority(settings), Pem.of(authority).getBytes(UTF_8));
    serverKey().write(key, certificate, authority);
    TlsIdentity fresh = serverKey().identity(ownAuthority(settings));
    fresh.listening(); // The first connection would do this on an event loop.
    server = fresh;
  }

  /** Stores the certificate in a cloud's answer. */
  void replaceBox(PrivateKey key, JoinMessage answer) throws IOException {
    boxKey(settings).write(key, Pem.parse(answer.field(0)), Pem.parse(answer.field(1)));
    box = boxKey(settings).identity(cloudAuthority());
  }

  /**
   * Returns the {@code trust_store_path} of the sink. It stays valid if the home directory moves.
   */
  public String sinkTrustStore() {
    return Path.of(settings.get(Parameters.DN_SYSTEM_DIR), CLOUD_AUTHORITY).toString();
  }

  private Path cloudAuthority() {
    return file(settings, CLOUD_AUTHORITY);
  }

  /**
   * Returns the file with the box's key before it is certified. The key outlasts attempts, but not
   * a new identity.
   */
  KeyFile joinKey(String clusterId) throws IOException {
    KeyFile file = joinKey();
    if (!file.exists() || hasJoinedAsOtherThan(clusterId)) {
      Issuer own = Issuer.create(clusterId);
      file.write(own.key(), own.certificate());
    }
    return file;
  }

  /** Returns whether the box's key dates from before a new identity. */
  boolean hasJoinedAsOtherThan(String clusterId) throws IOException {
    KeyFile file = joinKey();
    return file.exists()
        && !file.read().certificate().getSubjectX500Principal().getName().equals("CN=" + clusterId);
  }

  private KeyFile joinKey() {
    return new KeyFile(file(settings, "join-key.p12"));
  }

  private KeyFile serverKey() {
    return new KeyFile(file(settings, "server.p12"));
  }

  static KeyFile boxKey(Settings settings) {
    return new KeyFile(file(settings, "box.p12"));
  }

  /** Returns whether the node's cluster had an authority for edges when the node last ran. */
  public static boolean isOfCloud(Settings settings) {
    return Files.exists(ownAuthority(settings)) && !Files.exists(file(settings, CLIENTS_ONLY));
  }

  static Path ownAuthority(Settings settings) {
    return file(settings, "authority.pem");
  }

  private static Path file(Settings settings, String name) {
    return settings.folder(Parameters.DN_SYSTEM_DIR).resolve(name);
  }
}
