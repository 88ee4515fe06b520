package io.sluice.sync.receiver.port;

import io.sluice.common.config.UserRequirement;
import io.sluice.common.credential.Verifier;
import java.util.Optional;
import java.util.UUID;

/** The users of this cluster, as far as senders come in their names. Thread-safe. */
public interface SenderUsers {
  /** Nobody is known, and nobody has to be. */
  SenderUsers NONE =
      new SenderUsers() {
        @Override
        public Optional<UserRequirement> requirement() {
          return Optional.empty();
        }

        @Override
        public Optional<Verifier> verifier(String user) {
          return Optional.empty();
        }

        @Override
        public boolean holds(String user, Verifier verifier) {
          return true;
        }

        @Override
        public Optional<String> lacks(String user, String database, Act act) {
          return Optional.empty();
        }

        @Override
        public Optional<String> lacks(String user, DeviceSeries series, Act act) {
          return Optional.empty();
        }

        @Override
        public long waitMs(String user, String address) {
          return 0;
        }

        @Override
        public void proved(String user, String address, boolean right) {
          // nothing is counted
        }
      };

  /** What a sender does with the data here. */
  enum Act {
    WRITE,
    DELETE,
    COMPARE
  }

  /** Returns why a sender that names no user is refused, or empty. May change at any time. */
  Optional<UserRequirement> requirement();

  /** Returns whether root has the password that IoTDB's senders use by default. */
  default boolean hasDefaultRootPassword() {
    return false;
  }

  /** What proofs of that user are checked with; empty for one that does not exist. May be slow. */
  Optional<Verifier> verifier(String user);

  /**
   * Returns whether REVOKE SENDER has locked out a cluster or a certificate. Quick.
   *
   * @param cluster null if the sender has not named it
   * @param subject of the certificate; empty for none
   */
  default boolean isRevoked(UUID cluster, String subject) {
    return false;
  }

  /** Whether the user is still there with this password. Quick. */
  boolean holds(String user, Verifier verifier);

  /**
   * Names the missing privilege if the user has it for no series of the database. The user is empty
   * for a sender without one. Quick.
   */
  Optional<String> lacks(String user, String database, Act act);

  /** Names the missing privilege and the first of these series for which it is missing. Quick. */
  Optional<String> lacks(String user, DeviceSeries series, Act act);

  /** Until that user may be tried again from there, after wrong proofs; 0 for now. */
  long waitMs(String user, String address);

  /** A proof was made, right or wrong. */
  void proved(String user, String address, boolean right);
}
