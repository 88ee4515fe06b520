package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.write.chunk.ChunkWriterImpl;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The files that LOAD attaches behave like clients' writes in a region and in its pipes. */
@Tag("pipes")
class MigrationIT {
  private static final String DEVICE = "root.plant.pump";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static String load(long value, long... times) throws IOException {
    Path path = CLUSTERS.folder().resolve(value + ".tsfile");
    try (TsFileIOWriter file = new TsFileIOWriter(path.toFile())) {
      file.startChunkGroup(IDeviceID.Factory.DEFAULT_FACTORY.create(DEVICE));
      ChunkWriterImpl chunk = new ChunkWriterImpl(new MeasurementSchema("s", TSDataType.INT64));
      for (long time : times) {
        chunk.write(time, value);
      }
      chunk.writeToFileWriter(file);
      file.endChunkGroup();
      file.endFile();
    }
    return "LOAD '" + path + "'";
  }

  private static String insert(long value, long time) {
    return "INSERT INTO " + DEVICE + "(time, s) VALUES (" + time + ", " + value + ")";
  }

  private static void assertValue(Sql sql, long value, String... times) {
    rows(sql, "SELECT s FROM " + DEVICE + " WHERE s = " + value, times);
  }

  @Test
  void theLastWriteWinsAtBothEndsAlsoAfterACrash() throws Exception {
    EdgeAndCloud both = EdgeAndCloud.start(CLUSTERS);
    both.pipe();
    try (Sql edge = both.atEdge();
        Sql cloud = both.atCloud()) {
      edge.run("CREATE TIMESERIES " + DEVICE + ".s INT64", insert(10, 1), insert(10, 2));
      assertValue(cloud, 10, "1", "2");

      edge.run(load(20, 2, 3, 4, 5), insert(30, 3));
      assertValue(cloud, 20, "2", "4", "5");
      assertValue(cloud, 30, "3");

      edge.run("STOP PIPE p", "DELETE FROM " + DEVICE + ".s WHERE time = 4", load(40, 5, 6));
    }
    LocalNode node = both.edge().nodes().get(0);
    node.kill9();
    node.start();

    try (Sql edge = both.atEdge();
        Sql cloud = both.atCloud()) {
      EdgeAndCloud.soon(() -> edge.run("START PIPE p"));
      for (Sql end : List.of(edge, cloud)) {
        assertValue(end, 10, "1");
        assertValue(end, 20, "2");
        assertValue(end, 30, "3");
        assertValue(end, 40, "5", "6");
      }
      assertThat(node.tsFiles()).anyMatch(file -> file.toString().endsWith(".loaded.tsfile"));
    }
  }
}
