package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.Fault;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.util.List;

/**
 * Replaces one side with a backup that was made while it ran. The model expects no change: nobody
 * writes to the edge during its backup, and the pipe must send again what the cloud has lost.
 */
record RestoreBackup(Fault.Restore restore) implements Operation {
  static List<Operation> draw(Mix mix) {
    Side side = mix.inTurn(List.of(Side.values()));
    // What the cloud receives after its backup must still be at the edge, and not deleted there.
    Operation before =
        side == Side.CLOUD ? AwaitPipe.draw(mix) : WritePoints.draw(mix, mix.device());
    return List.of(before, new RestoreBackup(new Fault.Restore(side)), CompareSides.draw(mix));
  }

  @Override
  public String describe() {
    return restore.describe();
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    if (restore.affectsEdge()) {
      driver.alone(() -> driver.inject(restore, 0, 0));
    } else {
      driver.inject(restore, 0, 0);
    }
    driver.recover();
  }
}
