package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.ScanResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.SummaryReq;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.BlockBytes;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.region.RegionView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;

/**
 * Asks for statistics of series: the first rows of a {@link SummaryScan}, null when there are none.
 * A node of the first release refuses it with {@link StatusCode#UNSUPPORTED}.
 */
public record SummaryRequest(SummaryScan summaries) implements RegionRequest<TsBlock> {
  private static final Statistic[] STATISTICS = Statistic.values();

  @Override
  public TsBlock answer(LedRegion leader) throws StatusException {
    if (summaries.scan().times().empty()) {
      return null;
    }
    try (RegionView view = leader.region().view()) {
      return leader.reader().summarize(view, summaries);
    }
  }

  @Override
  public SummaryRequest unexpired(UnaryOperator<ScanRequest> unexpired) {
    return new SummaryRequest(summaries.with(unexpired.apply(summaries.scan())));
  }

  @Override
  public boolean isQuery() {
    return true;
  }

  @Override
  public Reply<TsBlock> ask(DataNodeService.Iface node, String region) throws TException {
    ScanResp answer;
    try {
      answer = node.summarize(toWire(region));
    } catch (TApplicationException e) {
      if (e.getType() != TApplicationException.UNKNOWN_METHOD) {
        throw e;
      }
      String text = "A DataNode of version 0.1.0 cannot summarize";
      return new Reply<>(new Status(StatusCode.UNSUPPORTED, text), () -> null);
    }
    return new Reply<>(
        answer.getStatus(),
        () ->
            answer.isSetBlock()
                ? new TsBlockSerde().deserialize(ByteBuffer.wrap(answer.getBlock()))
                : null);
  }

  private SummaryReq toWire(String region) {
    return new SummaryReq(
            ScanMessages.toWire(region, summaries.scan()),
            summaries.panes().originMs(),
            summaries.panes().stepMs(),
            summaries.statistics().stream().map(Statistic::ordinal).toList())
        .setQuerySeries(summaries.querySeries())
        .setHoldMax(summaries.steps().holdMax())
        .setWrapsAt(summaries.steps().wrapsAt())
        .setTolerance(summaries.steps().tolerance());
  }

  /**
   * @throws IllegalArgumentException when the request is invalid
   */
  public static SummaryRequest fromWire(SummaryReq req) {
    List<Statistic> statistics = req.getStatistics().stream().map(SummaryRequest::known).toList();
    Panes panes = new Panes(req.getOriginMs(), req.getStepMs());
    return new SummaryRequest(
        new SummaryScan(
            ScanMessages.fromWire(req.getScan()),
            panes,
            statistics,
            req.isSetHoldMax()
                ? new StepRule(req.getHoldMax(), req.getWrapsAt(), req.getTolerance())
                : StepRule.PLAIN,
            Math.max(1, req.getQuerySeries())));
  }

  private static Statistic known(int number) {
    if (number < 0 || number >= STATISTICS.length) {
      throw new IllegalArgumentException("no such statistic: " + number);
    }
    return STATISTICS[number];
  }

  /**
   * @param rows null for none
   */
  public static ScanResp toWire(TsBlock rows) throws StatusException {
    try {
      ScanResp answer = new ScanResp(RegionMessages.OK);
      return rows == null ? answer : answer.setBlock(BlockBytes.of(rows));
    } catch (IOException e) {
      throw new StatusException(StatusCode.INTERNAL_ERROR, "Cannot encode rows: " + e, e);
    }
  }
}
