/**
 * The server side of the web console. The browser code is in the resources, in {@code
 * io/sluice/datanode/console}, and uses only the public HTTP API.
 *
 * <p>Nouns: {@link io.sluice.datanode.http.console.ConsoleFiles} (the static files and their
 * security headers), {@link io.sluice.datanode.http.console.CookieLogins} (logins of browsers),
 * {@link io.sluice.datanode.http.console.MetricHistory} (the last hour of the node and its pipes),
 * {@link io.sluice.datanode.http.console.NodeStatus} and {@link
 * io.sluice.datanode.http.console.UserAccess} (what no statement reports).
 *
 * <p>A browser loads the files without a login, exchanges a password for a cookie and a token, and
 * then sends statements to {@link io.sluice.datanode.http.rest.SqlApi}. Every request opens its own
 * session, so it has the user's current privileges.
 */
package io.sluice.datanode.http.console;
