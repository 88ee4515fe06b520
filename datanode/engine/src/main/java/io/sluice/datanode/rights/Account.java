package io.sluice.datanode.rights;

import io.sluice.common.credential.Verifier;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A user, as distinct from an earlier or later user of the same name.
 *
 * <p>The id is the first half of the user's password salt. CREATE USER draws it at random, and a
 * change of the password keeps it (ADR 43).
 *
 * @param id in hexadecimal; empty for whichever user has the name at the time
 */
public record Account(String name, String id) {
  /** A sender without a user. It acts as root, except on the series of boxes. */
  public static final Account ANONYMOUS_SENDER = new Account("root", "anonymous");

  private static final int ID_BYTES = Verifier.SALT_BYTES / 2;

  /** Returns the account of a user in the catalog. */
  public static Account of(UserInfo user) {
    return new Account(user.getName(), HexFormat.of().formatHex(idBytes(user)));
  }

  /** Returns an account that is identified by its name alone, such as root, which always exists. */
  public static Account named(String name) {
    return new Account(name, "");
  }

  /** Returns the bytes with which the salt of the user's next password must begin. */
  public static byte[] idBytes(UserInfo user) {
    return Arrays.copyOf(user.getSalt(), ID_BYTES);
  }

  /** Returns whether {@code user} is this account. */
  public boolean is(UserInfo user) {
    return name.equals(user.getName()) && (id.isEmpty() || equals(of(user)));
  }

  /** Returns the error for a request of this account after it was dropped. */
  public StatusException dropped() {
    return new StatusException(
        StatusCode.NOT_LOGGED_IN,
        "The session has ended because user %s was dropped. Log in again.".formatted(name));
  }
}
