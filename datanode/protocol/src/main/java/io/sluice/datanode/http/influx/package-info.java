/**
 * The part of the HTTP APIs of InfluxDB 1 and 2 that Telegraf and the client libraries need to
 * write: the write endpoints, the health checks and {@code CREATE DATABASE}.
 *
 * <p>{@link io.sluice.datanode.http.influx.InfluxApi} passes a body to {@link
 * io.sluice.datanode.lineprotocol.LineWriter} and converts the report to a response.
 *
 * <p>Invariants: status 204 means that every line is durable. A write has a status of 500 or above
 * only if sending it again can help, because clients retry these and discard the others.
 */
package io.sluice.datanode.http.influx;
