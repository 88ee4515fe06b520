package io.sluice.datanode.internal.message;

import io.sluice.common.rpc.ScrubFinding;
import io.sluice.common.rpc.ScrubResp;
import io.sluice.common.rpc.ScrubbedReplica;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.storage.region.replica.RegionScrub;
import io.sluice.storage.region.scrub.ScrubReport;
import java.util.UUID;

/** A scrub's progress as nodes tell it to each other. Pure. */
public final class ScrubMessages {
  /** How long an answer may wait for the scrub's end: well below the time-out of a call. */
  public static final long WAIT_MS = 2_000;

  private ScrubMessages() {}

  public static ScrubResp toWire(RegionScrub.Progress progress) {
    return new ScrubResp(RegionMessages.OK)
        .setDone(progress.done())
        .setBytes(progress.bytes())
        .setReplicas(progress.reports().stream().map(ScrubMessages::toWire).toList());
  }

  private static ScrubbedReplica toWire(ScrubReport report) {
    return new ScrubbedReplica(
        report.region().toString(),
        report.files(),
        report.bytes(),
        report.corrupt().stream()
            .map(one -> new ScrubFinding(one.path(), one.lengthBytes(), one.repaired(), one.what()))
            .toList(),
        report.corruptCount());
  }

  public static RegionScrub.Progress fromWire(ScrubResp answer) {
    return new RegionScrub.Progress(
        answer.isDone(),
        answer.getBytes(),
        answer.getReplicas().stream().map(ScrubMessages::fromWire).toList());
  }

  private static ScrubReport fromWire(ScrubbedReplica replica) {
    return new ScrubReport(
        UUID.fromString(replica.getRegion()),
        replica.getFiles(),
        replica.getBytes(),
        replica.getCorrupt().stream()
            .map(
                one ->
                    new ScrubReport.Found(
                        one.getPath(), one.getLengthBytes(), one.isRepaired(), one.getWhat()))
            .toList(),
        replica.getCorruptCount());
  }
}
