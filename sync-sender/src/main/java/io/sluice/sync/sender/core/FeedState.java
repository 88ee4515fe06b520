package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import java.util.Map;

/**
 * The visible state of a feed. Times are those of its steps, 0 for never.
 *
 * @param health always normal for a pipe that does not run
 * @param receiver where it feeds, or tries to
 * @param connected whether a session is open, or was closed because all is sent
 * @param position all up to here is known to be applied at the receiver
 * @param completeTo the position, or less while tags, attributes or aliases are on their way
 * @param begunTo end of the last range that was offered to the receiver; at or above the position
 * @param appliedAtMs when the receiver last said so
 * @param caughtUp everything that was in the region when it was last asked is applied
 * @param bytesPerSecond over the last minute, or since the first byte
 * @param receivedBytes what the receiver has of the files above the position
 * @param databaseRefused nothing flows because the receiver cannot make the database
 * @param failures how often, by cause
 * @param lastTrouble what last went wrong, also when it is over; null for nothing yet
 * @param lastTroubleAtMs when that was
 */
public record FeedState(
    Health health,
    HostPort receiver,
    boolean connected,
    long position,
    long completeTo,
    long begunTo,
    long appliedAtMs,
    boolean caughtUp,
    long bytesPerSecond,
    long receivedBytes,
    boolean databaseRefused,
    Map<Trouble.Cause, Long> failures,
    Trouble lastTrouble,
    long lastTroubleAtMs) {}
