package io.sluice.datanode.statement;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.JoinCatalog;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.rights.CatalogRights;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.Secret;
import io.sluice.sql.statement.UserStatement;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.TreeSet;

/**
 * CREATE, ALTER, DROP and LIST USER. Passwords are converted to verifiers here and never leave this
 * node. Thread-safe.
 */
final class UserStatements {
  private static final String ROOT = "root";

  private final ConfigNodeClient configNode;
  private final ClusterRegions catalog;
  private final SecureRandom random = new SecureRandom();

  /**
   * @param catalog refreshed after a change, so that it applies on this node at once
   */
  UserStatements(ConfigNodeClient configNode, ClusterRegions catalog) {
    this.configNode = configNode;
    this.catalog = catalog;
  }

  StatementResult execute(UserStatement statement) throws StatusException {
    if (statement instanceof UserStatement.ListAll) {
      return list();
    }
    if (statement instanceof UserStatement.Create create) {
      UserInfo user = user(create.name(), create.password(), new byte[0]);
      RemoteFailure.check(configNode.call(node -> node.createUser(user)));
    } else if (statement instanceof UserStatement.SetPassword set) {
      byte[] accountId =
          CatalogRights.user(catalog.catalog(), set.name())
              .map(Account::idBytes)
              .orElse(new byte[0]);
      UserInfo user = user(set.name(), set.password(), accountId);
      RemoteFailure.check(configNode.call(node -> node.setPassword(user)));
      if (isBox(set.name())) {
        catalog.refresh();
        return new StatementResult.Done(
            "Edge %s cannot send until its sink has this password, or until it joins with a new token."
                .formatted(set.name()));
      }
    } else if (statement instanceof UserStatement.Drop drop) {
      RemoteFailure.check(configNode.call(node -> node.dropUser(drop.name())));
    }
    catalog.refresh();
    return new StatementResult.Done();
  }

  private boolean isBox(String user) {
    JoinCatalog joins = catalog.catalog().getJoins();
    return joins != null
        && joins.getBoxes().values().stream().anyMatch(box -> box.getName().equals(user));
  }

  /** Creates a user with the given account id, or with a new one if that is empty. */
  private UserInfo user(String name, Secret password, byte[] accountId) throws StatusException {
    int length = password.text().length();
    if (length == 0 || length > PasswordKey.PASSWORD_CHARS_MAX) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "a password must have 1 to " + PasswordKey.PASSWORD_CHARS_MAX + " characters");
    }
    Verifier verifier = Verifier.of(PasswordKey.of(name, password.text()), accountId, random);
    return new UserInfo(
        name,
        buffer(verifier.salt()),
        verifier.iterations(),
        buffer(verifier.storedKey()),
        buffer(verifier.serverKey()));
  }

  private static ByteBuffer buffer(SecretBytes secret) {
    return ByteBuffer.wrap(secret.toArray());
  }

  private StatementResult list() throws StatusException {
    CatalogResp answer = configNode.read(node -> node.getCatalog(-1, false));
    RemoteFailure.check(answer.getStatus());
    TreeSet<String> names = new TreeSet<>();
    names.add(ROOT);
    if (answer.getCatalog().isSetUsers()) {
      answer.getCatalog().getUsers().forEach(user -> names.add(user.getName()));
    }
    ResultTable table = new ResultTable().text("user");
    names.forEach(table::row);
    return table.result();
  }
}
