package io.sluice.datanode.statement.pipe;

import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.status.StatusException;
import java.util.List;

/** Lists pipes of other clusters that send to this one. Thread-safe. */
@FunctionalInterface
public interface ReceivedPipes {
  /** One row per pipe, sender address and database, over all DataNodes of this cluster. */
  List<ReceivedPipe> list() throws StatusException;
}
