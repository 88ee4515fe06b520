package io.sluice.tools.bench;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes the series of a workload as line protocol.
 *
 * @param devicesPerBatch how many devices take turns in the lines of one request
 */
record LineIngest(Workload workload, int port, int batchLines, int devicesPerBatch) {
  /** Returns the number of groups of devices, which can be written in parallel. */
  int groups() {
    return (workload.devices() + devicesPerBatch - 1) / devicesPerBatch;
  }

  /** Formats and sends all rows of one group, a request at a time. */
  void write(int group) throws IOException {
    int first = group * devicesPerBatch;
    List<double[][]> walks =
        IntStream.range(first, Math.min(first + devicesPerBatch, workload.devices()))
            .mapToObj(workload::walk)
            .toList();
    StringBuilder batch = new StringBuilder();
    int lines = 0;
    for (int row = 0; row < workload.rows(); row++) {
      for (int i = 0; i < walks.size(); i++) {
        appendLine(batch, first + i, walks.get(i), row);
        if (++lines % batchLines == 0) {
          send(batch);
        }
      }
    }
    if (!batch.isEmpty()) {
      send(batch);
    }
  }

  private static void appendLine(StringBuilder batch, int device, double[][] walk, int row) {
    batch.append('d').append(device);
    for (int measurement = 0; measurement < walk.length; measurement++) {
      long hundredths = Math.round(walk[measurement][row] * 100);
      long size = Math.abs(hundredths);
      batch.append(measurement == 0 ? ' ' : ',').append('m').append(measurement).append('=');
      batch.append(hundredths < 0 ? "-" : "").append(size / 100);
      batch.append(size % 100 < 10 ? ".0" : ".").append(size % 100);
    }
    batch.append(' ').append(Workload.timeMs(row)).append("000000\n");
  }

  private void send(StringBuilder batch) throws IOException {
    new LineProtocolClient(port, Workload.DATABASE).send(batch);
    batch.setLength(0);
  }
}
