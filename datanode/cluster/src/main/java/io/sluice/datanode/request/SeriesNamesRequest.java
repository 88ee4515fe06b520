package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.SeriesNamesResp;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.thrift.TException;

/**
 * Asks for the measurements of the next devices at or below a path. The answer is empty after the
 * last one.
 *
 * @param afterDevice the last device of the previous answer, or empty
 */
public record SeriesNamesRequest(String path, String afterDevice)
    implements RegionRequest<NavigableMap<String, List<String>>> {
  /** A page ends with the device that reaches this number of series. */
  private static final int PAGE_SERIES = 10_000;

  @Override
  public NavigableMap<String, List<String>> answer(LedRegion leader) {
    NavigableMap<String, List<String>> page = new TreeMap<>();
    int series = 0;
    for (var entry :
        leader.region().image().schema().from(afterDevice.isEmpty() ? path : afterDevice)) {
      String device = entry.getKey();
      if (!device.startsWith(path) || series >= PAGE_SERIES) {
        break;
      }
      if (!device.equals(afterDevice) && (device + ".").startsWith(path + ".")) {
        page.put(device, List.copyOf(entry.getValue().specs().keySet()));
        series += entry.getValue().specs().size();
      }
    }
    return page;
  }

  @Override
  public Reply<NavigableMap<String, List<String>>> ask(DataNodeService.Iface node, String region)
      throws TException {
    SeriesNamesResp answer = node.seriesNames(region, path, afterDevice);
    return new Reply<>(answer.getStatus(), () -> new TreeMap<>(answer.getDevices()));
  }

  public static SeriesNamesResp toWire(Map<String, List<String>> page) {
    return new SeriesNamesResp(RegionMessages.OK).setDevices(page);
  }
}
