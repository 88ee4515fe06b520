package io.sluice.maintenance.extract;

import io.sluice.maintenance.store.StoredFile;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Lets a TsFile in a backup be read, and downloads only the chunks that are touched. Used once. */
final class PartialDownload {
  private final OpenBackup.Copy copy;
  private final Path path;

  /** The position of each chunk in the list, by its offset in the file. */
  private final NavigableMap<Long, Integer> chunks = new TreeMap<>();

  private final BitSet present = new BitSet();
  private IOException failure;

  PartialDownload(OpenBackup.Copy copy, Path path) {
    this.copy = copy;
    this.path = path;
    long offset = 0;
    for (StoredFile.Chunk chunk : copy.content().chunks()) {
      chunks.put(offset, chunks.size());
      offset += chunk.lengthBytes();
    }
  }

  <T> T read(BackedUpRegion.Reading<T> reading) throws IOException {
    try (OpenTsFile file = OpenTsFile.onDemand(path, copy.content().lengthBytes(), this::fill)) {
      return reading.from(file);
    } catch (IOException e) {
      // The reader takes every failure for a corrupt file.
      throw failure == null ? e : failure;
    }
  }

  private void fill(long offset, int length) throws IOException {
    for (Map.Entry<Long, Integer> chunk :
        chunks.subMap(chunks.floorKey(Math.max(0, offset)), offset + length).entrySet()) {
      if (!present.get(chunk.getValue())) {
        download(chunk.getKey(), copy.content().chunks().get(chunk.getValue()));
        present.set(chunk.getValue());
      }
    }
  }

  private void download(long offset, StoredFile.Chunk chunk) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      Channels.newOutputStream(channel.position(offset))
          .write(copy.backup().read(chunk, copy.name()));
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }
}
