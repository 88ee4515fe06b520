package io.sluice.datanode.iotdb.pipe;

import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.iotdb.IotdbSender;
import io.sluice.datanode.iotdb.RequestMemory;
import io.sluice.datanode.iotdb.pipe.FileRequests.Piece;
import io.sluice.datanode.iotdb.pipe.FileRequests.Seal;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferResp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the {@code pipeTransfer} calls of one connection, one at a time.
 *
 * <p>Only three codes are ever returned (ADR 65). A sender discards its data at once on 1809, and
 * by default on 803. On every other error it does so after a configurable time, except on 1808.
 */
public final class PipeTransfers {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private static final int SUCCESS = 200;
  private static final int HANDSHAKE_REFUSED = 1802;
  private static final int RETRY = 1808;
  private static final int MESSAGE_CHARS_MAX = 1_000;

  /** The subjects of refusals that concern no particular device or file. */
  private static final String UNDECODED = "(request)";

  private final IotdbSender sender;
  private final SchemaChanges schema;
  private final Envelopes envelopes;
  private final Consumer<String> disconnect;

  /** The subject under which a failure of the current request is reported. */
  private String subject;

  /**
   * Creates the handler for one connection.
   *
   * @param disconnect closes the connection, for the given reason, instead of answering the call
   */
  public PipeTransfers(
      IotdbSender sender, SeriesDefinitions definitions, Consumer<String> disconnect) {
    this.sender = sender;
    this.schema = new SchemaChanges(sender, definitions);
    this.envelopes = new Envelopes(sender.memory());
    this.disconnect = disconnect;
  }

  /** Applies a request. Success means that it is durable, unless it is a piece or a slice. */
  public TPipeTransferResp answer(TPipeTransferReq call) {
    Request request = new Request(call.type, call.body);
    if (request.isHandshake()) {
      return shakeHands(call.version, request);
    }
    try {
      sender.requireAdmitted();
    } catch (StatusException e) {
      disconnect.accept(LogText.sanitize(e.getMessage(), MESSAGE_CHARS_MAX));
      return response(RETRY, e.getMessage());
    }
    subject = UNDECODED;
    try (RequestMemory.Lease lease = sender.memory().lease()) {
      requireVersion(call.version);
      Optional<Request> plain = envelopes.open(request, sender.files(), lease);
      return plain.isPresent() ? apply(plain.get()) : success();
    } catch (StatusException | IOException e) {
      return refuse(e.getMessage() == null ? e.toString() : e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("A request of the IoTDB sender {} failed", sender.address(), e);
      return refuse("the request failed in the receiver: " + e);
    }
  }

  private TPipeTransferResp shakeHands(byte version, Request request) {
    try {
      requireVersion(version);
      Handshake.perform(request, sender);
      return success();
    } catch (StatusException e) {
      // On 1801, the sender would fall back to the older handshake and stop sending deletions.
      return response(HANDSHAKE_REFUSED, e.getMessage());
    }
  }

  private static void requireVersion(byte version) throws StatusException {
    if (version != Request.VERSION) {
      throw WireReader.malformed("protocol version " + version + " is unknown");
    }
  }

  private TPipeTransferResp apply(Request request) throws StatusException, IOException {
    return switch (request.type()) {
      case Request.INSERT_NODE,
          Request.INSERT_NODE_V2,
          Request.RAW_TABLET,
          Request.RAW_TABLET_V2,
          Request.WAL_ENTRY,
          Request.WAL_ENTRY_V2,
          Request.BATCH,
          Request.BATCH_V2 ->
          insert(request);
      case Request.FILE_PIECE, Request.FILES_PIECE, Request.SCHEMA_PIECE ->
          store(Piece.read(request.reader()));
      case Request.FILE_SEAL, Request.FILES_SEAL -> load(Seal.read(request));
      // Such a snapshot has nothing that is applied here, and it includes password hashes.
      case Request.CONFIG_PIECE -> received(Piece.read(request.reader()));
      default -> changeSchema(request);
    };
  }

  private TPipeTransferResp insert(Request request) throws StatusException {
    WriteBuffer writes = new WriteBuffer(sender.session().writer());
    try {
      InsertDecoder.decode(request, writes);
      writes.flush();
    } finally {
      subject = writes.failedDevice().orElse(UNDECODED);
    }
    sender.applied(writes.writtenDevices());
    return success();
  }

  private TPipeTransferResp store(Piece piece) throws IOException {
    subject = piece.name();
    sender.files().write(piece.name(), piece.offset(), piece.bytes());
    return received(piece);
  }

  private static TPipeTransferResp received(Piece piece) {
    return success().setBody(ByteBuffer.allocate(Long.BYTES).putLong(0, piece.end()));
  }

  private TPipeTransferResp load(Seal seal) throws StatusException, IOException {
    try {
      subject = seal.tsFile();
      seal.requireComplete(sender.files());
    } catch (StatusException | IOException e) {
      sender.files().clear();
      throw e;
    }
    try {
      sender.load(seal.tsFile(), seal.deletions());
      return success();
    } catch (StatusException reported) {
      return response(RETRY, reported.getMessage());
    }
  }

  private TPipeTransferResp changeSchema(Request request) throws StatusException, IOException {
    subject = "(plans of request type " + request.type() + ")";
    switch (request.type()) {
      case Request.PLAN -> new DataNodePlans(request.reader(), schema).apply();
      case Request.CONFIG_PLAN -> new ConfigNodePlans(request.reader(), schema).apply();
      case Request.CONFIG_SEAL ->
          schema.skip("existing users, templates, TTLs and empty databases");
      case Request.SCHEMA_SEAL -> {
        try {
          SchemaSnapshot.apply(Seal.read(request), sender.files(), schema);
        } finally {
          sender.files().clear();
        }
      }
      default -> throw WireReader.malformed("request type " + request.type() + " is unknown");
    }
    sender.applied(List.of(subject));
    return success();
  }

  private TPipeTransferResp refuse(String cause) {
    sender.refused(subject, cause);
    return response(RETRY, cause);
  }

  private static TPipeTransferResp success() {
    return response(SUCCESS, "");
  }

  private static TPipeTransferResp response(int code, String message) {
    return new TPipeTransferResp(
        new TSStatus(code).setMessage(LogText.sanitize(message, MESSAGE_CHARS_MAX)));
  }
}
