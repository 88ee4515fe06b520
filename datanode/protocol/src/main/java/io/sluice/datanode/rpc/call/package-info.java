/**
 * The adapter from the clients' Thrift protocol to the session API.
 *
 * <p>Nouns: {@link io.sluice.datanode.rpc.call.ClientConnection} (a frame in, its reply out),
 * {@code ClientSession} (the connection's session, and the ids of its statements and cursors),
 * {@code ClientRpcHandler} (the table of calls).
 *
 * <p>A call: {@code FrameTransport} lets Thrift read a received frame in place and write the reply
 * behind four reserved bytes. {@code ClientRpcHandler} passes the request to {@code SessionCalls},
 * {@code QueryCalls}, {@code WriteCalls}, {@code SchemaCalls} or {@code TemplateCalls}, which
 * converts it to an operation of {@link io.sluice.datanode.session.Session} and converts the result
 * to a reply.
 *
 * <p>Invariants: no exception leaves a handler, since clients take one for a network failure and
 * repeat the call; no reply comes near the 64 MB at which clients give up.
 *
 * <p>Never imports privileges, regions' insides, files, or channels: frames come from {@code rpc}.
 */
package io.sluice.datanode.rpc.call;
