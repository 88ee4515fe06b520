package io.sluice.confignode.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Sender;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RevokeSenderTest {
  private final Sender first = sender(1, "shared", "CN=first");
  private final Sender second = sender(2, "shared", "CN=second");
  private final ClusterImage backup =
      Images.after(
          Images.cluster(1),
          new UserCommand.CreateUser(Images.user("shared", 1), true),
          new UserCommand.CreateUser(Images.user("ann", 1), true),
          new SaveSenders(List.of(first, second), List.of()));

  private static Sender sender(int id, String user, String certificate) {
    return new Sender(
        new Sender.Profile(new UUID(0, id), "site" + id, "p", 1, 0, "", 30),
        new Sender.Peer("10.0.0.1", user, certificate, ""),
        Pipe.Status.RUNNING,
        Sender.State.ONLINE,
        "",
        new Sender.Activity(0, 0, 0, null),
        false);
  }

  @Test
  void aSharedUserGoesWithItsLastSender() {
    var one = new RevokeSender(List.of(first), List.of(second));
    assertThat(one.note(backup)).contains("still knows the password of user shared");
    ClusterImage image = Images.after(backup, one);
    assertThat(image.users().users()).containsKey("shared");
    assertThat(image.revocations().get(new UUID(0, 1)).certificate()).isEqualTo("CN=first");

    var other = new RevokeSender(List.of(second), List.of(first));
    assertThat(other.note(image)).isEqualTo("User shared was dropped.");
    assertThat(Images.after(image, other).users().users()).containsOnlyKeys("ann");
  }

  @Test
  void aRestoreKeepsThePasswordsOfSendersOnlyAndOnlyOnce() {
    ClusterImage newer =
        Images.after(
            backup,
            new UserCommand.SetPassword(Images.user("shared", 2)),
            new UserCommand.SetPassword(Images.user("ann", 2)));
    KeepAccess kept = KeepAccess.between(backup, newer);

    ClusterImage restored = Images.after(backup, kept);
    assertThat(restored.users().users().values())
        .containsExactlyInAnyOrder(Images.user("shared", 2), Images.user("ann", 1));
    assertThat(kept.decide(restored, 0)).isEmpty();
  }
}
