package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.write.chunk.AlignedChunkWriterImpl;
import org.apache.tsfile.write.chunk.ChunkWriterImpl;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import picocli.CommandLine;

/**
 * Measures LOAD of an IoTDB data directory at a new standalone node, without a warm-up. The files
 * have IoTDB's default encodings, every second device is aligned, and the last file is a late one
 * that replaces the points of the first.
 */
@CommandLine.Command(
    name = "bench --load",
    mixinStandardHelpOptions = true,
    description = "Measures LOAD of an IoTDB data directory at a standalone node.")
final class LoadBench implements Callable<Integer> {
  static final String FLAG = "--load";

  private static final int MEASUREMENTS = 10;

  @CommandLine.Option(names = FLAG, description = "this benchmark")
  boolean selected;

  @CommandLine.Option(
      names = "--devices",
      defaultValue = "100",
      description = "each with 10 series; default ${DEFAULT-VALUE}")
  private int devices;

  @CommandLine.Option(
      names = "--rows",
      defaultValue = "5000",
      description = "of each device in each file; default ${DEFAULT-VALUE}")
  private int rows;

  @CommandLine.Option(
      names = "--files",
      defaultValue = "10",
      description = "default ${DEFAULT-VALUE}")
  private int files;

  @Override
  public Integer call() throws Exception {
    if (devices < 1 || rows < 1 || files < 2) {
      System.err.println("bench: --devices and --rows must be at least 1, and --files at least 2");
      return 2;
    }
    try (ScratchFolder folder = new ScratchFolder("sluice-bench");
        LocalCluster cluster =
            new LocalCluster(
                "node", folder.path(), LocalNode.Launcher.withDefaultMemory(), Map.of())) {
      Path data = folder.path().resolve("iotdb");
      long bytes = 0;
      for (int file = 0; file < files; file++) {
        bytes += write(data, file);
      }
      cluster.addStandalone().start();
      try (BenchClient client = BenchClient.of(cluster)) {
        double cpuBefore = cluster.cpuSeconds();
        long startNs = System.nanoTime();
        client.execute("LOAD '" + data + "'");
        double seconds = Figures.secondsSince(startNs);
        double cpuSeconds = cluster.cpuSeconds() - cpuBefore;

        long filePoints = (long) devices * MEASUREMENTS * rows;
        long stored = client.count();
        if (stored != filePoints * (files - 1)) {
          System.err.printf(
              "bench: no figures: %d of %d points are stored%n", stored, filePoints * (files - 1));
          return 1;
        }
        double points = (double) filePoints * files;
        Figures figures = new Figures();
        figures.put("points", points);
        figures.put("files_mb", bytes / 1e6);
        figures.put("load_s", seconds);
        figures.put("load_points_per_s", Math.rint(points / seconds));
        figures.put("node_cpu_ns_per_point", cpuSeconds * 1e9 / points);
        System.out.println(figures.json(""));
        return 0;
      }
    }
  }

  /** Writes one file, and returns its size. */
  private long write(Path data, int number) throws IOException {
    boolean late = number == files - 1;
    Path partition =
        data.resolve(late ? "unsequence" : "sequence").resolve(Workload.DATABASE + "/1/0");
    Path path =
        Files.createDirectories(partition)
            .resolve(Workload.FIRST_TIME_MS + "-" + (number + 1) + "-0-0.tsfile");
    Workload workload = new Workload(devices, MEASUREMENTS, rows, rows, number);
    int firstRow = late ? 0 : number * rows;
    try (TsFileIOWriter file = new TsFileIOWriter(path.toFile())) {
      for (int device = 0; device < devices; device++) {
        file.startChunkGroup(IDeviceID.Factory.DEFAULT_FACTORY.create(Workload.device(device)));
        if (device % 2 == 0) {
          writePlain(file, workload.walk(device), firstRow);
        } else {
          writeAligned(file, workload.walk(device), firstRow);
        }
        file.endChunkGroup();
      }
      file.endFile();
    }
    return Files.size(path);
  }

  private static IMeasurementSchema schema(int measurement) {
    return new MeasurementSchema(
        Workload.measurement(measurement),
        TSDataType.DOUBLE,
        TSEncoding.GORILLA,
        CompressionType.LZ4);
  }

  private void writePlain(TsFileIOWriter file, double[][] values, int firstRow) throws IOException {
    for (int m = 0; m < MEASUREMENTS; m++) {
      ChunkWriterImpl chunk = new ChunkWriterImpl(schema(m));
      for (int row = 0; row < rows; row++) {
        chunk.write(Workload.timeMs(firstRow + row), values[m][row]);
      }
      chunk.writeToFileWriter(file);
    }
  }

  private void writeAligned(TsFileIOWriter file, double[][] values, int firstRow)
      throws IOException {
    List<IMeasurementSchema> schemas = new ArrayList<>();
    for (int m = 0; m < MEASUREMENTS; m++) {
      schemas.add(schema(m));
    }
    AlignedChunkWriterImpl chunk = new AlignedChunkWriterImpl(schemas);
    for (int row = 0; row < rows; row++) {
      long time = Workload.timeMs(firstRow + row);
      for (double[] column : values) {
        chunk.write(time, column[row], false);
      }
      chunk.write(time);
    }
    chunk.writeToFileWriter(file);
  }
}
