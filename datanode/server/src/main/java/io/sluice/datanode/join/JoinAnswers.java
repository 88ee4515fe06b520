package io.sluice.datanode.join;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.feature.Feature;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.LogText;
import io.sluice.common.rpc.DirectivesResp;
import io.sluice.common.rpc.EnrolReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.value.Fields;
import io.sluice.datanode.authority.Token;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.statement.AuditLog;
import io.sluice.sync.receiver.port.EnrolledBoxes;
import io.sluice.sync.receiver.port.SenderUsers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the requests of boxes at the cloud. Thread-safe; a call may block. */
public final class JoinAnswers {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /** Rejected joins are limited as the logins of this user, which cannot exist. */
  private static final String LIMITED_AS = "";

  /** The option of a box whose pipe sends deletions. */
  static final String DELETES = "deletes";

  private final CloudAuthority authority;
  private final ConfigNodeClient configNode;
  private final CatalogCache catalog;
  private final SenderUsers logins;
  private final Predicate<String> denied;
  private final BooleanSupplier closed;

  /**
   * Creates the answers of one DataNode; {@code logins} limits the rate of wrong tokens, and {@code
   * denied} tests a name against the deny list.
   */
  public JoinAnswers(
      CloudAuthority authority,
      ConfigNodeClient configNode,
      CatalogCache catalog,
      SenderUsers logins,
      Predicate<String> denied,
      BooleanSupplier closed) {
    this.denied = denied;
    this.closed = closed;
    this.authority = authority;
    this.configNode = configNode;
    this.catalog = catalog;
    this.logins = logins;
  }

  /** Answers a request from {@code address}, whose TLS handshake has shown {@code peer}. */
  JoinMessage answer(JoinMessage request, Optional<X509Certificate> peer, String address) {
    if (closed.getAsBoolean()) {
      return JoinMessage.of(
          JoinMessage.Type.RETRY,
          "The cloud admits no edge until its operator sets sync_closed=false.");
    }
    try {
      X509Certificate trusted = authority.authority();
      if (request.type() == JoinMessage.Type.AUTHORITY_WANTED) {
        return CloudFacts.message(trusted, authority.builtIn(), catalog.catalog());
      }
      if (peer.isPresent()
          && (request.type() == JoinMessage.Type.JOIN || returns(request, peer.get()))) {
        return join(request, peer.get().getPublicKey(), address);
      }
      if (peer.isPresent() && request.type() == JoinMessage.Type.RENEW) {
        return renew(peer.get().getPublicKey(), address);
      }
      return JoinMessage.of(
          JoinMessage.Type.REJECTED,
          "The cloud accepts only a join or a renewal, over TLS and with the key of the edge.");
    } catch (IOException | StatusException e) {
      return JoinMessage.of(JoinMessage.Type.RETRY, FileTrouble.textOf(e));
    }
  }

  private boolean returns(JoinMessage request, X509Certificate peer) {
    return request.type() == JoinMessage.Type.RETURN
        && authority.hasIssued(peer)
        && catalog.features().current().supports(Feature.CHECKED_JOINS);
  }

  /** Returns why this node would refuse the pipe of the box after the join. */
  private Optional<String> obstacle(JoinMessage request) {
    String name = request.field(1);
    if (BoxName.problem(name).isPresent()) {
      return BoxName.problem(name);
    }
    if (denied.test(name)) {
      return Optional.of(
          "The name %s is on the cloud's sync_certificate_deny_list. Choose another one with --name."
              .formatted(name));
    }
    if (catalog.user(name).isPresent()
        && logins.lacks(name, BoxName.prefix(name), SenderUsers.Act.WRITE).isPresent()) {
      return Optional.of(
          "The user %1$s exists at the cloud, but may not write. Grant INSERT_TIMESERIES on %2$s.** to it."
              .formatted(name, BoxName.prefix(name)));
    }
    return request
        .option(DELETES)
        .flatMap(deletes -> logins.lacks(name, BoxName.prefix(name), SenderUsers.Act.DELETE))
        .map(
            lack ->
                "The pipe %s sends deletions, which the user %s may not make at the cloud. Grant DELETE_TIMESERIES to that user, or drop the pipe."
                    .formatted(BoxName.PIPE, name));
  }

  /** Returns what ALTER SENDERS has stored for a box, oldest first. */
  private Map<String, String> settingsOf(String name) throws StatusException {
    Map<String, String> settings = new LinkedHashMap<>();
    if (catalog.features().current().supports(Feature.CHECKED_JOINS)) {
      DirectivesResp answer = configNode.read(node -> node.getBoxSettings(name));
      RemoteFailure.check(answer.getStatus());
      for (Directive stored :
          Fields.decode(
              answer.getDirectives().get(0).getDirectives(), ManagementBytes::readDirectives)) {
        // The box checks an address and the managed kinds after its first heartbeat.
        if (stored instanceof Directive.Setting setting
            && !setting.isAddress()
            && setting.needs().isEmpty()) {
          settings.put(setting.attribute(), setting.value());
        }
      }
    }
    return settings;
  }

  private JoinMessage join(JoinMessage request, PublicKey key, String address)
      throws IOException, StatusException {
    long waitMs = logins.waitMs(LIMITED_AS, address);
    if (waitMs > 0) {
      return JoinMessage.of(
          JoinMessage.Type.RETRY,
          "Too many joins from %s were rejected. The next attempt is possible in %d s."
              .formatted(address, (waitMs + 999) / 1_000));
    }
    Optional<EnrolReq> parsed = parse(request, key);
    parsed.ifPresent(enrol -> obstacle(request).ifPresent(enrol::setObstacle));
    Status status =
        parsed.isEmpty()
            ? new Status(StatusCode.NO_PERMISSION, "The join request is malformed.")
            : configNode.call(node -> node.enrol(parsed.get()));
    if (status.getCode() == StatusCode.NO_PERMISSION
        || status.getCode() == StatusCode.EXECUTE_ERROR) {
      logins.proved(LIMITED_AS, address, false);
      LOG.warn(
          "Rejected the join of {} from {} with token {}: {}",
          LogText.sanitize(request.field(1), 64),
          address,
          parsed.map(EnrolReq::getTokenId).orElse("-"),
          status.getMessage());
      return JoinMessage.of(JoinMessage.Type.REJECTED, status.getMessage());
    }
    RemoteFailure.check(status);
    logins.proved(LIMITED_AS, address, true);
    catalog.refresh();
    new AuditLog(request.field(1), address).joined(parsed.get().getTokenId());
    return authority.certify(key, request.field(1)).with(settingsOf(request.field(1)));
  }

  /** Returns the request that a box sends to join; the password itself stays at the box. */
  static JoinMessage request(
      JoinMessage.Type type, Token token, String name, String clusterId, Verifier verifier) {
    return JoinMessage.of(
        type,
        token.text(),
        name,
        clusterId,
        hex(verifier.salt()),
        String.valueOf(verifier.iterations()),
        hex(verifier.storedKey()),
        hex(verifier.serverKey()));
  }

  private static Optional<EnrolReq> parse(JoinMessage request, PublicKey key) {
    try {
      var verifier =
          new Verifier(
              secret(request.field(3)),
              Integer.parseInt(request.field(4)),
              secret(request.field(5)),
              secret(request.field(6)));
      var user =
          new UserInfo()
              .setName(request.field(1))
              .setSalt(verifier.salt().toArray())
              .setIterations(verifier.iterations())
              .setStoredKey(verifier.storedKey().toArray())
              .setServerKey(verifier.serverKey().toArray());
      String clusterId = UUID.fromString(request.field(2)).toString();
      // More iterations would let a box make every check of its password slow.
      return Token.parse(request.field(0))
          .filter(token -> verifier.iterations() <= 10 * Verifier.ITERATIONS)
          .map(
              token ->
                  new EnrolReq(
                          token.id(),
                          ByteBuffer.wrap(token.hash()),
                          user,
                          clusterId,
                          Token.fingerprint(key))
                      .setReturning(request.type() == JoinMessage.Type.RETURN));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The enrolled key identifies the box, so its certificate may have expired. */
  private JoinMessage renew(PublicKey key, String address) throws IOException {
    Optional<EnrolledBoxes.Box> box = authority.ownerOf(key);
    if (box.isEmpty()) {
      return JoinMessage.of(
          JoinMessage.Type.REJECTED,
          "This edge is not enrolled at the cloud: it was revoked or replaced, or its user was dropped. Run ./sluice join with a new token.");
    }
    LOG.info("Renewed the certificate of edge {} at {}", box.get().name(), address);
    return authority.certify(key, box.get().name());
  }

  private static String hex(SecretBytes secret) {
    return HexFormat.of().formatHex(secret.toArray());
  }

  private static SecretBytes secret(String hex) {
    return SecretBytes.of(HexFormat.of().parseHex(hex));
  }
}
