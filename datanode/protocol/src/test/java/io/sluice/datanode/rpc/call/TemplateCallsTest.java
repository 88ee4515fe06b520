package io.sluice.datanode.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rights.Privilege;
import io.sluice.datanode.rpc.LoopbackServer;
import io.sluice.datanode.rpc.RawClient;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.isession.template.Template;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.service.rpc.thrift.TSCreateSchemaTemplateReq;
import org.apache.iotdb.session.Session;
import org.apache.iotdb.session.template.MeasurementNode;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Templates by the published client library, which wants lists that can be asked for null. */
@Timeout(60)
class TemplateCallsTest {
  private LoopbackServer server;
  private Session session;

  @BeforeEach
  void start() throws Exception {
    server = LoopbackServer.start(LoopbackServer.ANYBODY);
    session = session("root");
    session.createDatabase("root.db");
  }

  private Session session(String user) throws Exception {
    Session made = server.session(user, "root").build();
    made.open();
    return made;
  }

  @AfterEach
  void stop() throws Exception {
    session.close();
    server.close();
  }

  private static Template pump(String name, boolean aligned) throws StatementExecutionException {
    Template template = new Template(name, aligned);
    template.addToTemplate(
        new MeasurementNode("speed", TSDataType.FLOAT, TSEncoding.RLE, CompressionType.GZIP));
    template.addToTemplate(
        new MeasurementNode("state", TSDataType.TEXT, TSEncoding.PLAIN, CompressionType.LZ4));
    return template;
  }

  private List<String> rows(String sql) throws Exception {
    List<String> rows = new ArrayList<>();
    try (SessionDataSet answer = session.executeQueryStatement(sql)) {
      while (answer.hasNext()) {
        rows.add(answer.next().getFields().toString());
      }
    }
    return rows;
  }

  @Test
  void aTemplateIsMadeSetUsedAndTakenAway() throws Exception {
    session.createSchemaTemplate(pump("pump", false));
    session.createSchemaTemplate(pump("fan", true));
    assertThat(session.showAllTemplates()).containsExactly("fan", "pump");
    assertThat(rows("show nodes in schema template pump"))
        .containsExactly("[speed, FLOAT, RLE, GZIP]", "[state, TEXT, PLAIN, LZ4]");

    session.setSchemaTemplate("`pump`", "root.db.pumps");
    session.setSchemaTemplate("fan", "root.db.fans");
    assertThat(session.showPathsTemplateSetOn("pump")).containsExactly("root.db.pumps");
    assertThat(session.showPathsTemplateSetOn("*"))
        .containsExactly("root.db.fans", "root.db.pumps");
    assertThat(session.showPathsTemplateUsingOn("pump")).isEmpty();

    session.createTimeseriesUsingSchemaTemplate(
        Arrays.asList("root.db.pumps.p1", "root.db.fans.f1"));
    session.insertRecord("root.db.pumps.p2", 1, List.of("speed"), List.of("2.5"));
    assertThat(session.showPathsTemplateUsingOn("pump"))
        .containsExactly("root.db.pumps.p1", "root.db.pumps.p2");
    assertThat(rows("show devices"))
        .containsExactly(
            "[root.db.fans.f1, true, fan, INF]",
            "[root.db.pumps.p1, false, pump, INF]",
            "[root.db.pumps.p2, false, pump, INF]");
    assertThat(rows("select * from root.db.pumps.p2")).containsExactly("[null, 2.5]");

    assertThatThrownBy(() -> session.unsetSchemaTemplate("root.db.pumps", "pump"))
        .hasMessageContaining("515: Template is in use on root.db.pumps");
    session.executeNonQueryStatement("deactivate schema template pump from root.db.**");
    session.unsetSchemaTemplate("root.db.pumps", "pump");
    session.dropSchemaTemplate("pump");
    assertThat(session.showAllTemplates()).containsExactly("fan");
  }

  @Test
  void measurementsStandByNameWhateverOrderTheClientSends() throws Exception {
    session.createSchemaTemplate(
        "letters",
        List.of("b", "c", "a"),
        List.of(TSDataType.INT32, TSDataType.INT32, TSDataType.INT32),
        List.of(TSEncoding.RLE, TSEncoding.RLE, TSEncoding.RLE),
        List.of(CompressionType.LZ4, CompressionType.LZ4, CompressionType.LZ4),
        false);
    assertThat(session.showMeasurementsInTemplate("letters")).containsExactly("a", "b", "c");
  }

  @Test
  void aTemplateGrowsAndIsAskedAbout() throws Exception {
    session.createSchemaTemplate(pump("pump", false));
    session.setSchemaTemplate("pump", "root.db");
    session.createTimeseriesUsingSchemaTemplate(Arrays.asList("root.db.p1"));
    session.addUnalignedMeasurementInTemplate(
        "pump", "load", TSDataType.STRING, TSEncoding.DICTIONARY, CompressionType.ZSTD);
    assertThat(rows("show nodes in schema template pump"))
        .contains("[load, STRING, DICTIONARY, ZSTD]");
    assertThat(rows("select * from root.db.p1")).isEmpty();
    assertThat(rows("show timeseries root.db.p1.load")).hasSize(1);
    assertThat(session.countMeasurementsInTemplate("pump")).isEqualTo(3);
    assertThat(session.isMeasurementInTemplate("pump", "load")).isTrue();
    assertThat(session.isPathExistInTemplate("pump", "weight")).isFalse();
    assertThat(session.showMeasurementsInTemplate("pump"))
        .containsExactly("speed", "state", "load");
    assertThatThrownBy(() -> session.deleteNodeInTemplate("pump", "load"))
        .hasMessageContaining("300: measurements of a template cannot be removed");
  }

  @Test
  void whatCannotBeIsRefused() throws Exception {
    session.createSchemaTemplate(pump("pump", false));
    assertThatThrownBy(() -> session.createSchemaTemplate(pump("pump", false)))
        .hasMessageContaining("507: Duplicated template name: pump");
    session.setSchemaTemplate("pump", "root.db.pumps");
    assertThatThrownBy(() -> session.setSchemaTemplate("pump", "root.db.pumps"))
        .hasMessageContaining("507: Template already exists on root.db.pumps");
    assertThatThrownBy(() -> session.setSchemaTemplate("pump", "root.db.*"))
        .hasMessageContaining("509: ");
    assertThatThrownBy(
            () ->
                session.createTimeseriesUsingSchemaTemplate(
                    Arrays.asList("root.db.pumps.p1", "root.x")))
        .hasMessageContaining("Path [root.x] has not been set any template");
    assertThat(session.showPathsTemplateUsingOn("pump")).isEmpty();
    assertThatThrownBy(() -> session.showMeasurementsInTemplate("fan"))
        .hasMessageContaining("Template fan does not exist");
  }

  @Test
  void usersNeedThePrivileges() throws Exception {
    session.createSchemaTemplate(pump("pump", false));
    session.setSchemaTemplate("pump", "root.db.pumps");
    server.cluster().grant("ann", "root.db.fans.**", Privilege.APPLY_TEMPLATE);
    try (Session ann = session("ann")) {
      assertThatThrownBy(() -> ann.createSchemaTemplate(pump("fan", false)))
          .hasMessageContaining("803: ")
          .hasMessageContaining("UPDATE_TEMPLATE");
      assertThatThrownBy(() -> ann.dropSchemaTemplate("pump")).hasMessageContaining("803: ");
      assertThatThrownBy(ann::showAllTemplates).hasMessageContaining("803: ");
      assertThatThrownBy(
              () -> ann.createTimeseriesUsingSchemaTemplate(Arrays.asList("root.db.pumps.p1")))
          .hasMessageContaining("803: ");
      ann.setSchemaTemplate("pump", "root.db.fans.big");
      ann.createTimeseriesUsingSchemaTemplate(Arrays.asList("root.db.fans.big.f1"));
    }
    assertThat(session.showPathsTemplateUsingOn("pump")).containsExactly("root.db.fans.big.f1");
  }

  @Test
  void bytesThatAreNoTemplateAreRefused() throws Exception {
    try (RawClient client = new RawClient(server.port()).loggedIn()) {
      ByteBuffer bytes = ByteBuffer.allocate(9).putInt(4).put("pump".getBytes()).put((byte) 0);
      assertThat(create(client, bytes.array()).getCode()).isEqualTo(200);
      for (int length = 0; length < 9; length++) {
        byte[] some = Arrays.copyOf(bytes.array(), length);
        assertThat(create(client, some).getCode()).as("%d bytes", length).isEqualTo(303);
      }
      byte[] endless = ByteBuffer.allocate(8).putInt(Integer.MAX_VALUE).array();
      assertThat(create(client, endless).getCode()).isEqualTo(303);
    }
  }

  private static TSStatus create(RawClient client, byte[] bytes) throws Exception {
    return client.calls.createSchemaTemplate(
        new TSCreateSchemaTemplateReq(client.sessionId, "pump", ByteBuffer.wrap(bytes)));
  }
}
