/**
 * The client port: connections and the frames on them. What a call does is {@code rpc.call}'s.
 *
 * <p>Nouns: {@link io.sluice.datanode.rpc.ClientServer} (the port), {@code FrameHandler} (one
 * connection), {@link io.sluice.datanode.rpc.ProtocolSwitch} (what else arrives here).
 *
 * <p>A call: {@code FirstBytes} tells a client from another cluster's sender by the first bytes;
 * {@code FrameReader} gathers one frame in one array, counted against the node's in-flight bytes;
 * {@code FrameHandler} has it answered on the worker pool, and writes the reply before it starts
 * the next.
 *
 * <p>Invariants: calls of one connection run one after another in order; whatever a connection
 * sends costs at most that connection; connections, frames, in-flight bytes and unread replies are
 * bounded.
 *
 * <p>Never imports regions' insides, files, or the sync modules: a sender's connection is handed on
 * through {@link io.sluice.datanode.rpc.ProtocolSwitch}.
 */
package io.sluice.datanode.rpc;
