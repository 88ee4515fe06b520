/**
 * Receives from the sync tool of IoTDB 1.0 and 1.1, and from the legacy sink of later versions.
 *
 * <p>A connection begins with a handshake. For each change, the sender then transfers its files, if
 * it has any, and a {@link io.sluice.datanode.iotdb.classic.PipeData} that names it. {@link
 * io.sluice.datanode.iotdb.classic.ClassicReceiver} applies the change once.
 *
 * <p>The sender discards a change after any status in reply to its PipeData. A failure after the
 * handshake must therefore close the connection instead of being answered.
 */
package io.sluice.datanode.iotdb.classic;
