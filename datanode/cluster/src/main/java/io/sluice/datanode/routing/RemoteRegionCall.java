package io.sluice.datanode.routing;

import io.sluice.common.memory.Reservation;
import io.sluice.common.net.InternalClients;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.ProposeResp;
import io.sluice.common.rpc.ScanReq;
import io.sluice.common.rpc.ScanResp;
import io.sluice.common.rpc.StageChunkReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.WriteIdentity;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.datanode.request.ScanMessages;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.WriteId;
import io.sluice.storage.region.entry.LogEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.apache.thrift.TException;

/** Calls a region's replica on another node, through its internal service. */
final class RemoteRegionCall implements RegionCall {
  /** Bytes of a staged file per call. */
  private static final int CHUNK_BYTES = 4 << 20;

  private final UUID id;
  private final DataNodeLocation node;
  private final RegionRoutes routes;
  private final InternalClients.Patience patience;
  private final boolean others;

  /**
   * @param patience when to abandon a call
   * @param others whether other nodes hold the region too
   */
  RemoteRegionCall(
      UUID id,
      DataNodeLocation node,
      RegionRoutes routes,
      InternalClients.Patience patience,
      boolean others) {
    this.id = id;
    this.node = node;
    this.routes = routes;
    this.patience = patience;
    this.others = others;
  }

  @Override
  public ApplyResult propose(LogEntry entry, WriteId write) throws ElsewhereException {
    ByteBuffer bytes = routes.entryBytes().encode(entry);
    WriteIdentity identity = RegionMessages.toWire(write);
    return write(client -> client.propose(id.toString(), bytes.duplicate(), identity));
  }

  @Override
  public ApplyResult flush() throws ElsewhereException {
    return write(client -> client.flush(id.toString()));
  }

  private ApplyResult write(InternalClients.Call<DataNodeService.Client, ProposeResp> call)
      throws ElsewhereException {
    ProposeResp answer;
    try {
      answer = routes.clients().callIdempotent(node.getInternal(), patience, call);
    } catch (TException e) {
      String text = RemoteFailure.unreachableText(node, e);
      if (others) {
        throw ElsewhereException.unanswered(text, e);
      }
      return new ApplyResult.Unavailable(StatusCode.DISPATCH_ERROR, text);
    }
    checkHere(answer.getStatus());
    return RegionMessages.fromWire(answer);
  }

  @Override
  public <T> T ask(RegionRequest<T> request) throws StatusException, ElsewhereException {
    RegionRequest.Reply<T> reply = call(client -> request.ask(client, id.toString()));
    check(reply.status());
    return reply.value().get();
  }

  @Override
  public RowBlocks scan(ScanRequest request) throws StatusException, ElsewhereException {
    ScanReq req = ScanMessages.toWire(id.toString(), request);
    Reservation memory = Reservation.open();
    try {
      memory.resize(RemoteRows.BLOCK_COPIES * request.usualBlockBytes());
      ScanResp first = call(client -> client.openScan(req));
      check(first.getStatus());
      return new RemoteRows(node, routes.clients(), routes.executor(), first, memory);
    } catch (StatusException | ElsewhereException | RuntimeException e) {
      memory.close();
      throw e;
    }
  }

  @Override
  public void stage(Path file, String stagedName) throws StatusException, ElsewhereException {
    ByteBuffer buffer = ByteBuffer.allocate(CHUNK_BYTES);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long lengthBytes = channel.size();
      long offset = 0;
      do {
        buffer.clear();
        while (buffer.hasRemaining() && channel.read(buffer) >= 0) {
          // A short read is not the end of the file.
        }
        buffer.flip();
        boolean last = offset + buffer.remaining() >= lengthBytes;
        StageChunkReq chunk = chunk(stagedName, offset, buffer, last);
        check(call(client -> client.stageChunk(chunk)));
        offset += buffer.remaining();
      } while (offset < lengthBytes);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR, "Cannot read " + file + " to stage it: " + e, e);
    }
  }

  private StageChunkReq chunk(String name, long offset, ByteBuffer data, boolean last) {
    CRC32C crc = new CRC32C();
    crc.update(data.duplicate());
    return new StageChunkReq(
        name, offset, data.duplicate(), (int) crc.getValue(), last, id.toString());
  }

  private <T> T call(InternalClients.Call<DataNodeService.Client, T> call)
      throws StatusException, ElsewhereException {
    Cancellation query = Cancellation.current();
    try {
      return routes
          .clients()
          .callIdempotent(
              node.getInternal(), waitedMs -> query.isCancelled() || patience.over(waitedMs), call);
    } catch (TException e) {
      new RemoteCancellation(node, routes.clients(), routes.executor()).check(query.id());
      if (others) {
        throw ElsewhereException.unanswered(RemoteFailure.unreachableText(node, e), e);
      }
      throw RemoteFailure.unreachable(node, e);
    }
  }

  private void checkHere(Status status) throws ElsewhereException {
    if (status.isSetRegionFailure()) {
      throw ElsewhereException.failed(id, status.getRegionFailure());
    }
    if (status.getCode() == StatusCode.REGION_NOT_HERE) {
      throw ElsewhereException.notHere(
          id,
          status.isSetRegionLeader()
              ? OptionalInt.of(status.getRegionLeader())
              : OptionalInt.empty());
    }
  }

  private void check(Status status) throws StatusException, ElsewhereException {
    checkHere(status);
    if (status.getCode() != StatusCode.SUCCESS) {
      throw new StatusException(status.getCode(), status.getMessage());
    }
  }
}
