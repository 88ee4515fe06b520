package io.sluice.confignode.thrift;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.rpc.EnrolReq;
import io.sluice.common.rpc.EnrolledBox;
import io.sluice.common.rpc.JoinCatalog;
import io.sluice.common.rpc.JoinTokenInfo;
import io.sluice.confignode.core.command.EnrolBox;
import io.sluice.confignode.core.metadata.Authority;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.JoinToken;
import io.sluice.confignode.core.metadata.JoinsImage;
import io.sluice.confignode.core.metadata.User;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Optional;
import java.util.UUID;

/** Converts the authority, join tokens and enrolments to and from {@code cluster.thrift}. */
public final class JoinConverter {
  private JoinConverter() {}

  static JoinCatalog catalog(JoinsImage joins) {
    var catalog = new JoinCatalog(new HashMap<>());
    joins
        .enrolments()
        .values()
        .forEach(
            box ->
                catalog.putToBoxes(
                    box.key(), new EnrolledBox(box.name(), box.clusterId().toString())));
    joins.authority().map(JoinConverter::info).ifPresent(catalog::setAuthority);
    return catalog;
  }

  /** Converts the authority of the cluster, with its private key. */
  public static AuthorityInfo info(Authority own) {
    return new AuthorityInfo(
        ByteBuffer.wrap(own.privateKey().toArray()), own.certificate(), own.hosts());
  }

  /** Converts an authority that a DataNode proposes. */
  public static Authority authority(AuthorityInfo info) {
    return new Authority(
        SecretBytes.of(info.getPrivateKey()), info.getCertificate(), info.getHosts());
  }

  /** Converts a new token. */
  public static JoinToken token(JoinTokenInfo info) {
    return new JoinToken(
        info.getId(),
        SecretBytes.of(info.getHash()),
        info.getCreator(),
        info.getCreatedAtMs(),
        info.getExpiresAtMs(),
        info.getUses(),
        info.getUsed(),
        info.getNamePattern(),
        info.isReplaces());
  }

  /** Describes a token without its hash. */
  public static JoinTokenInfo listed(JoinToken token) {
    return new JoinTokenInfo(
        token.id(),
        ByteBuffer.allocate(0),
        token.creator(),
        token.createdAtMs(),
        token.expiresAtMs(),
        token.uses(),
        token.used(),
        token.namePattern(),
        token.replaces());
  }

  /** Converts the request of a box. */
  public static EnrolBox command(EnrolReq req) {
    User user = UserConverter.user(req.getUser());
    return new EnrolBox(
        req.getTokenId(),
        new Enrolment(
            user.name(),
            UUID.fromString(req.getClusterId()),
            req.getKey(),
            SecretBytes.of(req.getTokenHash())),
        user.verifier(),
        req.isReturning(),
        Optional.ofNullable(req.getObstacle()));
  }
}
