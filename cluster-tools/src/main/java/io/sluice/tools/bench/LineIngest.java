package io.sluice.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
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
    byte[] body = batch.toString().getBytes(UTF_8);
    batch.setLength(0);
    URI uri = URI.create("http://127.0.0.1:" + port + "/api/v2/write?bucket=" + Workload.DATABASE);
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
    request.setRequestProperty("Authorization", "Token root:root");
    request.setDoOutput(true);
    request.setFixedLengthStreamingMode(body.length);
    try (OutputStream out = request.getOutputStream()) {
      out.write(body);
    }
    if (request.getResponseCode() != HttpURLConnection.HTTP_NO_CONTENT) {
      try (InputStream error = request.getErrorStream()) {
        throw new IOException(
            "A write failed with status "
                + request.getResponseCode()
                + (error == null ? "" : ": " + new String(error.readAllBytes(), UTF_8)));
      }
    }
  }
}
