package io.sluice.confignode.senders;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.Settings;
import io.sluice.common.credential.SecretBytes;
import io.sluice.confignode.core.metadata.Authority;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Revocation;
import io.sluice.confignode.core.metadata.Sender;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SenderLockoutsTest {
  private static final UUID EDGE = new UUID(0, 1);
  private static final MetadataRecord AUTHORITY = authority(List.of("cloud.example.com"));
  private static final MetadataRecord WITHOUT_USER =
      sender("127.0.0.1", "", Pipe.Status.RUNNING, Sender.State.SILENT, false);

  @TempDir Path home;

  private static MetadataRecord authority(List<String> hosts) {
    return new MetadataRecord.AuthoritySet(new Authority(SecretBytes.of(new byte[1]), "", hosts));
  }

  private static MetadataRecord sender(
      String address, String user, Pipe.Status status, Sender.State state, boolean retired) {
    return new MetadataRecord.SenderSet(
        new Sender(
            new Sender.Profile(EDGE, "site1", "upload", 1, 0, "", 30),
            new Sender.Peer(address, user, "", "0.6.0"),
            status,
            state,
            "",
            new Sender.Activity(0, 0, 0, null),
            retired));
  }

  private List<String> lockouts(Map<String, String> environment, MetadataRecord... records)
      throws Exception {
    return SenderLockouts.of(
        Settings.read(home, home, environment), ClusterImage.EMPTY.replay(List.of(records)));
  }

  @Test
  void namesASenderWithoutAUserEvenIfItIsOffline() throws Exception {
    assertThat(lockouts(Map.of(), AUTHORITY, WITHOUT_USER))
        .singleElement()
        .asString()
        .contains("pipe upload of site1", "ip_white_list")
        .hasSizeLessThan(250);
  }

  @Test
  void needsAnAuthorityForEdgesAndAnUnlistedAddress() throws Exception {
    assertThat(lockouts(Map.of(), WITHOUT_USER)).isEmpty();
    assertThat(lockouts(Map.of(), authority(List.of()), WITHOUT_USER)).isEmpty();
    assertThat(lockouts(Map.of("SLUICE_ip_white_list", "127.0.0.1"), AUTHORITY, WITHOUT_USER))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, site1, RUNNING, ONLINE, false",
    "10.0.0.1, '', RUNNING, ONLINE, false",
    "127.0.0.1, '', DROP, SILENT, false",
    "127.0.0.1, '', RUNNING, REFUSED, false",
    "127.0.0.1, '', RUNNING, SILENT, true"
  })
  void ignoresASenderForWhichNothingChanges(
      String address, String user, Pipe.Status status, Sender.State state, boolean retired)
      throws Exception {
    assertThat(lockouts(Map.of(), AUTHORITY, sender(address, user, status, state, retired)))
        .isEmpty();
  }

  @Test
  void ignoresARevokedSender() throws Exception {
    var revoked = new MetadataRecord.RevocationSet(new Revocation(EDGE, "site1", "", 0));

    assertThat(lockouts(Map.of(), AUTHORITY, WITHOUT_USER, revoked)).isEmpty();
  }
}
