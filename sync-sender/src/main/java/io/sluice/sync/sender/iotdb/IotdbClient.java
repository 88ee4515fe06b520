package io.sluice.sync.sender.iotdb;

import io.netty.channel.EventLoop;
import io.sluice.common.config.HostPort;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.net.CallConnection;
import io.sluice.sync.sender.net.CurrentTerms;
import java.io.IOException;
import java.util.Optional;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.ServerProperties;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes calls of IoTDB's client service on one connection. Not thread-safe. */
public final class IotdbClient {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private final CallConnection connection;
  private final CallTransport transport;
  private final IClientRPCService.Iface service;

  /** One call of the service. */
  @FunctionalInterface
  interface Call<T> {
    T on(IClientRPCService.Iface service) throws TException;
  }

  IotdbClient(CallConnection connection) {
    this.connection = connection;
    this.transport = new CallTransport(connection);
    this.service = new IClientRPCService.Client(new TBinaryProtocol(transport));
  }

  /** Returns whether IoTDB answers at an address. Sends no credentials. */
  public static boolean answersAt(
      HostPort address, CurrentTerms terms, long timeoutMs, EventLoop loop, MonotonicClock clock) {
    try (var connection = new CallConnection(address, terms, loop, clock)) {
      return new IotdbClient(connection).identify(timeoutMs).isPresent();
    } catch (ConnectionException e) {
      LOG.debug("Cannot identify the server at {}", address, e);
      return false;
    }
  }

  /**
   * Waits for the connection and returns IoTDB's version, or nothing if the server is Sluice. Every
   * version of Sluice has an empty logo in its properties, and IoTDB has not.
   */
  Optional<IotdbVersion> identify(long timeoutMs) throws ConnectionException {
    try {
      connection.awaitConnected(timeoutMs);
    } catch (IOException e) {
      throw new ConnectionException(e);
    }
    ServerProperties server = call(timeoutMs, IClientRPCService.Iface::getProperties);
    return "".equals(server.getLogo())
        ? Optional.empty()
        : Optional.of(IotdbVersion.parse(server.getVersion()));
  }

  /** Makes a call. A failure closes the connection, because its state is then unknown. */
  <T> T call(long timeoutMs, Call<T> call) throws ConnectionException {
    transport.timeoutMs(timeoutMs);
    try {
      return call.on(service);
    } catch (TException e) {
      connection.close();
      throw new ConnectionException(e);
    }
  }

  CallConnection connection() {
    return connection;
  }
}
