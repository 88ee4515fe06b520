package io.sluice.storage.region.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Claimant;
import io.sluice.common.sync.Coverages;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.Delivery;
import io.sluice.storage.region.DroppedPipe;
import io.sluice.storage.region.Fingerprints;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.PassedRange;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.image.AppliedWrites;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("storage")
class ManifestTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);
  private static final ManifestIdentity IDENTITY = new ManifestIdentity(CLUSTER, REGION, "root.x");
  private static final Source SOURCE = new Source(new UUID(3, 3), new UUID(4, 4));

  private static final Change DESCRIBED =
      new Change.PropertiesSet(
          "root.x.d1",
          "b",
          new SeriesProperties(
              "speed",
              Map.of("unit", "m/s", "line", "3"),
              Map.of("max", "9"),
              Map.of("compdev", "0.1")));

  @TempDir Path folder;

  private Path files() {
    return folder.resolve("files");
  }

  private Manifest.Opened open() throws IOException {
    return Manifest.open(folder, files(), CLUSTER, REGION);
  }

  private SealedFile file(long start, long end) {
    return new SealedFile(
        start,
        end,
        files().resolve(end + ".tsfile"),
        10,
        20,
        new TimeRange(1, 2),
        end % 2 == 0 ? SealedFile.UNKNOWN : Route.HERE);
  }

  private SealedFile fromElsewhere() {
    Path path = files().resolve("20.merged-5-0.tsfile");
    return new SealedFile(5, 20, path, 3, 4, new TimeRange(1, 2), Route.of(new UUID(4, 5)));
  }

  /** A range with one change of every kind. */
  private List<Change> range(long end) {
    String device = "root.x.d" + end;
    return List.of(
        new Change.SeriesAdded(
            device,
            true,
            List.of(Writes.spec("a", TSDataType.FLOAT), Writes.spec("b", TSDataType.TEXT))),
        new Change.SeriesRemoved(device, List.of("a")),
        new Change.PointsHidden(device, List.of("a", "b"), new Hidden(new TimeRange(5, 6), end)),
        new Change.AppliedPositionSet(SOURCE, new AppliedPosition(1, 2, end)),
        new Change.CheckpointSet(checkpoint(end)),
        new Change.LeaderBegan(end, end + 1),
        new Change.FileAdded(file(end - 10, end)),
        new Change.Advanced(3, end, end - 1));
  }

  /** The files of the first three ranges become one. */
  private List<Change> merge() {
    return List.of(
        new Change.FilesMerged(List.of(10L, 20L, 30L), List.of(fromElsewhere(), file(0, 30))),
        new Change.Advanced(3, 30, 29));
  }

  static SourceCheckpoint checkpoint(long position) {
    return new SourceCheckpoint(
        SOURCE,
        1,
        2,
        position,
        0,
        new EpochHistory(List.of(new EpochHistory.Span(1, 5))),
        List.of(REGION),
        Map.of(REGION, new AppliedPosition(1, 2, 3)),
        new SourceCheckpoint.PipeFacts("p", 4, "::1", "root.x", false));
  }

  private RegionImage write(int ranges) throws IOException {
    RegionImage image = RegionImage.EMPTY;
    Manifest manifest = Manifest.create(folder, IDENTITY).manifest();
    for (int i = 1; i <= ranges; i++) {
      image = image.replay(range(i * 10L));
      manifest.append(range(i * 10L), image);
    }
    return image;
  }

  private Path newest() throws IOException {
    try (var entries = Files.list(folder)) {
      return entries
          .filter(path -> path.getFileName().toString().startsWith("manifest-"))
          .max(Path::compareTo)
          .orElseThrow();
    }
  }

  /** Facts of an image: two sorted images with the same content need not have the same shape. */
  private static List<String> facts(RegionImage image) {
    List<String> facts = new ArrayList<>();
    facts.add(image.term() + " " + image.index() + " " + image.lastDataIndex());
    facts.add(
        image.appliedPositions()
            + " "
            + image.checkpoints()
            + " "
            + image.epochs()
            + image.files());
    image.schema().forEach((name, device) -> facts.add(name + " " + device));
    image.hidden().forEach((key, hidden) -> facts.add(key + " " + hidden));
    return facts;
  }

  @Test
  void whatWasAppendedIsReadBack() throws Exception {
    RegionImage image = write(3);
    open();
    assertThat(facts(open().image())).isEqualTo(facts(image));
    assertThat(open().identity()).isEqualTo(IDENTITY);
  }

  /** Wherever the file is truncated, it must give the image after the last complete range. */
  @Test
  void aTornTailIsCutOff() throws Exception {
    Manifest.create(folder, IDENTITY);
    Path file = newest();
    long base = Files.size(file);
    List<List<String>> states = new ArrayList<>(List.of(facts(RegionImage.EMPTY)));
    List<Long> lengths = new ArrayList<>(List.of(base));
    RegionImage image = RegionImage.EMPTY;
    Manifest manifest = open().manifest();
    for (int i = 1; i <= 3; i++) {
      image = image.replay(range(i * 10L));
      manifest.append(range(i * 10L), image);
      states.add(facts(image));
      lengths.add(Files.size(file));
    }
    byte[] whole = Files.readAllBytes(file);
    for (int length = (int) base; length <= whole.length; length++) {
      Files.write(file, Arrays.copyOf(whole, length));
      int expected = 0;
      while (expected + 1 < lengths.size() && lengths.get(expected + 1) <= length) {
        expected++;
      }
      ManifestReader.Contents contents = ManifestReader.read(file, files());
      assertThat(facts(contents.image())).as("cut at %s", length).isEqualTo(states.get(expected));
      assertThat(contents.goodBytes()).isEqualTo(lengths.get(expected));
    }
    Files.write(file, Arrays.copyOf(whole, whole.length - 1));
    open();
    assertThat(Files.size(file)).isEqualTo(lengths.get(2));
  }

  @Test
  void zerosBehindTheEndAreATornTail() throws Exception {
    RegionImage image = write(2);
    byte[] whole = Files.readAllBytes(newest());
    for (int zeros : new int[] {1, 11, 12, 13, 5_000}) {
      Files.write(newest(), Arrays.copyOf(whole, whole.length + zeros));
      Manifest.Opened opened = open();
      assertThat(facts(opened.image())).isEqualTo(facts(image));
    }
  }

  /** Any of the last group's blocks may be missing; of a group with another behind it none. */
  @Test
  void anAppendThatAPowerCutInterruptedIsCutOff() throws Exception {
    RegionImage two = write(2);
    Path file = newest();
    long good = Files.size(file);
    RegionImage wide = two.replay(manySeries(30));
    open().manifest().append(manySeries(30), wide);
    byte[] three = Files.readAllBytes(file);
    open().manifest().append(manySeries(40), wide.replay(manySeries(40)));
    byte[] four = Files.readAllBytes(file);
    int missing = 0;
    for (int at = (int) good; at < three.length; at = (at / 512 + 1) * 512) {
      int end = Math.min(three.length, (at / 512 + 1) * 512);
      byte[] torn = three.clone();
      Arrays.fill(torn, at, end, (byte) 0);
      Files.write(file, torn);
      ManifestReader.Contents contents = ManifestReader.read(file, files());
      assertThat(facts(contents.image())).as("without %s", at).isEqualTo(facts(two));
      byte[] corrupt = four.clone();
      Arrays.fill(corrupt, at, end, (byte) 0);
      Files.write(file, corrupt);
      assertThatThrownBy(this::open).isInstanceOf(CorruptManifestException.class);
      missing++;
    }
    assertThat(missing).isGreaterThan(3);
  }

  private static List<Change> manySeries(long index) {
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      changes.add(
          new Change.AppliedPositionSet(
              new Source(new UUID(9, index), new UUID(9, i)), new AppliedPosition(1, 2, 3)));
    }
    changes.add(new Change.Advanced(1, index, index));
    return changes;
  }

  @Test
  void anyFlippedBitStopsNamingFileAndOffsetAndChangesNothing() throws Exception {
    write(2);
    Path file = newest();
    byte[] bytes = Files.readAllBytes(file);
    // One bit of each byte, another one of the next.
    for (int bit = 0; bit < bytes.length * 8; bit += 9 - (bit % 8 == 7 ? 8 : 0)) {
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(file, bytes);
      try {
        open();
        fail("bit %s of byte %s was not noticed", bit % 8, bit / 8);
      } catch (CorruptManifestException e) {
        assertThat(e.file()).isEqualTo(file);
        assertThat(e.offset()).isLessThanOrEqualTo(bit / 8);
        assertThat(e).hasMessageContaining(file.toString()).hasMessageContaining("offset");
      }
      assertThat(Files.readAllBytes(file)).isEqualTo(bytes);
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));
    }
  }

  @Test
  void aManifestOfAnotherClusterIsRefused() throws Exception {
    write(1);
    assertThatThrownBy(() -> Manifest.open(folder, files(), new UUID(9, 9), REGION))
        .isInstanceOf(RegionRefusedException.class)
        .hasMessageContaining("cluster");
  }

  @Test
  void aLongManifestGetsANewBase() throws Exception {
    Manifest manifest = Manifest.create(folder, IDENTITY).manifest();
    Path first = newest();
    RegionImage image = RegionImage.EMPTY;
    for (int i = 1; first.equals(newest()); i++) {
      List<Change> changes = new ArrayList<>();
      for (int n = 0; n < 5_000; n++) {
        changes.add(new Change.AppliedPositionSet(SOURCE, new AppliedPosition(i, n, 0)));
      }
      changes.add(new Change.Advanced(1, i, 0));
      image = image.replay(changes);
      manifest.append(changes, image);
      assertThat(i).isLessThan(100);
    }
    manifest.append(range(1_000), image.replay(range(1_000)));
    assertThat(first).doesNotExist();
    assertThat(Files.size(newest())).isLessThan(10_000);
    assertThat(facts(open().image())).isEqualTo(facts(image.replay(range(1_000))));
  }

  @Test
  void anUnfinishedNewBaseIsPassedOver() throws Exception {
    RegionImage image = write(1);
    Files.writeString(folder.resolve("manifest-2.new"), "half");
    assertThat(facts(open().image())).isEqualTo(facts(image));
  }

  @Test
  void theLastDeletionBeforeAPipeIsKeptAlsoThroughANewBase() {
    Hidden before = new Hidden(TimeRange.ALL, 5, Route.HERE, false);
    Hidden replaced = new Hidden(TimeRange.ALL, 6, Route.HERE, false);
    Hidden last = new Hidden(TimeRange.ALL, 7, Route.HERE, false);
    RegionImage image =
        RegionImage.EMPTY
            .replay(range(1))
            .replay(new Change.BaselineSet(3, new Baseline(5, 6, 5, 0, false)));
    for (Hidden deletion : List.of(before, replaced, last)) {
      image = image.replay(new Change.PointsHidden("root.x.d1", List.of("a"), deletion));
    }

    RegionImage again = RegionImage.EMPTY.replay(ManifestBase.of(image));

    assertThat(again.hidden().get(new SeriesKey("root.x.d1", "a"))).containsExactly(before, last);
  }

  @Test
  void theLastDeletionBeforeADatabaseIsSelectedIsKeptAlsoThroughANewBase() {
    Hidden before = new Hidden(TimeRange.ALL, 5, Route.HERE, false);
    Hidden after = new Hidden(TimeRange.ALL, 7, Route.HERE, false);
    RegionImage image =
        RegionImage.EMPTY
            .replay(range(1))
            .replay(new Change.PointsHidden("root.x.d1", List.of("a"), before))
            .replay(new Change.SelectionStepAdded(3, SelectionStep.switchTo(1).at(6)))
            .replay(new Change.PointsHidden("root.x.d1", List.of("a"), after))
            .replay(new Change.PointsHidden("root.x.d2", List.of("a"), after));

    RegionImage again = RegionImage.EMPTY.replay(ManifestBase.of(image));

    assertThat(again.hidden().get(new SeriesKey("root.x.d1", "a"))).containsExactly(before, after);
  }

  /** The kinds that came later than the golden bytes; see docs/formats/manifest.md. */
  @Test
  void originsDeletionsAndWhatPipesHoldAreReadBackAndStayThroughANewBase() throws Exception {
    write(1);
    UUID origin = new UUID(4, 5);
    Route way = Route.of(new UUID(2, 3), origin);
    SealedFile from =
        new SealedFile(5, 6, files().resolve("6.loaded.tsfile"), 1, 2, new TimeRange(1, 2), way);
    SeriesKey key = new SeriesKey("root.x.d1", "a");
    List<Change> later =
        List.of(
            new Change.DeviceWritten("root.x.d1", origin),
            DESCRIBED,
            new Change.PointsHidden(
                "root.x.d1", List.of("a"), new Hidden(TimeRange.ALL, 6, way, true)),
            new Change.SeriesQuarantined(
                3, List.of(new QuarantinedSeries(key, 4, 5, 6, "types differ"))),
            new Change.SeriesQuarantined(
                4, List.of(new QuarantinedSeries(key, 4, 0, 6, "types differ"))),
            new Change.BaselineSet(3, new Baseline(5, 6, 4, 7, true)),
            new Change.BaselineSet(4, new Baseline(5, 6, 4, 7, false)),
            new Change.DeliverySet(3, new Delivery(new UUID(1, 2), 5)),
            new Change.DeliverySet(4, new Delivery(new UUID(1, 2), 6)),
            new Change.SelectionStepAdded(5, new SelectionStep(8, 2, 7, new TimeRange(1, 2))),
            new Change.SelectionStepAdded(4, SelectionStep.switchTo(1).at(8)),
            new Change.PipeForgotten(4),
            new Change.ResendAsked(
                3, new Resend(9, List.of(new Resend.Part("root.x.d1", new TimeRange(1, 2))))),
            new Change.WritesApplied(
                new AppliedWrites(
                    Map.of(
                        new UUID(6, 7),
                        new AppliedWrites.Writer(
                            8, 256, List.of(new AppliedWrites.Span(512, 768)))),
                    true)),
            new Change.SourceHistorySet(
                checkpoint(9).source(),
                new SourceHistory(
                    "edge", "root.x", List.of(Claimant.of(checkpoint(9))), 9, 8, Coverages.NONE)),
            new Change.TimesReached(77),
            new Change.TypeChanged(
                7, new TypeChange("root.x.d1", Writes.spec("a", TSDataType.DOUBLE), way)),
            new Change.DatabaseDropped(9),
            new Change.RemovalsRecorded(
                new Removals(
                    List.of(new FreedRange(1, 2, new TimeRange(3, 4), List.of(5L), true)),
                    List.of(new Loss(Loss.Cause.FREED, 6, 7, 8, new TimeRange(9, 10), 11)),
                    new Fingerprints(LongStream.of(12)),
                    List.of(new PassedRange(13, 14, 15)),
                    List.of(new DroppedPipe(16, 17, 18, 19)),
                    20)),
            new Change.UnsentDropped(
                new UnsentDrop(List.of(3L, 4L), 1, 2, 3, 4, 5, new TimeRange(6, 7))),
            new Change.FileAdded(from));
    var bytes = new ByteArrayOutputStream();
    RegionImage image = RegionImage.EMPTY.replay(range(1));
    for (Change change : later) {
      bytes.reset();
      ManifestRecords.write(new DataOutputStream(bytes), change);
      assertThat(ManifestRecords.read(ByteBuffer.wrap(bytes.toByteArray()), files()))
          .isEqualTo(change);
      image = image.replay(change);
    }
    RegionImage again = RegionImage.EMPTY;
    for (Change change : ManifestBase.of(image)) {
      bytes.reset();
      ManifestRecords.write(new DataOutputStream(bytes), change);
      again = again.replay(ManifestRecords.read(ByteBuffer.wrap(bytes.toByteArray()), files()));
    }
    assertThat(again.quarantine()).isEqualTo(image.quarantine());
    assertThat(again.quarantine().of(4).all()).isEmpty();
    assertThat(again.baselines()).containsOnlyKeys(3L).isEqualTo(image.baselines());
    assertThat(again.writes()).isEqualTo(image.writes());
    assertThat(again.droppedIndex()).isEqualTo(9);
    assertThat(again.unsentDrops()).hasSize(1).isEqualTo(image.unsentDrops());
    assertThat(again.files()).isEqualTo(image.files());
    assertThat(again.schema().get("root.x.d1")).isEqualTo(image.schema().get("root.x.d1"));
    assertThat(again.hidden().get(key)).isEqualTo(image.hidden().get(key));
  }

  @Test
  void filesThatWereMergedAreReadBackAsOne() throws Exception {
    RegionImage image = appendMerge();
    assertThat(image.files()).containsExactly(fromElsewhere(), file(0, 30));
    assertThat(facts(open().image())).isEqualTo(facts(image));
  }

  private RegionImage appendMerge() throws IOException {
    write(3);
    Manifest.Opened opened = open();
    RegionImage image = opened.image().replay(merge());
    opened.manifest().append(merge(), image);
    return image;
  }

  private String golden(String name) throws IOException {
    try (var in = getClass().getResourceAsStream("/golden/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }

  /** Manifests written by earlier builds must remain readable. */
  @Test
  void theBytesAreTheGoldenOnes() throws Exception {
    write(1);
    assertThat(HexFormat.of().formatHex(Files.readAllBytes(newest())))
        .isEqualTo(golden("manifest-v1.txt"));
  }

  @Test
  void theBytesOfATypeChangeAreTheGoldenOnes() throws Exception {
    var bytes = new ByteArrayOutputStream();
    var change = new TypeChange("root.x.d1", Writes.spec("a", TSDataType.DOUBLE), Route.HERE);
    ManifestRecords.write(new DataOutputStream(bytes), new Change.TypeChanged(7, change));
    assertThat(HexFormat.of().formatHex(bytes.toByteArray()))
        .isEqualTo("55000000000000000700000009726f6f742e782e643100000001000000016104000700");
  }

  @Test
  void theBytesOfTagsAreTheGoldenOnes() throws Exception {
    var bytes = new ByteArrayOutputStream();
    ManifestRecords.write(new DataOutputStream(bytes), DESCRIBED);
    assertThat(HexFormat.of().formatHex(bytes.toByteArray()))
        .isEqualTo(golden("manifest-tags-v1.txt"));
  }

  @Test
  void theBytesOfAMergeAreTheGoldenOnes() throws Exception {
    write(3);
    int before = (int) Files.size(newest());
    Files.delete(newest());
    appendMerge();
    byte[] whole = Files.readAllBytes(newest());
    assertThat(HexFormat.of().formatHex(whole, before, whole.length))
        .isEqualTo(golden("manifest-merge-v1.txt"));
  }

  /** Copying the list of files for each record would allocate in proportion to their square. */
  @ParameterizedTest
  @ValueSource(ints = {10_000, 200_000})
  void openingAllocatesInProportionToTheFiles(int count) throws Exception {
    List<SealedFile> listed = new ArrayList<>();
    for (long end = 1; end <= count; end++) {
      listed.add(file(end - 1, end));
    }
    Path manifest = Manifest.writeBase(folder, IDENTITY, RegionImage.EMPTY.withFiles(listed));
    try (FileChannel channel = FileChannel.open(manifest, StandardOpenOption.APPEND)) {
      ManifestFrames frames = new ManifestFrames(channel);
      for (long end = count + 2L; end <= count + count / 5; end += 2) {
        SealedFile merged = file(end - 2, end);
        frames.write(
            List.of(
                new Change.FileAdded(file(end - 2, end - 1)),
                new Change.FileAdded(file(end - 1, end)),
                new Change.Advanced(1, end, end),
                new Change.FilesMerged(List.of(end - 1, end), List.of(merged)),
                new Change.Advanced(1, end, end)));
        listed.add(merged);
      }
      frames.drain();
    }
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    List<SealedFile> opened = open().image().files();

    assertThat((threads.getCurrentThreadAllocatedBytes() - before) / count).isLessThan(5_000);
    assertThat(opened).isEqualTo(listed);
  }
}
