package io.sluice.datanode.iotdb.pipe;

import static io.sluice.datanode.iotdb.pipe.Requests.bytes;
import static io.sluice.datanode.iotdb.pipe.Requests.deletion;
import static io.sluice.datanode.iotdb.pipe.Requests.piece;
import static io.sluice.datanode.iotdb.pipe.Requests.point;
import static io.sluice.datanode.iotdb.pipe.Requests.seal;
import static io.sluice.datanode.iotdb.pipe.Requests.tablet;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.WhiteList;
import io.sluice.common.rpc.SenderContact;
import io.sluice.datanode.iotdb.pipe.FakeCloud.Connection;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.SenderRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.tsfile.compress.ICompressor;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipeTransfersTest {
  @TempDir Path directory;
  private FakeCloud cloud;
  private Connection edge;

  @BeforeEach
  void start() throws Exception {
    cloud = new FakeCloud(directory.resolve("staging"));
    edge = cloud.admitted();
  }

  @AfterEach
  void nothingIsLeftAfterTheConnection() throws IOException {
    edge.close();
    assertThat(storedFiles()).isEmpty();
    assertThat(cloud.receiver.stagingBytes()).isZero();
    cloud.close();
  }

  private List<Path> storedFiles() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private void applied(TPipeTransferReq request) {
    TSStatus status = edge.send(request);
    assertThat(status.getCode()).as(status.getMessage()).isEqualTo(200);
  }

  /** On any other code, a sender discards the request sooner or later. */
  private void retried(TPipeTransferReq request, String reason) {
    TSStatus status = edge.send(request);
    assertThat(status.getCode()).as(status.getMessage()).isEqualTo(1808);
    assertThat(status.getMessage()).contains(reason);
  }

  private List<LogEntry.InsertTablet> tablets() {
    return cloud.cluster.entries(LogEntry.InsertTablet.class);
  }

  private List<SenderContact> contacts() {
    return cloud.receiver.contacts().take().orElseThrow().getContacts();
  }

  @Test
  void theOlderHandshakeIsAcceptedWithMillisecondsOnly() throws IOException {
    applied(Requests.of(Request.HANDSHAKE_V1, "ms"));
    applied(point("root.db.d", 1, 1));
    assertThat(cloud.receiver.connections()).isOne();

    TSStatus refusal = edge.send(Requests.of(Request.HANDSHAKE_V1, "us"));
    assertThat(refusal.getCode()).isEqualTo(1802);
    assertThat(contacts())
        .anyMatch(contact -> String.valueOf(contact.getRefusal()).contains("precision is us"));
    retried(point("root.db.d", 2, 2), "without a successful handshake");
    assertThat(edge.dropped).isTrue();
    assertThat(tablets()).hasSize(1);
  }

  @Test
  void aWrongPasswordAndTooManyConnectionsAreRefused() throws IOException {
    assertThat(cloud.connect().send(Requests.handshake("c", "root", "wrong")).getMessage())
        .contains("Wrong user name or password");
    for (int i = 1; i < FakeCloud.CONNECTIONS_MAX; i++) {
      cloud.admitted();
    }
    TSStatus refusal = cloud.connect().send(Requests.handshake("c", "root", "root"));
    assertThat(refusal.getCode()).isEqualTo(1802);
    assertThat(refusal.getMessage()).contains("senders are connected");
    edge.close();
    edge = cloud.admitted();
  }

  @Test
  void aChangedWhiteListAppliesToConnectedSenders() throws Exception {
    applied(piece("f", 0, new byte[9]));
    cloud.receiver.replaceRules(SenderRules.of(WhiteList.parse("10.0.0.0/8")));
    retried(point("root.db.d", 1, 1), "white list");
    assertThat(edge.dropped).isTrue();
    assertThat(storedFiles()).isEmpty();
    assertThat(tablets()).isEmpty();
    assertThat(cloud.receiver.contacts().take().orElseThrow().getRefused())
        .singleElement()
        .matches(peer -> peer.isByAddress() && peer.getCause().contains("white list"));
  }

  @Test
  void aConflictIsReportedUntilItsDeviceIsWritten() throws IOException {
    Tablet text = new Tablet("root.db.d", List.of(new MeasurementSchema("s", TSDataType.TEXT)));
    text.addTimestamp(0, 1);
    text.addValue("s", 0, "text");
    applied(Requests.of(Request.RAW_TABLET, text, false));
    retried(point("root.db.d", 2, 2), "cannot write to root.db.d");
    applied(point("root.db.other", 2, 2));
    assertThat(contacts())
        .filteredOn(contact -> contact.getChannel().equals("root.db.d"))
        .singleElement()
        .matches(SenderContact::isSetRefusal);

    applied(Requests.of(Request.RAW_TABLET, text, false));
    assertThat(contacts())
        .filteredOn(contact -> contact.getChannel().equals("root.db.d"))
        .singleElement()
        .matches(contact -> !contact.isSetRefusal());
  }

  @Test
  void pointsThatATtlHidesDoNotStopThePipe() throws IOException {
    applied(point("root.db.d", 1, 1));
    cloud.cluster.setTtl("root.db", 1_000);
    applied(point("root.db.d", 2, 2));
    assertThat(tablets()).hasSize(2);
  }

  @Test
  void aDeletionOfADeviceDoesNotStopTheOtherPatterns() throws IOException {
    applied(deletion("root.never.sent.s"));
    applied(point("root.db.d", 1, 1));
    applied(deletion("root.db.d", "root.db.d.s"));
    assertThat(cloud.cluster.entries(LogEntry.DeleteData.class))
        .singleElement()
        .matches(entry -> entry.patterns().toString().equals("[root.db.d.s]"));
  }

  @Test
  void theTableModelIsRefusedByName() throws IOException {
    Tablet tree = tablet("root.db.d", 1, 1);
    Tablet table = tablet("readings", 1, 1);
    for (TPipeTransferReq request :
        List.of(
            Requests.of(Request.RAW_TABLET_V2, table, true, "plant"),
            Requests.of(Request.BATCH_V2, 0, 0, 2, tree, false, null, table, true, "plant"),
            Requests.of(Request.INSERT_NODE_V2, (short) 2001, 1L),
            Requests.of(Request.FILES_SEAL, 1, "f", 1, 9L, Map.of("DATABASE_NAME_f", "plant")),
            Requests.of(Request.PLAN, (short) 2003),
            Requests.of(Request.CONFIG_PLAN, (short) 206, "plant"),
            Requests.of(Request.CONFIG_PLAN, (short) 1706))) {
      retried(request, "table model");
    }
    assertThat(tablets()).isEmpty();
  }

  @Test
  void whatIsNotUnderstoodIsNeverAcknowledged() throws IOException {
    retried(Requests.of((short) 77), "unknown");
    retried(Requests.of(Request.PLAN, (short) 45), "unknown");
    retried(Requests.of(Request.CONFIG_PLAN, (short) 1799), "unknown");
    retried(Requests.of(Request.CONFIG_PLAN, (short) 1709), "data type");
    retried(point("root.db.d", 1, 1).setVersion((byte) 2), "version");
    retried(Requests.of(Request.RAW_TABLET_V2, point("root.db.d", 1, 1).getBody(), 0), "follow");
    assertThat(tablets()).isEmpty();
  }

  @Test
  void rowsAndTabletsOfOneDeviceKeepTheirOrder() throws IOException {
    byte[] tabletNode =
        bytes((short) 13, "root.db.d", 1, false, "s", (byte) 2, 1, 1L, false, 10L, false, "id", 0);
    byte[] rowNode =
        bytes((short) 14, 1L, "root.db.d", 1, false, "s", (byte) 2, 20L, false, false, "id", 0);
    applied(Requests.of(Request.BATCH, 0, 3, tabletNode, rowNode, tabletNode, 0));
    assertThat(cloud.cluster.entries(LogEntry.class))
        .map(entry -> entry.getClass().getSimpleName())
        .containsExactly("InsertTablet", "InsertRows", "InsertTablet");
  }

  @Test
  void aValueIsNeverNarrowedToTheTypeOfItsSeries() throws IOException {
    byte[] row = bytes((short) 14, 1L, "root.db.d", 1, false, "s");
    applied(Requests.of(Request.INSERT_NODE, row, (byte) 3, 0, false, false, "", 0));
    long precise = Double.doubleToLongBits(0.123456789012);
    retried(Requests.of(Request.INSERT_NODE, row, (byte) 4, precise, false, false, "", 0), "FLOAT");
  }

  @Test
  void theTagsOfAllSeriesOfADeviceAreLimitedTogether() throws IOException {
    Map<String, String> tags =
        IntStream.rangeClosed(0, WireReader.ELEMENTS_MAX / 2)
            .boxed()
            .collect(Collectors.toMap(String::valueOf, key -> ""));
    byte[] series = bytes((short) 22, "root.db.d", 2, "s", "t", new byte[6], false);
    retried(Requests.of(Request.PLAN, series, true, tags, tags, false), "tags for one device");
  }

  @Test
  void untypedValuesGetTheTypeOfTheirSeries() throws IOException {
    applied(point("root.db.d", 1, 1));
    byte[] values = bytes(2, false, "s", "t", (byte) -1, "7", (byte) -2);
    applied(
        Requests.of(Request.INSERT_NODE, (short) 14, 2L, "root.db.d", values, true, false, "", 0));
    assertThat(cloud.cluster.entries(LogEntry.InsertRows.class).get(0).rows().get(0).values())
        .containsExactly(7L);
  }

  private static TPipeTransferReq compressed(
      byte id, CompressionType type, byte[] plain, int declaredBytes) throws IOException {
    byte[] packed = ICompressor.getCompressor(type).compress(plain);
    return Requests.of(Request.COMPRESSED, (byte) 1, id, declaredBytes, packed);
  }

  @ParameterizedTest
  @CsvSource({"0, SNAPPY", "1, GZIP", "2, LZ4", "3, ZSTD", "4, LZMA2"})
  void aCompressedRequestMustHaveItsDeclaredLength(byte id, CompressionType type)
      throws IOException {
    byte[] plain = bytes((byte) 1, Request.RAW_TABLET_V2, point("root.db.d", 1, 1).getBody());
    applied(compressed(id, type, plain, plain.length));
    retried(compressed(id, type, plain, plain.length + 1), "cannot be decoded");
    retried(compressed(id, type, new byte[1 << 20], 10), "cannot be decoded");
    retried(compressed(id, type, plain, Integer.MAX_VALUE), "SLUICE_HEAP");
    assertThat(tablets()).hasSize(1);
  }

  private static TPipeTransferReq slice(TPipeTransferReq whole, int index) throws IOException {
    byte[] body = whole.getBody();
    byte[] part = Arrays.copyOfRange(body, body.length * index / 3, body.length * (index + 1) / 3);
    return Requests.of(Request.SLICE, 5, whole.type, body.length, new Binary(part), index, 3);
  }

  @Test
  void slicesAreJoinedInTheirOrderOnly() throws IOException {
    TPipeTransferReq whole = point("root.db.d", 1, 1);
    applied(slice(whole, 0));
    retried(slice(whole, 2), "out of order");
    applied(slice(whole, 0));
    applied(slice(whole, 1));
    assertThat(tablets()).isEmpty();
    applied(slice(whole, 2));
    assertThat(tablets()).hasSize(1);
    assertThat(storedFiles()).isEmpty();
    retried(slice(whole, 1), "out of order");
  }

  @Test
  void namesNeverBecomePathsAndFilesAreLimited() throws IOException {
    for (int i = 0; i < 20; i++) {
      applied(piece("../../../escape" + i, 0, new byte[3]));
    }
    applied(piece(directory.resolve("absolute").toString(), 0, new byte[3]));
    assertThat(storedFiles())
        .hasSize(8)
        .allMatch(file -> file.startsWith(directory.resolve("staging")));
    applied(piece("large", 0, new byte[FakeCloud.STAGING_BYTES_MAX / 2]));
    retried(
        piece("large", FakeCloud.STAGING_BYTES_MAX / 2, new byte[FakeCloud.STAGING_BYTES_MAX / 2]),
        "dn_sync_staging_bytes_max");
    assertThat(storedFiles()).isEmpty();
  }

  @Test
  void anIncompleteOrCorruptFileIsNotAcknowledged() throws IOException {
    retried(seal("f", 9), "0 have arrived");
    applied(piece("f", 0, new byte[9]));
    retried(piece("f", 10, new byte[9]), "offset 10");
    applied(piece("f", 0, new byte[9]));
    retried(Requests.of(Request.FILES_SEAL, 2, "f.mods", "f", 2, 5L, 9L, 0), "f.mods has 5 bytes");
    applied(piece("f", 0, new byte[9]));
    retried(
        seal("f", 9),
        "cannot load f: the file cannot be read as a TsFile, nothing is loaded: the file is damaged");
    assertThat(storedFiles()).isEmpty();
  }

  @Test
  void partialFilesOfAnEarlierRunAreDeleted() throws Exception {
    applied(piece("f", 0, new byte[9]));
    new FakeCloud(directory.resolve("staging")).close();
    assertThat(storedFiles()).isEmpty();
  }
}
