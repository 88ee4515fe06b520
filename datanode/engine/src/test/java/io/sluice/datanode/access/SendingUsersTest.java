package io.sluice.datanode.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.NodeTls;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.SenderUsers.Act;
import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SendingUsersTest {
  private final FakeCluster cluster = new FakeCluster();

  private SendingUsers users() {
    CatalogCache catalog =
        new CatalogCache(
            cluster.catalog(), null, Runnable::run, nodes -> {}, MonotonicClock.SYSTEM);
    var root = new RootPassword(catalog, NodeTls.OFF.secret());
    return new SendingUsers(
        new Users(new CatalogUsers(catalog, root, () -> false), MonotonicClock.SYSTEM),
        catalog,
        root,
        () -> null);
  }

  @Test
  void aUserSendsWhereItHasThePrivilege() {
    cluster.grant("edge", "root.edge.**", Privilege.INSERT_TIMESERIES);
    SendingUsers users = users();
    assertThat(users.lacks("edge", "root.edge", Act.WRITE)).isEmpty();
    assertThat(users.lacks("edge", "root.edge", Act.DELETE))
        .hasValueSatisfying(text -> assertThat(text).contains("DELETE_TIMESERIES on root.edge.**"));
    assertThat(users.lacks("edge", "root.edge", Act.COMPARE)).isPresent();
    assertThat(users.lacks("edge", "root.edge2", Act.WRITE)).isPresent();
    assertThat(users.lacks("edge", "root.`x", Act.WRITE)).isPresent();
    assertThat(users.lacks("nobody", "root.edge", Act.WRITE)).isPresent();
  }

  private Optional<String> lacksToWrite(String device, String... measurements) {
    return users().lacks("edge", new DeviceSeries(device, List.of(measurements)), Act.WRITE);
  }

  @Test
  void aGrantOnPartOfADatabaseAllowsExactlyItsSeries() throws Exception {
    cluster
        .executor()
        .execute("CREATE DATABASE root.plant", new StatementContext("root", ZoneOffset.UTC));
    cluster.grant("edge", "root.plant.a.**", Privilege.INSERT_TIMESERIES);
    cluster.grant("edge", "root.plant.b.temp", Privilege.INSERT_TIMESERIES);

    assertThat(users().lacks("edge", "root.plant", Act.WRITE)).isEmpty();
    assertThat(users().lacks("edge", "root.plant.a", Act.WRITE)).isEmpty();
    assertThat(users().lacks("edge", "root.plant.c", Act.WRITE)).isPresent();
    assertThat(lacksToWrite("root.plant.a.d", "s", "`x.y`")).isEmpty();
    assertThat(lacksToWrite("root.plant.b", "temp")).isEmpty();
    assertThat(lacksToWrite("root.plant.b", "temp", "rpm"))
        .contains(
            "it lacks privilege INSERT_TIMESERIES on root.plant.b.rpm. Grant the privilege at the"
                + " receiver. If the sender may write only below its name, give the pipe that prefix instead.");
    assertThat(lacksToWrite("root.plant.ab", "s")).isPresent();
    assertThat(lacksToWrite("root.plant", "a.s")).isPresent();
    assertThat(lacksToWrite("root.plant.b", "*")).isPresent();
    assertThat(lacksToWrite("root.plant.a.`d", "s")).isPresent();
  }

  @Test
  void aSenderWithModernPrivilegesNeedsThoseForAllThatAPipeMayCreate() throws Exception {
    cluster.grant("edge", "root.plant.**", Privilege.WRITE_DATA);
    assertThat(lacksToWrite("root.plant.d", "s").orElseThrow())
        .contains("WRITE_SCHEMA on root.plant.d.s");
    assertThat(users().lacks("edge", "root.plant", Act.DELETE)).isPresent();
    assertThat(users().lacks("edge", "root.plant", Act.COMPARE)).isEmpty();

    cluster.grant("edge", "root.plant.**", Privilege.WRITE_SCHEMA);
    assertThat(lacksToWrite("root.plant.d", "s").orElseThrow()).contains("MANAGE_DATABASE");
    assertThat(users().lacks("edge", "root.plant", Act.WRITE).orElseThrow())
        .as("the handshake, which creates the database")
        .contains("MANAGE_DATABASE");

    cluster
        .executor()
        .execute("CREATE DATABASE root.plant", new StatementContext("root", ZoneOffset.UTC));
    assertThat(lacksToWrite("root.plant.d", "s")).isEmpty();
    assertThat(users().lacks("edge", "root.plant", Act.WRITE)).isEmpty();
    assertThat(users().lacks("edge", "root.plant", Act.DELETE)).isEmpty();
  }

  @Test
  void whoCouldSendBeforeThereWerePrivilegesGoesOn() {
    ByteBuffer none = ByteBuffer.allocate(0);
    cluster.users.add(new UserInfo("old", none, 1, none, none));
    for (Act act : Act.values()) {
      assertThat(users().lacks("old", "root.any", act)).isEmpty();
      assertThat(users().lacks("root", "root.any", act)).isEmpty();
    }
  }
}
