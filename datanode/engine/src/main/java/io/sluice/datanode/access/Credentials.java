package io.sluice.datanode.access;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.rights.Account;
import java.util.Optional;

/** Who may log in. Thread-safe. */
public interface Credentials {
  /**
   * Returns the account when the pair is right; both may be null or anything else a client sends.
   * May take a while.
   *
   * @param address where the client is
   * @throws StatusException with the code and text for the client
   */
  Account login(String user, String password, String address) throws StatusException;

  /** Returns the account of a user whom the node's own configuration names, if it exists. */
  default Optional<Account> find(String user) {
    return Optional.of(Account.named(user)).filter(this::knows);
  }

  /** Whether sessions of this account may go on. Quick. */
  boolean knows(Account account);

  /** One user; compares in a time that does not depend on where the texts differ. */
  static Credentials of(String user, String password) {
    byte[] wanted = bytes(user + '\n' + password);
    return new Credentials() {
      @Override
      public Account login(String givenUser, String givenPassword, String address)
          throws StatusException {
        byte[] given = bytes(givenUser + '\n' + givenPassword);
        if (!java.security.MessageDigest.isEqual(wanted, given)) {
          throw new StatusException(StatusCode.WRONG_PASSWORD, "Wrong user name or password");
        }
        return Account.named(user);
      }

      @Override
      public boolean knows(Account account) {
        return account.name().equals(user);
      }
    };
  }

  private static byte[] bytes(String text) {
    return text.getBytes(java.nio.charset.StandardCharsets.UTF_8);
  }
}
