package io.sluice.common.pipe;

import io.sluice.common.problem.Finding;
import io.sluice.common.rpc.FindingInfo;
import java.util.List;

/** Converts between findings and the structs of {@code cluster.thrift}. */
public final class FindingConverter {
  private FindingConverter() {}

  public static List<FindingInfo> toWire(List<Finding> findings) {
    return findings.stream().map(one -> new FindingInfo(one.code().name(), one.text())).toList();
  }

  /** Reads an optional field; null stands for no findings. */
  public static List<Finding> fromWire(List<FindingInfo> findings) {
    return findings == null
        ? List.of()
        : findings.stream().map(one -> Finding.received(one.getCode(), one.getText())).toList();
  }
}
