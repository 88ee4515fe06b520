/**
 * The REST API of Apache IoTDB, including the endpoints of its Grafana data source.
 *
 * <p>Nouns: {@link io.sluice.datanode.http.rest.RestApi} (the routes), {@code ApiVersion} (versions
 * 1 and 2 differ in the names of their JSON fields), {@code QueryResult} (the rows of a cursor as
 * JSON).
 *
 * <p>As in IoTDB, a statement or write that fails is answered with HTTP status 200 and its status
 * code in the body. Results are columnar, so they cannot be streamed: they are collected within a
 * row limit and the node's memory for responses.
 *
 * <p>Never imports privileges or routing.
 */
package io.sluice.datanode.http.rest;
