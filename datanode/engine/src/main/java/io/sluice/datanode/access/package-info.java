/**
 * Authentication of clients and of other clusters' senders: {@link io.sluice.datanode.access.Users}
 * checks against the catalog's users, {@link io.sluice.datanode.access.KnownLogins} avoids most of
 * the slow checks, {@link io.sluice.datanode.access.LoginRateLimiter} slows down password guessing.
 *
 * <p>A login: rate limit → cached for this verifier? → otherwise the slow check, few at a time →
 * cached. A changed password has another verifier, so that cached logins end as soon as the catalog
 * is updated, within a second on every node.
 *
 * <p>Invariants: memory is bounded whatever names are tried; a wrong name takes as long as a wrong
 * password; passwords are only kept as hashes with a random key of this process.
 */
package io.sluice.datanode.access;
