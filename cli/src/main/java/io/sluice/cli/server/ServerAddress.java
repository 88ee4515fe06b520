package io.sluice.cli.server;

import java.time.ZoneId;

/**
 * The server and the user of a session.
 *
 * @param zone the zone in which the server reads dates without one
 * @param connectTimeoutMs how long to wait for the connection; also for each answer to the greeting
 * @param trust verifies the server's certificate; null for a connection without TLS
 */
public record ServerAddress(
    String host,
    int port,
    String user,
    String password,
    ZoneId zone,
    int connectTimeoutMs,
    TrustStore trust) {
  /** The password that IoTDB's clients send if they are given none. */
  public static final String DEFAULT_PASSWORD = "root";

  /** Without TLS. */
  public ServerAddress(
      String host, int port, String user, String password, ZoneId zone, int connectTimeoutMs) {
    this(host, port, user, password, zone, connectTimeoutMs, null);
  }

  /** The same with another zone. */
  public ServerAddress withZone(ZoneId other) {
    return new ServerAddress(host, port, user, password, other, connectTimeoutMs, trust);
  }

  /** For messages: never with the password. */
  @Override
  public String toString() {
    return host + ":" + port;
  }
}
