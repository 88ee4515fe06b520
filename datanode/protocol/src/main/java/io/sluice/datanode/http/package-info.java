/**
 * The HTTP port: connections, authentication, limits and routing. The subpackages contain the APIs.
 *
 * <p>Nouns: {@link io.sluice.datanode.http.HttpServer} (the port), {@link
 * io.sluice.datanode.http.Route} (a method and path with its handler), {@link
 * io.sluice.datanode.http.Authenticator} (opens a session for one request).
 *
 * <p>{@code HttpConnection} reads the head of a request and finds its route. It has the client
 * logged in before it reads the body, so that an unknown client cannot occupy memory. A worker then
 * decompresses the body, runs the handler and closes the session, and the connection sends the
 * response.
 *
 * <p>Invariants: an event loop never blocks. The requests of one connection run in order. No thread
 * waits for a client. Connections, request bodies and responses are bounded for the node as a
 * whole. A request that a browser sends on behalf of another site reaches no data.
 *
 * <p>Never imports privileges or routing: handlers reach data through the session API only.
 */
package io.sluice.datanode.http;
