package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rpc.EnrolledBox;
import io.sluice.common.rpc.JoinCatalog;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.session.Session;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The session of an IoTDB sender without a user. */
class AnonymousSenderTest {
  @Test
  void itChangesEverythingButTheSeriesOfBoxes() throws Exception {
    var cluster = new FakeCluster();
    cluster.joins =
        new JoinCatalog(Map.of("key", new EnrolledBox("site1", new UUID(0, 1).toString())));
    try (Session session =
        cluster.sessions(Credentials.of("root", "root")).logInSender(null, null, "127.0.0.1")) {
      session.schema().createDatabase("root.site10");
      assertThatThrownBy(() -> session.schema().createDatabase("root.site1"))
          .hasMessageContaining("series of enrolled edges");
      for (String path :
          List.of(
              "root.site1.line.oven.t",
              "root.`site1`.**",
              "root.si*.line.**",
              "root.**.t",
              "root.**")) {
        assertThatThrownBy(
                () -> session.schema().deleteCheckedRange(List.of(path), TimeRange.ALL), path)
            .hasMessageContaining("series of enrolled edges");
      }
      session.schema().deleteDatabases(List.of("root.site10"));
      assertThat(cluster.databases).isEmpty();
    }
  }
}
