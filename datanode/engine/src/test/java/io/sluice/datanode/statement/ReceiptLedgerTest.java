package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.Receipt;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.statement.sender.ReceiptLedger;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ReceiptLedgerTest extends ExecutedStatements {
  private final Receipt receipt = new Receipt("s", 1, "");
  private final ReceiptLedger ledger = executor.receipts();

  @Test
  void aFailedChangeGetsNoReceipt() throws Exception {
    ReceiptLedger.Change failing =
        () -> {
          throw new StatusException(600, "full");
        };
    assertThatThrownBy(() -> ledger.applyOnce(receipt, failing)).hasMessage("full");
    assertThat(ledger.applyOnce(receipt, () -> {})).isTrue();
    assertThat(ledger.applyOnce(receipt, failing)).isFalse();
  }

  @Test
  void aRepetitionWaitsForTheAttemptInProgress() throws Exception {
    FutureTask<Boolean> repeated = new FutureTask<>(() -> ledger.applyOnce(receipt, () -> {}));
    Thread other = new Thread(repeated);
    ledger.applyOnce(
        receipt,
        () -> {
          other.start();
          await().until(() -> repeated.isDone() || other.getState() == Thread.State.TIMED_WAITING);
        });
    assertThat(repeated.get()).isFalse();
  }
}
