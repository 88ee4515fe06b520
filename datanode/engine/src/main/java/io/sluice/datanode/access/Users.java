package io.sluice.datanode.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.rights.Account;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates the cluster's users by this DataNode's catalog. Thread-safe; a login may take tens
 * of milliseconds.
 */
public final class Users implements Credentials {
  /**
   * After this time without contact to a ConfigNode, logins are refused, since users may have been
   * dropped meanwhile.
   */
  public static final long UNCONFIRMED_MS_MAX = TimeUnit.HOURS.toMillis(24);

  private static final Logger LOG = LoggerFactory.getLogger(Users.class);
  private static final String ROOT = "root";
  private static final String WRONG = "Wrong user name or password";

  /** Limit of concurrent slow checks, so that many logins do not occupy all processors. */
  private static final int CHECKS_MAX = 1;

  private static final long CHECK_WAIT_MS_MAX = 5_000;

  /**
   * This many logins may wait longer. A client opens several connections at once, and one check can
   * take all of the waiting time on a busy machine.
   */
  private static final int PATIENT_LOGINS = 4;

  /** Minimum time between two catalog refreshes because of failed logins. */
  private static final long LOOK_AGAIN_MS = 1_000;

  private static final int NAME_CHARS_MAX = 256;

  private final Source source;
  private final MonotonicClock clock;
  private final LoginRateLimiter limiter;
  private final KnownLogins known;
  private final Semaphore checks = new Semaphore(CHECKS_MAX, true);
  private final ReentrantLock looking = new ReentrantLock();
  private final SecureRandom random = new SecureRandom();

  /**
   * The verifier of root's initial password, against which unknown names are checked too. Created
   * at its first use.
   */
  private Verifier rootAtFirst;

  private String rootAtFirstPassword;

  private volatile long lookedAtMs;

  /** The users in the catalog. */
  public interface Source {
    /** The user of that name; empty for none, and for root until its password is changed. */
    Optional<UserInfo> user(String name);

    /** Returns the password that root has until somebody sets one. */
    String initialRootPassword();

    /** Milliseconds since a ConfigNode last confirmed the catalog. */
    long confirmedMsAgo();

    /** Asks a ConfigNode now. */
    void refresh() throws StatusException;

    /** Returns whether this is the user of a joined edge, and the cluster is closed to edges. */
    default boolean mustWait(String user) {
      return false;
    }
  }

  public Users(Source source, MonotonicClock clock) {
    this.source = source;
    this.clock = clock;
    this.limiter = new LoginRateLimiter(clock);
    this.known = new KnownLogins(random);
    this.lookedAtMs = clock.nowMs() - LOOK_AGAIN_MS;
  }

  @Override
  public Account login(String user, String password, String address) throws StatusException {
    if (user == null || password == null || user.length() > NAME_CHARS_MAX) {
      throw new StatusException(StatusCode.WRONG_PASSWORD, WRONG);
    }
    requireUnbraked(user, address);
    Optional<Account> account = check(user, password);
    if (account.isEmpty() && lookAgain()) {
      account = check(user, password);
    }
    if (account.isEmpty()) {
      limiter.failed(user, address);
      throw new StatusException(StatusCode.WRONG_PASSWORD, WRONG);
    }
    if (source.mustWait(user)) {
      throw new StatusException(
          StatusCode.NO_PERMISSION, "The user of an edge cannot log in while sync_closed is true.");
    }
    limiter.succeeded(user, address);
    requireConfirmed();
    return account.get();
  }

  private void requireUnbraked(String user, String address) throws StatusException {
    long waitMs = limiter.waitMs(user, address);
    if (waitMs > 0) {
      throw new StatusException(
          StatusCode.WRONG_PASSWORD,
          "too many wrong passwords for this user from "
              + address
              + ": try again in "
              + TimeUnit.MILLISECONDS.toSeconds(waitMs + 999)
              + " s",
          new LoginDelayedException());
    }
  }

  long waitMs(String user, String address) {
    return limiter.waitMs(user, address);
  }

  /** Records the result of another kind of login, so that the limits include it. */
  void proved(String user, String address, boolean right) {
    if (right) {
      limiter.succeeded(user, address);
    } else {
      limiter.failed(user, address);
    }
  }

  private void requireConfirmed() throws StatusException {
    if (source.confirmedMsAgo() > UNCONFIRMED_MS_MAX) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          "Cannot check the login because no ConfigNode has answered this DataNode for "
              + TimeUnit.MILLISECONDS.toHours(source.confirmedMsAgo())
              + " hours. Restore the connection to a ConfigNode.");
    }
  }

  @Override
  public boolean knows(Account account) {
    return account.name().equals(ROOT)
        || source.user(account.name()).filter(account::is).isPresent();
  }

  /** The verifier for proofs of that user; empty when the user does not exist. */
  public Optional<Verifier> verifier(String user) {
    return source.confirmedMsAgo() > UNCONFIRMED_MS_MAX ? Optional.empty() : asKnown(user);
  }

  /** Whether the user still has this verifier, by the present catalog. Fast. */
  boolean holds(String user, Verifier verifier) {
    return asKnown(user).filter(verifier::equals).isPresent();
  }

  private Optional<Verifier> asKnown(String user) {
    Optional<UserInfo> info = source.user(user);
    if (info.isPresent()) {
      return info.map(Users::verifier);
    }
    return user.equals(ROOT) ? Optional.of(rootAtFirst()) : Optional.empty();
  }

  /** Returns the account whose verifier accepted the password, or empty. */
  private Optional<Account> check(String user, String password) throws StatusException {
    Optional<UserInfo> info = source.user(user);
    if (info.isEmpty() && user.equals(ROOT)) {
      return MessageDigest.isEqual(
              password.getBytes(UTF_8), source.initialRootPassword().getBytes(UTF_8))
          ? Optional.of(Account.named(ROOT))
          : Optional.empty();
    }
    Optional<Verifier> verifier = info.map(Users::verifier);
    if (verifier.isPresent() && known.holds(user, password, verifier.get())) {
      return info.map(Account::of);
    }
    return slowly(user, password, verifier) ? info.map(Account::of) : Optional.empty();
  }

  private boolean slowly(String user, String password, Optional<Verifier> verifier)
      throws StatusException {
    try {
      while (!checks.tryAcquire(CHECK_WAIT_MS_MAX, TimeUnit.MILLISECONDS)) {
        if (checks.getQueueLength() >= PATIENT_LOGINS) {
          throw new StatusException(
              StatusCode.INTERNAL_ERROR, "too many logins at once: try again in a moment");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StatusException(StatusCode.INTERNAL_ERROR, "This DataNode is closing", e);
    }
    try {
      // An earlier login in the queue may have checked the same password.
      if (verifier.isPresent() && known.holds(user, password, verifier.get())) {
        return true;
      }
      boolean right =
          verifier.orElseGet(this::rootAtFirst).accepts(PasswordKey.of(user, password))
              && verifier.isPresent();
      if (right) {
        known.add(user, password, verifier.get());
      }
      return right;
    } finally {
      checks.release();
    }
  }

  /**
   * Refreshes the catalog, since the user may have been changed at another node just now. Returns
   * whether to check again.
   */
  private boolean lookAgain() {
    if (clock.nowMs() - lookedAtMs < LOOK_AGAIN_MS || !looking.tryLock()) {
      return false;
    }
    try {
      lookedAtMs = clock.nowMs();
      source.refresh();
      return true;
    } catch (StatusException e) {
      LOG.debug("the users stay as they are known here", e);
      return false;
    } finally {
      looking.unlock();
    }
  }

  private synchronized Verifier rootAtFirst() {
    String password = source.initialRootPassword();
    if (!password.equals(rootAtFirstPassword)) {
      rootAtFirst = Verifier.of(PasswordKey.of(ROOT, password), random);
      rootAtFirstPassword = password;
    }
    return rootAtFirst;
  }

  private static Verifier verifier(UserInfo info) {
    return new Verifier(
        SecretBytes.of(info.getSalt()),
        info.getIterations(),
        SecretBytes.of(info.getStoredKey()),
        SecretBytes.of(info.getServerKey()));
  }

  /** Returns whether a user was given this password, without counting a failed login. Slow. */
  public static boolean hasPassword(Catalog catalog, String user, String password) {
    return Stream.ofNullable(catalog.getUsers())
        .flatMap(List::stream)
        .filter(info -> info.getName().equals(user))
        .findFirst()
        .map(info -> verifier(info).accepts(PasswordKey.of(user, password)))
        .orElse(false);
  }
}
