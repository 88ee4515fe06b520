/**
 * Tests that nodes recover from every disk state that a power cut may leave.
 *
 * <p>{@link io.sluice.crash.RecordedLoad} runs a sender, a receiver and their clients in one
 * process whose default file system is {@link io.sluice.crash.disk.RecordingProvider}: each write,
 * truncation, fsync and change of names is an event, and so is each acknowledgement that a client
 * received ({@link io.sluice.crash.Promises}). {@link io.sluice.crash.disk.RecordedDisk} derives
 * disk states from these events, cut at any of them and without some of the changes that no fsync
 * covered. {@link io.sluice.crash.CrashState} starts a node on such a state and compares what it
 * shows with the acknowledgements; {@link io.sluice.crash.CrashedPair} checks that the pipe
 * continues. {@link io.sluice.crash.LastWriteIT} restarts a node after each kind and size of write.
 */
package io.sluice.crash;
