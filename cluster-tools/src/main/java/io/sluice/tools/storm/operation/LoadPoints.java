package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.model.ViolationException;
import io.sluice.tools.storm.model.WriteBatch;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.tsfile.exception.write.WriteProcessException;
import org.apache.tsfile.write.TsFileWriter;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.IMeasurementSchema;

/** Puts the rows of a write into a TsFile and loads it. The model treats this as the write. */
record LoadPoints(WritePoints write) implements Operation {
  static LoadPoints draw(Mix mix) {
    return new LoadPoints(
        WritePoints.draw(mix, mix.edgeNode(), WriteCall.TABLET, mix.device(), mix.timeMs()));
  }

  @Override
  public String describe() {
    return write.describe() + " in a TsFile, with LOAD";
  }

  @Override
  public void run(Driver driver) throws ViolationException, IOException, InterruptedException {
    WriteBatch batch = write.newBatch(driver);
    Path file = driver.deployment().folder().resolve("step-" + driver.step() + ".tsfile");
    writeFile(file, batch);
    write.atEdge(
        driver,
        batch,
        client -> client.execute("LOAD '" + file.toAbsolutePath() + "' ONSUCCESS=delete"));
  }

  private static void writeFile(Path file, WriteBatch batch) throws IOException {
    Tablet tablet = WriteCall.tablet(batch);
    try (TsFileWriter writer = new TsFileWriter(file.toFile())) {
      if (batch.aligned()) {
        writer.registerAlignedTimeseries(batch.device(), tablet.getSchemas());
      } else {
        for (IMeasurementSchema schema : tablet.getSchemas()) {
          writer.registerTimeseries(batch.device(), schema);
        }
      }
      writer.writeTree(tablet);
    } catch (WriteProcessException e) {
      throw new IOException("Cannot write " + file, e);
    }
  }
}
