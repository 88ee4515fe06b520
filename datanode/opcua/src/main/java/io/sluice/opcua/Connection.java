package io.sluice.opcua;

import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.Unsigned.uint;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.HashedWheelTimer;
import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.thread.Lane;
import io.sluice.datanode.collector.port.ServerException;
import java.io.IOException;
import java.nio.ByteOrder;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.milo.opcua.stack.core.NodeIds;
import org.eclipse.milo.opcua.stack.core.StatusCodes;
import org.eclipse.milo.opcua.stack.core.UaException;
import org.eclipse.milo.opcua.stack.core.UaServiceFaultException;
import org.eclipse.milo.opcua.stack.core.encoding.EncodingContext;
import org.eclipse.milo.opcua.stack.core.security.CertificateIdentity;
import org.eclipse.milo.opcua.stack.core.security.CertificateValidator;
import org.eclipse.milo.opcua.stack.core.security.SecurityPolicyProfile;
import org.eclipse.milo.opcua.stack.core.types.UaRequestMessageType;
import org.eclipse.milo.opcua.stack.core.types.UaResponseMessageType;
import org.eclipse.milo.opcua.stack.core.types.builtin.DateTime;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;
import org.eclipse.milo.opcua.stack.core.types.builtin.StatusCode;
import org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.UInteger;
import org.eclipse.milo.opcua.stack.core.types.structured.EndpointDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.RequestHeader;
import org.eclipse.milo.opcua.stack.core.types.structured.ServiceFault;
import org.eclipse.milo.opcua.stack.core.util.CertificateUtil;
import org.eclipse.milo.opcua.stack.transport.client.ClientApplicationContext;
import org.eclipse.milo.opcua.stack.transport.client.tcp.OpcTcpClientTransport;
import org.eclipse.milo.opcua.stack.transport.client.tcp.OpcTcpClientTransportConfig;

/** One secure channel. Unlike Milo's transport, it stays closed after a failure. Thread-safe. */
final class Connection implements ClientApplicationContext, AutoCloseable {
  static final long TIMEOUT_MS = 10_000;

  /** For requests with many operations. */
  static final long BULK_TIMEOUT_MS = 60_000;

  private static final int OPERATIONS_MAX = 250;
  private static final long CLOSE_DELAY_MS = 100;
  private static final EventLoopGroup LOOP =
      new NioEventLoopGroup(1, DaemonThreads.named("opcua-io"));
  private static final HashedWheelTimer TIMER =
      new HashedWheelTimer(DaemonThreads.named("opcua-timer"), 1, TimeUnit.SECONDS);

  private final EndpointDescription endpoint;
  private final Optional<ApplicationCertificate> own;
  private final OpcTcpClientTransport transport;
  private final AtomicInteger handles = new AtomicInteger();
  private volatile NodeId sessionToken = NodeId.NULL_VALUE;
  private volatile Channel channel;

  /** The size of the latest message, as far as it has arrived. */
  private volatile int messageBytes;

  /** Sends some operations in one request, and returns their results. */
  @FunctionalInterface
  interface Service<O, R> {
    R[] call(List<O> operations) throws ServerException;
  }

  private Connection(EndpointDescription endpoint, Optional<ApplicationCertificate> own) {
    this.endpoint = endpoint;
    this.own = own;
    this.transport =
        new OpcTcpClientTransport(
            OpcTcpClientTransportConfig.newBuilder()
                .setEventLoop(LOOP)
                .setScheduledExecutor(LOOP)
                .setWheelTimer(TIMER)
                .setExecutor(Lane.serial("opcua"))
                .setChannelPipelineCustomizer(pipeline -> pipeline.addFirst(new Guard()))
                .build());
  }

  /** Connects to an endpoint, which must prove that it has the certificate of its description. */
  static Connection open(EndpointDescription endpoint, Optional<ApplicationCertificate> own)
      throws ServerException {
    var connection = new Connection(endpoint, own);
    try {
      connection.await(connection.transport.connect(connection), 2 * TIMEOUT_MS);
      return connection;
    } catch (ServerException e) {
      connection.close();
      throw e;
    }
  }

  int lastMessageBytes() {
    return messageBytes;
  }

  void useSession(NodeId token) {
    sessionToken = token;
  }

  /** Returns the header of a request. With a timeout of 0, it can wait forever. */
  RequestHeader header(long timeoutMs) {
    return new RequestHeader(
        sessionToken,
        DateTime.now(),
        uint(handles.incrementAndGet()),
        uint(0),
        null,
        uint(timeoutMs),
        null);
  }

  RequestHeader header() {
    return header(TIMEOUT_MS);
  }

  <R extends UaResponseMessageType> CompletableFuture<R> send(
      UaRequestMessageType request, Class<R> type) {
    return transport
        .sendRequestMessage(request)
        .thenApply(
            response -> {
              StatusCode result = response.getResponseHeader().getServiceResult();
              if (result.isBad()) {
                throw new CompletionException(
                    new UaServiceFaultException(new ServiceFault(response.getResponseHeader())));
              }
              return type.cast(response);
            });
  }

  <R extends UaResponseMessageType> R call(UaRequestMessageType request, Class<R> type)
      throws ServerException {
    return await(send(request, type), request.getRequestHeader().getTimeoutHint().longValue());
  }

  /** Returns one result for each operation. The requests shrink until the server accepts them. */
  <O, R> List<R> inParts(List<O> operations, Service<O, R> service) throws ServerException {
    List<R> results = new ArrayList<>(operations.size());
    int size = OPERATIONS_MAX;
    while (results.size() < operations.size()) {
      List<O> part =
          operations.subList(results.size(), Math.min(operations.size(), results.size() + size));
      try {
        R[] answered = service.call(part);
        if (answered == null || answered.length != part.size()) {
          throw new ServerException(
              ServerException.Kind.CONNECTION,
              "the server has not answered every operation of a request");
        }
        Collections.addAll(results, answered);
      } catch (ServerException e) {
        if (part.size() == 1 || !Failures.asksForLess(e)) {
          throw e;
        }
        size = part.size() / 2;
      }
    }
    return results;
  }

  <T> T await(CompletableFuture<T> answer, long timeoutMs) throws ServerException {
    try {
      return answer.get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw Failures.of(
          endpoint.getEndpointUrl(),
          messageBytes > Codecs.MESSAGE_BYTES_MAX
              ? new UaException(StatusCodes.Bad_TcpMessageTooLarge)
              : e.getCause());
    } catch (TimeoutException e) {
      throw Failures.of(endpoint.getEndpointUrl(), new UaException(StatusCodes.Bad_Timeout, e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Failures.of(endpoint.getEndpointUrl(), e);
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The channel is closed in any case.
  public void close() {
    transport.disconnect();
    LOOP.schedule(
        () -> Optional.ofNullable(channel).ifPresent(Channel::close),
        CLOSE_DELAY_MS,
        TimeUnit.MILLISECONDS);
  }

  @Override
  public EndpointDescription getEndpoint() {
    return endpoint;
  }

  @Override
  public Optional<CertificateIdentity> getCertificateIdentity(SecurityPolicyProfile policy) {
    return own.map(
        application ->
            new CertificateIdentity(
                application.group(getCertificateValidator()),
                NodeIds.RsaSha256ApplicationCertificateType,
                application.keys(),
                new X509Certificate[] {application.certificate()}));
  }

  @Override
  public CertificateValidator getCertificateValidator() {
    return (chain, uri, hosts) -> {
      if (!chain.get(0).equals(certificateOf(endpoint))) {
        throw new UaException(
            StatusCodes.Bad_SecurityChecksFailed, "the server has changed its certificate");
      }
    };
  }

  static X509Certificate certificateOf(EndpointDescription endpoint) throws UaException {
    return CertificateUtil.decodeCertificates(endpoint.getServerCertificate().bytesOrEmpty())
        .stream()
        .findFirst()
        .orElseThrow(() -> new UaException(StatusCodes.Bad_NoValidCertificates));
  }

  @Override
  public EncodingContext getEncodingContext() {
    return Codecs.CONTEXT;
  }

  @Override
  public UInteger getRequestTimeout() {
    return uint(TIMEOUT_MS);
  }

  /**
   * Counts the bytes of a message. Milo would buffer an oversized one first, and then close the
   * channel without a cause.
   */
  private final class Guard extends LengthFieldBasedFrameDecoder {
    private static final int CHUNK_TYPE_OFFSET = 3;

    private boolean continued;

    Guard() {
      super(ByteOrder.LITTLE_ENDIAN, Codecs.CHUNK_BYTES_MAX, 4, 4, -8, 0, true);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      channel = context.channel();
    }

    @Override
    protected Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
      ByteBuf chunk = (ByteBuf) super.decode(context, in);
      if (chunk == null) {
        return null;
      }
      int total = (continued ? messageBytes : 0) + chunk.readableBytes();
      messageBytes = total;
      continued = chunk.getByte(CHUNK_TYPE_OFFSET) == 'C';
      // The server's limit does not count the headers and signatures of the chunks.
      if (total > Codecs.MESSAGE_BYTES_MAX + Codecs.CHUNK_BYTES_MAX) {
        chunk.release();
        throw new IOException("the message is too large");
      }
      return chunk;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
      close();
      super.channelInactive(context);
      // Milo releases the chunks of an incomplete message only after an exception.
      if (continued) {
        context.fireExceptionCaught(new UaException(StatusCodes.Bad_ConnectionClosed));
      }
    }
  }
}
