package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ViewScansTest {
  private static final int TEXT_BYTES = 100_000;
  private static final TsBlock BLOCK = new TsBlock(1);

  @TempDir Path folder;

  /** Has room for one flushed memtable. */
  private final ViewScans scans = new ViewScans(TEXT_BYTES * 3 / 2);

  private long index;

  @Test
  void onlyTheScansOfTheOldestFlushedMemtablesAreEnded() throws Exception {
    try (RegionStore store = open()) {
      write(store);
      RowBlocks oldest = scan(store.view());
      flush(store);
      write(store);
      List<RowBlocks> later = List.of(scan(store.view()), scan(store.view()));
      assertThat(oldest.next()).isSameAs(BLOCK);
      flush(store);

      scan(store.view()).close();

      assertThatThrownBy(oldest::next)
          .isInstanceOfSatisfying(
              StatusException.class, e -> assertThat(e.code()).isEqualTo(StatusCode.NO_SUCH_QUERY));
      oldest.close();
      for (RowBlocks rows : later) {
        assertThat(rows.next()).isSameAs(BLOCK);
        rows.close();
      }
    }
  }

  /** The filter of a repeated changeset would take the failure for a corrupt file. */
  @Test
  void theScanOfABorrowedViewContinues() throws Exception {
    try (RegionStore store = open()) {
      write(store);
      write(store);
      try (RegionView view = store.view();
          RowBlocks part = scan(ViewPart.sparing(view, Set.of()));
          RowBlocks parts = scan(new PartsView(view.files(), view.memory(), view::hidden))) {
        flush(store);

        scan(store.view()).close();

        assertThat(part.next()).isSameAs(BLOCK);
        assertThat(parts.next()).isSameAs(BLOCK);
      }
    }
  }

  private RegionStore open() throws Exception {
    UUID id = new UUID(1, 1);
    RegionStore.create(folder, new ManifestIdentity(id, id, "root.x"));
    var sealer = new TsFileSealer(SealOptions.DEFAULT);
    return RegionStore.open(
        folder, id, id, sealer, new MemoryBudget(1 << 30), MissingFiles.NOWHERE);
  }

  private RowBlocks scan(RegionView view) throws StatusException {
    RowBlocks rows = scans.open(view, rowsMax -> BLOCK, 0, Reservation.open());
    rows.next();
    return rows;
  }

  private void write(RegionStore store) throws Exception {
    var spec = new SeriesSpec("s", TSDataType.TEXT, TSEncoding.PLAIN, CompressionType.LZ4);
    var row =
        new LogEntry.Row(
            "root.x.d", false, index, List.of(spec), List.of(new Binary(new byte[TEXT_BYTES])));
    store.apply(1, ++index, new LogEntry.InsertRows(List.of(row)), null);
  }

  private void flush(RegionStore store) throws Exception {
    store.apply(1, ++index, new LogEntry.Seal(), null);
    while (store.flushWaits()) {
      store.flushNext();
    }
  }
}
