/**
 * The receiving end of a pipe: takes files and rows from other clusters' senders and brings each
 * changeset into the regions its devices belong to, once.
 *
 * <p>Nouns: {@link io.sluice.sync.receiver.SyncReceiver} (the composition root), a session (one
 * sender's connection for one of its regions), a changeset (one range of the sender's log).
 *
 * <p>A file's path: connection → white list, version → handshake ({@code core}: where to go on) →
 * {@code staging} (chunks, checksums, resume) → split by target ({@code port.ChangesetSplitter}) →
 * applied by compare-and-set ({@code port.ChangesetPart}) → acknowledged → checkpoint.
 *
 * <p>Invariants: acknowledged means durable in every target; a changeset is applied once, in order,
 * or refused; nothing a sender says becomes a path; every buffer and queue has a limit.
 *
 * <p>Never imports the sender, the DataNode, or a storage format.
 */
package io.sluice.sync.receiver;
