package io.sluice.datanode.rpc.call;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.sluice.common.memory.HeapBudget;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.iotdb.IotdbSender;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.Sessions;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.thrift.ProcessFunction;
import org.apache.thrift.TBase;
import org.apache.thrift.TBaseProcessor;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.protocol.TCompactProtocol;
import org.apache.thrift.protocol.TProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one connection's calls share: its Thrift encoding, its session, its processor. Calls come
 * one after another; {@link #loggedIn} and {@link #hasIdleQueries} may be asked from elsewhere.
 */
public final class ClientConnection {
  /** The first byte of a call in strict binary Thrift. */
  public static final int BINARY = 0x80;

  /** The first byte of a call in compact Thrift. */
  public static final int COMPACT = 0x82;

  /** Clients give up on a reply frame above 64 MB. */
  static final int REPLY_BYTES_MAX = 60 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);
  private static final int REPLY_BYTES_FIRST = 512;
  private static final long NOT_TAKEN = Long.MIN_VALUE;

  /** A larger row is read with a reservation of memory, on a thread of its own. */
  private static final int ROW_CALL_BYTES_MAX = 32 << 10;

  private final boolean compact;
  private final HeapBudget decoding;
  private final MonotonicClock clock;
  private final ClientSession session;
  private final IotdbSender sender;
  private final ClientRpcHandler handler;
  private final CallProcessor processor;
  private String address = "";

  /** Set by the event loop, which must not wait for a call or a clean-up. */
  private volatile long replyTakenMs = NOT_TAKEN;

  private String dropped;

  /** The reader of the call that is running, if it reserves memory. */
  private MeteredProtocol metered;

  /** Logs the client in, normally by {@link Sessions#logIn}. */
  @FunctionalInterface
  public interface Login {
    Session logIn(String user, String password, String address, ZoneId zone) throws StatusException;
  }

  /**
   * @param waiting for what may take long of a call whose thread has gone on
   * @param sessionIds gives each session of the node a number of its own
   * @param compact whether the client speaks compact Thrift, not strict binary
   */
  public ClientConnection(
      Login login,
      IotdbSender sender,
      Sessions sessions,
      Executor waiting,
      LongSupplier sessionIds,
      MonotonicClock clock,
      boolean compact) {
    this.compact = compact;
    this.decoding = sessions.decoding();
    this.clock = clock;
    this.session = new ClientSession(sessionIds);
    this.sender = sender;
    this.handler = new ClientRpcHandler(login, sessions, session, this, waiting);
    this.processor = new CallProcessor(handler);
  }

  public void from(SocketAddress remote) {
    address =
        remote instanceof InetSocketAddress inet
            ? inet.getAddress().getHostAddress()
            : String.valueOf(remote);
  }

  /** The client's address without its port. */
  String address() {
    return address;
  }

  /** Returns the connection's state as an IoTDB sender. */
  IotdbSender sender() {
    return sender;
  }

  /** Whether a client has logged in or an IoTDB sender has been admitted. */
  public boolean loggedIn() {
    return session.current() != null || sender.admitted();
  }

  /** Whether the session has queries open, which time has to be kept for. */
  public boolean hasQueries() {
    Session current = session.current();
    return current != null && current.hasCursors();
  }

  /** Throws if the running call needs more memory than it may use. */
  void requireDecoded() throws StatusException {
    if (metered != null) {
      metered.requireComplete();
    }
  }

  /** From within a call: the connection is closed instead of answered. */
  void drop(String why) {
    dropped = why;
  }

  /**
   * Executes one frame's call. Whatever goes wrong is answered or closes the connection: a client
   * whose call just ended would wait for ever.
   */
  public synchronized Reply answer(byte[] frame, ByteBufAllocator allocator) {
    int first = frame[0] & 0xff;
    if (first != (compact ? COMPACT : BINARY)) {
      return new Reply.Close("a frame that is no call");
    }
    noteReplyTaken();
    RowCall row =
        frame.length > ROW_CALL_BYTES_MAX
            ? null
            : RowCall.of(frame, rowReply -> protocol(rowReply, frame.length));
    if (row != null) {
      expireIdleCursors();
      return new Reply.Later(
          handler.insertRecordLater(row.request()).thenApply(status -> reply(row, status)));
    }
    ByteBuf bytes = allocator.buffer(REPLY_BYTES_FIRST, REPLY_BYTES_MAX);
    boolean sent = false;
    String why;
    try (HeapBudget.Lease lease = decoding.lease()) {
      FrameTransport transport = new FrameTransport(frame, bytes);
      TProtocol protocol = protocol(transport, frame.length);
      metered = new MeteredProtocol(protocol, lease);
      processor.process(metered, protocol);
      if (dropped == null && transport.replied()) {
        transport.finishReply();
        sent = true;
        return new Reply.Send(bytes);
      }
      why = dropped == null ? "a call without a reply" : dropped;
    } catch (TException e) {
      why = "a frame that is no call: " + e.getMessage();
    } catch (RuntimeException e) {
      // Handlers keep their own; Thrift throws these while it reads lengths that make no sense.
      why = "a frame that is no call: " + e;
      if (bytes.readableBytes() > Integer.BYTES) {
        LOG.error("A reply to {} could not be written", address, e);
        why = "an error of this node";
      }
    } catch (Error e) {
      LOG.error("A call of {} could not be answered", address, e);
      why = "an error of this node: " + e;
    } finally {
      metered = null;
      session.endReply();
      if (!sent) {
        bytes.release();
      }
      expireIdleCursors();
    }
    return new Reply.Close(why);
  }

  /** On the thread that knows what became of the row. */
  private Reply reply(RowCall row, TSStatus status) {
    try {
      return new Reply.Send(row.answer(status));
    } catch (TException | RuntimeException e) {
      LOG.error("A reply to {} could not be written", address, e);
      return new Reply.Close("an error of this node");
    }
  }

  /** The client has the last reply: from now on it may leave the query alone for its time. */
  public void replyTaken() {
    replyTakenMs = clock.nowMs();
  }

  private void noteReplyTaken() {
    if (replyTakenMs != NOT_TAKEN) {
      session.replyTaken(replyTakenMs);
      replyTakenMs = NOT_TAKEN;
    }
  }

  private TProtocol protocol(FrameTransport transport, int frameBytes) {
    return compact
        ? new TCompactProtocol(transport, frameBytes, frameBytes)
        : new TBinaryProtocol(transport, frameBytes, frameBytes, true, true);
  }

  public boolean hasIdleQueries() {
    Session current = session.current();
    return current != null && current.hasIdleCursors();
  }

  /** Closes queries that were left alone for too long, pauses others; also beside a reply. */
  public synchronized void tendQueries() {
    noteReplyTaken();
    expireIdleCursors();
  }

  private void expireIdleCursors() {
    if (session.current() != null) {
      session.current().expireIdleCursors();
    }
  }

  /** Closes the session with all it has open. */
  public synchronized void end() {
    session.close();
    sender.close();
  }

  /**
   * Finds the handler's method for a call. The generated processor does the same with a table of
   * all calls for each connection.
   */
  private static final class CallProcessor extends TBaseProcessor<ClientRpcHandler> {
    @SuppressWarnings("rawtypes") // as the generated code has it
    private static final Map<
            String, ProcessFunction<ClientRpcHandler, ? extends TBase, ? extends TBase>>
        CALLS = new IClientRPCService.Processor<ClientRpcHandler>(null).getProcessMapView();

    CallProcessor(ClientRpcHandler handler) {
      super(handler, CALLS);
    }
  }

  /** What becomes of a call. */
  public sealed interface Reply {
    /** A whole frame, the receiver's to release. */
    record Send(ByteBuf bytes) implements Reply {}

    record Close(String why) implements Reply {}

    /** One of the others, on another thread and without failure. */
    record Later(CompletableFuture<Reply> reply) implements Reply {}
  }
}
