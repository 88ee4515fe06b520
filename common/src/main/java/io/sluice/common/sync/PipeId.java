package io.sluice.common.sync;

/** Identifies a pipe of a sender. After a restore, a sender can use a number for a second pipe. */
public record PipeId(long number, long createdAtMs) {}
