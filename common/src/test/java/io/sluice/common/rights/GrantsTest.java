package io.sluice.common.rights;

import static io.sluice.common.rights.Privilege.CREATE_USER;
import static io.sluice.common.rights.Privilege.DELETE_DATABASE;
import static io.sluice.common.rights.Privilege.INSERT_TIMESERIES;
import static io.sluice.common.rights.Privilege.READ_TIMESERIES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GrantsTest {
  @Test
  void aPathWithoutAPrivilegeIsNotThere() {
    Grants grants = Grants.NONE.with("root.a", Set.of(READ_TIMESERIES, INSERT_TIMESERIES));
    assertThat(grants.on("root.a")).containsExactly(INSERT_TIMESERIES, READ_TIMESERIES);
    assertThat(grants.on("root.b")).isEmpty();
    Grants fewer = grants.without("root.a", Set.of(INSERT_TIMESERIES));
    assertThat(fewer.on("root.a")).containsExactly(READ_TIMESERIES);
    assertThat(fewer.without("root.a", Privilege.ALL)).isEqualTo(Grants.NONE);
  }

  @Test
  void namesCarryTheGrantOption() {
    Grants grants =
        Grants.NONE
            .with("root.a", Set.of(READ_TIMESERIES))
            .withGrantable("root.a", Set.of(Privilege.WRITE_DATA));
    List<String> names = new ArrayList<>(grants.names("root.a"));
    names.add("OF_A_NEWER_RELEASE");
    List<String> unknown = new ArrayList<>();
    assertThat(Grants.NONE.withNames("root.a", names, unknown::add)).isEqualTo(grants);
    assertThat(unknown).containsExactly("OF_A_NEWER_RELEASE");
  }

  @Test
  void usersOfEarlierReleasesManageNoUsers() {
    assertThat(Grants.OF_EARLIER_USERS.on(Grants.EVERYWHERE)).noneMatch(Privilege::modern);
    assertThat(Grants.OF_EARLIER_USERS.on(Grants.EVERYWHERE))
        .contains(READ_TIMESERIES, DELETE_DATABASE, Privilege.MAINTAIN, Privilege.LIST_USER)
        .doesNotContain(CREATE_USER, Privilege.GRANT_USER_PRIVILEGE, Privilege.CREATE_ROLE);
  }

  @Test
  void privilegesAreKnownByTheirOlderNamesToo() {
    assertThat(Privilege.named("read_timeseries")).contains(READ_TIMESERIES);
    assertThat(Privilege.named("DELETE_STORAGE_GROUP")).contains(DELETE_DATABASE);
    assertThat(Privilege.named("NOT_A_PRIVILEGE")).isEmpty();
  }
}
