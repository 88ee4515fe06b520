package io.sluice.confignode.core.command;

import static io.sluice.common.rights.Privilege.CREATE_USER;
import static io.sluice.common.rights.Privilege.INSERT_TIMESERIES;
import static io.sluice.common.rights.Privilege.READ_TIMESERIES;
import static io.sluice.confignode.core.command.Images.NOW_MS;
import static io.sluice.confignode.core.command.Images.after;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.RightsCommand.GrantPrivileges;
import io.sluice.confignode.core.command.RightsCommand.GrantRole;
import io.sluice.confignode.core.command.RightsCommand.Holder;
import io.sluice.confignode.core.command.RightsCommand.RevokePrivileges;
import io.sluice.confignode.core.command.RightsCommand.RevokeRole;
import io.sluice.confignode.core.metadata.ClusterImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RightsCommandTest {
  private static final Holder ANN = new Holder("ann", false);
  private static final Holder OLD = new Holder("old", false);
  private static final Holder ROLE = new Holder("role", true);
  private static final Set<Privilege> READ = Set.of(READ_TIMESERIES);

  /** Ann may do nothing yet; old was there before there were privileges. */
  private static final ClusterImage USERS =
      after(
          Images.cluster(1),
          new UserCommand.CreateUser(Images.user("ann", 1), true),
          new UserCommand.CreateUser(Images.user("old", 2), false),
          new RightsCommand.CreateRole("role"),
          new RightsCommand.CreateRole("empty"),
          new GrantPrivileges(ANN, READ, List.of("root.a.**")),
          new GrantRole("role", "ann"));

  private static Grants own(ClusterImage image, Holder user) {
    return image.users().rightsOf(user.name()).own();
  }

  @Test
  void privilegesComeAndGoByPath() {
    assertThat(own(USERS, ANN).byPath()).isEqualTo(Map.of("root.a.**", READ));
    ClusterImage more =
        after(
            USERS,
            new GrantPrivileges(ANN, Privilege.ALL, List.of("root.**")),
            new GrantPrivileges(ANN, Set.of(INSERT_TIMESERIES), List.of("root.a.**", "root.b")));
    assertThat(own(more, ANN).on("root.**")).isEqualTo(Privilege.ALL);
    assertThat(own(more, ANN).on("root.b")).containsExactly(INSERT_TIMESERIES);
    ClusterImage fewer =
        after(
            more,
            new RevokePrivileges(ANN, Privilege.ALL, List.of("root.**", "root.a.**")),
            new RevokePrivileges(ANN, Set.of(INSERT_TIMESERIES), List.of("root.b")));
    assertThat(own(fewer, ANN)).isEqualTo(Grants.NONE);
    assertThat(fewer.catalogVersion()).isGreaterThan(more.catalogVersion());
  }

  @Test
  void whoIsOlderThanPrivilegesKeepsThemUntilTheyAreTaken() {
    assertThat(own(USERS, OLD)).isEqualTo(Grants.OF_EARLIER_USERS);
    ClusterImage fewer = after(USERS, new RevokePrivileges(OLD, READ, List.of("root.**")));
    assertThat(own(fewer, OLD).on("root.**")).contains(INSERT_TIMESERIES);
    assertThat(own(fewer, OLD).on("root.**")).doesNotContain(READ_TIMESERIES, CREATE_USER);
  }

  @Test
  void anotherPasswordChangesNoRights() {
    ClusterImage changed = after(USERS, new UserCommand.SetPassword(Images.user("ann", 7)));
    assertThat(changed.users().rights()).isEqualTo(USERS.users().rights());
  }

  /** Bug put back and seen: what was granted to one ann would be another's of that name. */
  @Test
  void aUsersRightsGoWithTheUserAndARoleLeavesAllItsUsers() {
    ClusterImage without = after(USERS, new RightsCommand.DropRole("role"));
    assertThat(without.users().rightsOf("ann").roles()).isEmpty();
    ClusterImage again =
        after(
            USERS,
            new UserCommand.DropUser("ann"),
            new UserCommand.CreateUser(Images.user("ann", 3), false));
    assertThat(own(again, ANN)).isEqualTo(Grants.OF_EARLIER_USERS);
    assertThat(again.users().rightsOf("ann").roles()).isEmpty();
  }

  @Test
  void aModernGrantIsRevokedExactlyAndFromAllNarrowerPatterns() {
    Set<Privilege> data = Set.of(Privilege.READ_DATA);
    List<String> paths = List.of("root.a.**", "root.a.d.s");
    ClusterImage granted =
        after(
            USERS,
            new RightsCommand.GrantOn(ANN, data, paths, true),
            new RightsCommand.GrantOn(ANN, data, paths, false),
            new RightsCommand.RevokeOn(ANN, data, List.of("root.a.e.**")));
    assertThat(own(granted, ANN).names("root.a.**"))
        .containsExactly("READ_TIMESERIES", "READ_DATA WITH GRANT OPTION");

    ClusterImage revoked =
        after(granted, new RightsCommand.RevokeOn(ANN, data, List.of("root.**")));
    assertThat(own(revoked, ANN)).isEqualTo(own(USERS, ANN));
    assertThat(own(after(granted, new RevokePrivileges(ANN, Privilege.ALL, paths)), ANN))
        .isEqualTo(Grants.NONE);
  }

  private static Command wish(String what) {
    List<String> a = List.of("root.a.**");
    return switch (what) {
      case "grant again" -> new GrantPrivileges(ANN, READ, List.of("root.b", "root.a.**"));
      case "grant root" -> new GrantPrivileges(new Holder("root", false), READ, a);
      case "grant bob" -> new GrantPrivileges(new Holder("bob", false), READ, a);
      case "grant no role" -> new GrantPrivileges(new Holder("bob", true), READ, a);
      case "grant no path" -> new GrantPrivileges(ROLE, READ, List.of("root..a"));
      case "revoke what is not there" -> new RevokePrivileges(ROLE, READ, a);
      case "revoke all of nothing" -> new RevokePrivileges(ROLE, Privilege.ALL, a);
      case "revoke root" -> new RevokePrivileges(new Holder("root", false), READ, a);
      case "create role" -> new RightsCommand.CreateRole("role");
      case "create nameless" -> new RightsCommand.CreateRole(" ");
      case "drop no role" -> new RightsCommand.DropRole("bob");
      case "give again" -> new GrantRole("role", "ann");
      case "give to root" -> new GrantRole("role", "root");
      case "give no role" -> new GrantRole("bob", "ann");
      default -> new RevokeRole("empty", "ann");
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "grant again | 810 | User ann already has READ_TIMESERIES on root.a.**",
        "grant root | 803 | Invalid operation, administrator already has all privileges",
        "grant bob | 804 | User bob does not exist",
        "grant no role | 808 | Role bob does not exist",
        "grant no path | 509 | root..a is not a legal path",
        "revoke what is not there | 811 | Role role does not have READ_TIMESERIES on root.a.**",
        "revoke all of nothing | 811 | Role role does not have any privilege on root.a.**",
        "revoke root | 803 | Invalid operation, administrator must have all privileges",
        "create role | 809 | Role role already exists",
        "create nameless | 303 | the name of a role must have 1 to 64 characters and"
            + " must not be blank",
        "drop no role | 808 | Role bob does not exist",
        "give again | 806 | User ann already has role role",
        "give to root | 803 | Invalid operation, cannot grant role to administrator",
        "give no role | 808 | Role bob does not exist",
        "take | 807 | User ann does not have role empty",
      })
  void wishesThatAreRefused(String what, int code, String text) {
    StatusException refusal =
        catchThrowableOfType(StatusException.class, () -> wish(what).decide(USERS, NOW_MS));
    assertThat(refusal).hasMessage(text);
    assertThat(refusal.code()).isEqualTo(code);
  }

  @Test
  void aRevocationRemovesTheGrantsOfBothMeanings() {
    List<String> both = List.of("root.a.pump*.*", "root.a.pump***.*");
    ClusterImage granted = after(USERS, new GrantPrivileges(ANN, READ, both));
    List<String> revoked = both.subList(1, 2);

    assertThat(own(after(granted, new RevokePrivileges(ANN, READ, revoked)), ANN))
        .isEqualTo(own(after(granted, new RightsCommand.RevokeOn(ANN, READ, revoked)), ANN))
        .isEqualTo(own(USERS, ANN));
  }
}
