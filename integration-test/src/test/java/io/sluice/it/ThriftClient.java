package io.sluice.it;

import io.sluice.tools.local.LocalNode;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.thrift.TConfiguration;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.thrift.transport.TTransport;
import org.apache.thrift.transport.TTransportException;
import org.apache.thrift.transport.layered.TFramedTransport;

/** A connection to a DataNode's client port, for calls that IoTDB's session does not make. */
public final class ThriftClient extends IClientRPCService.Client implements AutoCloseable {
  private static final int TIMEOUT_MS = 120_000;

  /** Connects without logging in. */
  public ThriftClient(LocalNode dataNode) throws TTransportException {
    super(new TBinaryProtocol(open(dataNode)));
  }

  private static TTransport open(LocalNode node) throws TTransportException {
    TTransport transport =
        new TFramedTransport(
            new TSocket(
                new TConfiguration(),
                node.place().address(),
                node.port("dn_rpc_port"),
                TIMEOUT_MS));
    transport.open();
    return transport;
  }

  @Override
  public void close() {
    getInputProtocol().getTransport().close();
  }
}
