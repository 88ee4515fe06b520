package io.sluice.datanode.statement.sender;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.Receipt;
import io.sluice.common.rpc.ReceiptResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Applies each change from an IoTDB sender once, by keeping its receipt in the cluster's metadata
 * (ADR 66). Thread-safe.
 */
public final class ReceiptLedger {
  /** Less than the 100 seconds for which the sender waits for an answer. */
  private static final long WAIT_SECONDS_MAX = 90;

  private final ConfigNodeClient configNode;
  private final Supplier<ClusterFeatures> features;
  private final Map<Receipt, CountDownLatch> inProgress = new ConcurrentHashMap<>();

  /** A change that is durable when it returns. */
  @FunctionalInterface
  public interface Change {
    /** Applies the change. */
    void apply() throws StatusException;
  }

  /** Creates the ledger of a DataNode. */
  public ReceiptLedger(ConfigNodeClient configNode, Supplier<ClusterFeatures> features) {
    this.configNode = configNode;
    this.features = features;
  }

  /**
   * Applies a change unless its receipt exists. Both are durable on return.
   *
   * @return false if the change had been applied before
   */
  public boolean applyOnce(Receipt receipt, Change change) throws StatusException {
    features.get().require(Feature.RECEIPTS);
    CountDownLatch done = claim(receipt);
    try {
      if (contains(receipt)) {
        return false;
      }
      change.apply();
      RemoteFailure.check(configNode.call(leader -> leader.addReceipt(receipt)));
      return true;
    } finally {
      inProgress.remove(receipt);
      done.countDown();
    }
  }

  /** Returns whether a receipt exists. */
  boolean contains(Receipt receipt) throws StatusException {
    features.get().require(Feature.RECEIPTS);
    ReceiptResp known = configNode.read(leader -> leader.findReceipt(receipt));
    RemoteFailure.check(known.getStatus());
    return known.isFound();
  }

  /**
   * Waits for an earlier attempt on a connection that the sender has given up. Otherwise that
   * attempt could still be writing when the sender's next deletion arrives.
   */
  private CountDownLatch claim(Receipt receipt) throws StatusException {
    CountDownLatch own = new CountDownLatch(1);
    try {
      while (true) {
        CountDownLatch earlier = inProgress.putIfAbsent(receipt, own);
        if (earlier == null) {
          return own;
        }
        if (!earlier.await(WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
          throw new StatusException(
              StatusCode.EXECUTE_ERROR, "an earlier transfer of it is still being applied");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StatusException(StatusCode.EXECUTE_ERROR, "the node is stopping", e);
    }
  }
}
