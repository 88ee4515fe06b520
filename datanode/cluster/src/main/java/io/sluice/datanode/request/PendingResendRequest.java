package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.PendingResendResp;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.image.RegionImage;
import java.util.List;
import org.apache.thrift.TException;

/**
 * Asks for the position from which a pipe with SyncDelOp has sent again all rows that its repeated
 * deletions remove at the receiver (ADR 48). The answer is 0 if it repeats none.
 *
 * @param revision of the pipe's selection
 * @param running whether the pipe may plan further steps at any moment
 */
public record PendingResendRequest(long pipeNumber, int revision, boolean running)
    implements RegionRequest<Long> {
  @Override
  public Long answer(LedRegion leader) {
    RegionImage image = leader.region().image();
    long firstDeletion = firstDeletion(image);
    if (firstDeletion == Long.MAX_VALUE) {
      return 0L;
    }
    boolean earlierPipes = pipeNumber > 1;
    long historyEnd = image.baselines().getOrDefault(pipeNumber, Baseline.NONE).lastDataIndex();
    long end = earlierPipes && firstDeletion < historyEnd ? historyEnd : 0;
    List<SelectionStep> steps = image.quarantine().selectionSteps(pipeNumber);
    if (steps.stream().anyMatch(SelectionStep::isDeletion)) {
      end = Math.max(end, endOfLastRevisionWithADeletion(steps));
    }
    if (running && revision >= (earlierPipes ? 1 : 2)) {
      end = Math.max(end, endOfPlanning(steps));
    }
    return end;
  }

  private static long firstDeletion(RegionImage image) {
    long[] first = {Long.MAX_VALUE};
    image.hidden().forEach((key, all) -> first[0] = Math.min(first[0], all.get(0).atIndex()));
    return first[0];
  }

  private static long endOfLastRevisionWithADeletion(List<SelectionStep> steps) {
    int last =
        steps.stream()
            .filter(SelectionStep::isDeletion)
            .mapToInt(SelectionStep::revision)
            .max()
            .orElseThrow();
    return steps.stream()
        .filter(step -> step.revision() == last)
        .mapToLong(SelectionStep::index)
        .max()
        .orElseThrow();
  }

  /** A pipe plans the deletions of a revision first, and all steps before it passes the switch. */
  private long endOfPlanning(List<SelectionStep> steps) {
    if (steps.stream().noneMatch(step -> step.revision() >= revision)) {
      return Long.MAX_VALUE;
    }
    SelectionStep last = steps.get(steps.size() - 1);
    return last.isSwitch() ? last.index() : 0;
  }

  @Override
  public Reply<Long> ask(DataNodeService.Iface node, String region) throws TException {
    PendingResendResp answer = node.pendingResend(region, pipeNumber, revision, running);
    return new Reply<>(answer.getStatus(), answer::getEndIndex);
  }

  /** Encodes the answer for another node. */
  public static PendingResendResp toWire(long endIndex) {
    return new PendingResendResp(RegionMessages.OK).setEndIndex(endIndex);
  }
}
