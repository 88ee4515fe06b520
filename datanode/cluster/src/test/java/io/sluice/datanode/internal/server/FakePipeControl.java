package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Remembers what it was told. */
public final class FakePipeControl implements PipeControl {
  public final List<PipeOperation> operations = new CopyOnWriteArrayList<>();
  public volatile PipeTable table = new PipeTable(-1, List.of());
  public volatile long heard = -1;
  public volatile String refusal;
  public volatile List<Long> past = List.of();

  @Override
  public void operate(PipeOperation operation, PipeInfo pipe) throws StatusException {
    if (refusal != null) {
      throw new StatusException(StatusCode.PIPE_ERROR, refusal);
    }
    operations.add(operation);
  }

  @Override
  public void replace(PipeTable fresh) {
    table = fresh;
  }

  @Override
  public long tableVersion() {
    return table.getVersion();
  }

  @Override
  public void heard(long currentVersion) {
    heard = currentVersion;
  }

  @Override
  public List<PipeReport> reports() {
    return List.of();
  }

  @Override
  public Optional<String> waitingCopy() {
    return Optional.empty();
  }

  @Override
  public PipeReport generalReport(long pipeNumber) {
    return new PipeReport(pipeNumber, PipeHealth.NORMAL, "");
  }

  @Override
  public List<Long> past(LocalRegion region, long index) {
    return past;
  }

  @Override
  public List<FeedDetails> details(long pipeNumber) {
    return List.of();
  }

  @Override
  public Optional<ByteBuffer> dropContent(LocalRegion dropped, long pipeNumber) {
    return Optional.empty();
  }
}
