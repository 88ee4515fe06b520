/**
 * The calls of the clients' Thrift protocol.
 *
 * <p>Nouns: {@link io.sluice.datanode.rpc.call.ClientConnection} (a frame in, its reply out),
 * {@code ClientSession} (who is logged in on a connection, with the queries it has open), {@code
 * ClientRpcHandler} (the calls).
 *
 * <p>A call: {@code FrameTransport} lets Thrift read a received frame in place and write the reply
 * behind four reserved bytes; {@code ClientRpcHandler} turns the request into statements or log
 * entries and their outcome into a status.
 *
 * <p>Invariants: no exception leaves a handler, since clients take one for a network failure and
 * repeat the call; open queries are bounded; no reply comes near the 64 MB at which clients give
 * up.
 *
 * <p>Never imports regions' insides, files, or channels: frames come from {@code rpc}.
 */
package io.sluice.datanode.rpc.call;
