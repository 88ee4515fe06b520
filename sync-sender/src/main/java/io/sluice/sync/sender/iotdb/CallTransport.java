package io.sluice.sync.sender.iotdb;

import io.sluice.sync.sender.net.CallConnection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.thrift.TConfiguration;
import org.apache.thrift.transport.TTransport;
import org.apache.thrift.transport.TTransportException;

/** Lets a generated Thrift client make its calls through a {@link CallConnection}. */
final class CallTransport extends TTransport {
  private final CallConnection connection;
  private ByteArrayOutputStream request = new ByteArrayOutputStream();
  private ByteBuffer response = ByteBuffer.allocate(0);
  private long timeoutMs;

  CallTransport(CallConnection connection) {
    this.connection = connection;
  }

  /** Sets how long the server may work on each of the following calls. */
  void timeoutMs(long ms) {
    timeoutMs = ms;
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    request.write(bytes, offset, length);
  }

  @Override
  public void flush() throws TTransportException {
    byte[] bytes = request.toByteArray();
    request = new ByteArrayOutputStream();
    try {
      response = ByteBuffer.wrap(connection.call(bytes, timeoutMs));
    } catch (IOException e) {
      throw new TTransportException(e.getMessage(), e);
    }
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws TTransportException {
    checkReadBytesAvailable(length);
    response.get(bytes, offset, length);
    return length;
  }

  @Override
  public void checkReadBytesAvailable(long bytes) throws TTransportException {
    if (bytes < 0 || bytes > response.remaining()) {
      throw new TTransportException("the receiver sent a malformed response");
    }
  }

  @Override
  public TConfiguration getConfiguration() {
    return TConfiguration.DEFAULT;
  }

  @Override
  public void updateKnownMessageSize(long size) {}

  @Override
  public void resetMessageSizeAndConsumedBytes(long size) {}

  @Override
  public boolean isOpen() {
    return connection.isOpen();
  }

  @Override
  public void open() {}

  @Override
  public void close() {
    connection.close();
  }
}
