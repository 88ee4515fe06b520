package io.sluice.datanode.access;

/**
 * The cause of a login that was rejected without a check of its password, because earlier logins
 * have failed. The same login may succeed later.
 */
public final class LoginDelayedException extends Exception {
  LoginDelayedException() {}
}
