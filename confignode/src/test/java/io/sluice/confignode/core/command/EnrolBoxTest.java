package io.sluice.confignode.core.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.confignode.core.metadata.Authority;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.JoinToken;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.User;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnrolBoxTest {
  private ClusterImage image = Images.cluster(1);

  private void apply(Command... commands) {
    image = Images.after(image, commands);
  }

  private static JoinToken token(int id, int uses, String names, boolean replaces) {
    return new JoinToken(
        "t" + id, Images.secret(32, id), "root", 0, Images.NOW_MS + 1, uses, 0, names, replaces);
  }

  private void createToken(int id, int uses, String names, boolean replaces) {
    apply(new JoinCommand.CreateToken(token(id, uses, names, replaces)));
  }

  private static EnrolBox join(int token, String name, int box) {
    return new EnrolBox(
        "t" + token,
        new Enrolment(name, new UUID(0, box), "key" + box, Images.secret(32, token)),
        Images.user(name, box).verifier(),
        false,
        Optional.empty());
  }

  private void assertRefused(Command command, String text) {
    assertThatThrownBy(() -> command.decide(image, Images.NOW_MS))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(text);
  }

  private static Sender sender(int box, String name, String prefix, String user) {
    return new Sender(
        new Sender.Profile(new UUID(0, box), name, "p", 1, 0, prefix, 30),
        new Sender.Peer("10.0.0.1", user, BoxName.subject(user), ""),
        Pipe.Status.RUNNING,
        Sender.State.ONLINE,
        "",
        new Sender.Activity(0, 0, 0, null),
        false);
  }

  @Test
  void aBoxGetsItsOwnPrefixAndTheLastUseGoesToOneBox() {
    createToken(1, 1, "*", false);
    apply(join(1, "site1", 1));
    assertThat(image.users().rightsOf("site1").own().byPath())
        .isEqualTo(
            Map.of(
                "root.site1.**", Set.of(Privilege.INSERT_TIMESERIES, Privilege.READ_TIMESERIES)));
    assertRefused(join(1, "site2", 2), "used up");
    assertRefused(join(1, "site1", 2), "used up");
  }

  @Test
  void onlyTheSameBoxRepeatsItsJoinEvenAfterTheTokenHasGone() {
    createToken(1, 1, "*", false);
    apply(join(1, "site1", 1), new JoinCommand.DropToken("t1"));
    User changed = Images.user("site1", 9);
    apply(
        new EnrolBox("t1", join(1, "site1", 1).box(), changed.verifier(), false, Optional.empty()));
    assertThat(image.users().users().get("site1")).isEqualTo(changed);
    assertRefused(join(2, "site1", 1), "wrong, or it was dropped");
    apply(new UserCommand.DropUser("site1"));
    assertThat(image.users().joins().enrolments()).isEmpty();
    assertRefused(join(1, "site1", 1), "wrong, or it was dropped");
  }

  @Test
  void aRepeatedJoinDoesNotUndoAChangedPassword() {
    createToken(1, 1, "*", false);
    apply(join(1, "site1", 1), new UserCommand.SetPassword(Images.user("site1", 9)));

    assertRefused(join(1, "site1", 1), "used up");
  }

  @Test
  void aWrongSecretAndAnExpiredTokenAreRefused() {
    createToken(1, 1, "site*", false);
    EnrolBox guess = join(2, "site1", 1);
    assertRefused(
        new EnrolBox("t1", guess.box(), guess.verifier(), false, Optional.of("denied")), "wrong");
    assertRefused(join(1, "lab", 1), "only for the name 'site*'");
    assertThatThrownBy(() -> join(1, "site1", 1).decide(image, Images.NOW_MS + 1))
        .hasMessageContaining("expired");
  }

  @Test
  void aNameThatIsInUseNeedsAReplacingToken() {
    createToken(1, 9, "*", false);
    apply(
        join(1, "site1", 1),
        Images.database("root.site2.line", 1),
        new SaveSenders(
            List.of(sender(8, "site3", "", ""), sender(9, "x", "root.site4.a", "")), List.of()));
    for (String name : List.of("site1", "site2", "site3", "site4")) {
      assertRefused(join(1, name, 2), "is taken");
    }
    assertRefused(join(1, "other", 1), "already joined as site1");
    apply(join(1, "site", 3));
    createToken(2, 1, "site1", true);
    apply(join(2, "site1", 2));
    assertThat(image.users().joins().enrolments().get("site1").key()).isEqualTo("key2");
    assertRefused(join(1, "site1", 1), "is taken");
  }

  @Test
  void noTokenTakesOverAUserThatIsNotABox() {
    createToken(1, 9, "*", true);
    apply(
        new UserCommand.CreateUser(Images.user("ann", 1), true),
        new UserCommand.CreateUser(Images.user("wide", 1), false),
        new UserCommand.CreateUser(Images.user("old", 1), true),
        new SaveSenders(
            List.of(sender(8, "wide", "", "wide"), sender(9, "old", "root.old", "old")),
            List.of()));
    assertRefused(join(1, "root", 1), "cannot have the name");
    assertRefused(join(1, "a.**", 1), "must begin with a letter");
    assertRefused(join(1, "ann", 1), "not an edge");
    assertRefused(join(1, "wide", 1), "not an edge");
    apply(join(1, "old", 1));
  }

  @Test
  void aRevokedBoxStaysOutAndItsReplacementLiftsTheRevocationOfTheName() {
    createToken(1, 9, "*", false);
    createToken(2, 9, "site1", true);
    apply(
        join(1, "site1", 1),
        new RevokeSender(List.of(sender(1, "site1", "root.site1", "site1")), List.of()));
    assertRefused(join(1, "site1", 1), "revoked");
    assertRefused(join(2, "site1", 1), "revoked");
    assertRefused(join(1, "site1", 2), "is taken");
    assertRefused(new JoinCommand.CreateToken(token(3, 1, "site1", false)), "is taken");
    apply(join(2, "site1", 2));
    assertThat(image.revocations().values())
        .singleElement()
        .satisfies(left -> assertThat(left.name() + left.certificate()).isEmpty());
  }

  @Test
  void aRestoreKeepsLaterJoinsAndDoesNotReviveTokensOrKeys() {
    createToken(1, 2, "*", false);
    createToken(2, 1, "site1", true);
    createToken(3, 1, "*", false);
    apply(join(1, "site1", 1));
    ClusterImage backup = image;
    apply(join(1, "site2", 2), join(2, "site1", 3), new JoinCommand.DropToken("t3"));
    assertThat(Images.after(backup, KeepAccess.between(backup, image)).users())
        .isEqualTo(image.users());
  }

  @Test
  void aSecondAuthorityOnlyAddsItsHosts() {
    apply(
        new JoinCommand.CreateAuthority(new Authority(Images.secret(4, 1), "first", List.of("a"))),
        new JoinCommand.CreateAuthority(
            new Authority(Images.secret(4, 2), "second", List.of("b"))));
    assertThat(image.users().joins().authority())
        .contains(new Authority(Images.secret(4, 1), "first", List.of("b", "a")));
  }

  @ParameterizedTest
  @CsvSource({
    "site1,site1,true",
    "site1,site17,false",
    "site*,site,true",
    "*1,site17,false",
    "a*a,a,false",
    "a*b*c,axbxc,true",
    "a*b*c,axc,false"
  })
  void namePatterns(String pattern, String name, boolean allowed) {
    assertThat(token(1, 1, pattern, false).allows(name)).isEqualTo(allowed);
  }

  @Test
  void revokingAReplacedBoxSparesAReplacementThatIsNotListed() {
    createToken(1, 2, "site1", true);
    apply(
        join(1, "site1", 1),
        join(1, "site1", 2),
        new RevokeSender(List.of(sender(1, "site1", "root.site1", "site1")), List.of()));
    assertThat(image.users().joins().enrolments().keySet()).containsExactly("site1");
    assertThat(image.revocations().get(new UUID(0, 1)).certificate()).isEmpty();
  }

  @Test
  void aBoxReturnsOnItsOwnOnlyToACloudThatHasNoTraceOfItsName() {
    createToken(1, 9, "*", true);
    EnrolBox joining = join(1, "site1", 1);
    var returning = new EnrolBox("t1", joining.box(), joining.verifier(), true, Optional.empty());
    apply(returning, join(1, "site1", 2));
    assertRefused(returning, "is taken");
    apply(
        joining,
        new SaveSenders(List.of(joining.box().asSender(0)), List.of()),
        new UserCommand.DropUser("site1"));
    assertRefused(returning, "is taken");
  }

  @Test
  void aTokenThatNoBoxCouldUseIsRefused() {
    createToken(1, 1, "site1", false);
    apply(join(1, "site1", 1));
    createToken(2, 1, "site1", false);

    apply(new UserCommand.CreateUser(Images.user("site2", 2), true));
    assertRefused(new JoinCommand.CreateToken(token(3, 1, "site2", false)), "replace=true");
    createToken(3, 1, "site2", true);
    createToken(4, 1, "site*", false);
  }
}
