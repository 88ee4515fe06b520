package io.sluice.common.config;

import static io.sluice.common.config.UserRequirement.CONFIGURED;
import static io.sluice.common.config.UserRequirement.UNLISTED_ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserRequirementTest {
  private static final String SHIPPED = "127.0.0.1/32";

  @TempDir Path home;

  private Settings file(String text) throws Exception {
    Files.writeString(home.resolve("iotdb-common.properties"), text);
    return Settings.read(home, home, Map.of());
  }

  @Test
  void theShippedListAdmitsAnAddressOnlyWithoutAnAuthority() throws Exception {
    Settings shipped = file("ip_white_list=" + SHIPPED);

    assertThat(UserRequirement.of(shipped, false)).isEmpty();
    assertThat(UserRequirement.of(shipped, true)).contains(UNLISTED_ADDRESS);
    assertThat(UserRequirement.of(file(""), true)).contains(UNLISTED_ADDRESS);
  }

  @Test
  void anotherTextOrTheEnvironmentListsAnAddress() throws Exception {
    Settings fromEnvironment = Settings.read(home, home, Map.of("SLUICE_ip_white_list", SHIPPED));

    assertThat(UserRequirement.of(fromEnvironment, true)).isEmpty();
    assertThat(UserRequirement.of(file("ip_white_list=127.0.0.1"), true)).isEmpty();
  }

  @Test
  void aStoredValueListsAnAddressUntilItIsRemoved() throws Exception {
    Settings files = file("");
    Settings running =
        files.reloadedFrom(files.overriddenBy(Map.of(Parameters.IP_WHITE_LIST, SHIPPED)));

    assertThat(UserRequirement.of(running, true)).isEmpty();
    assertThat(UserRequirement.of(running.reloadedFrom(files), true)).contains(UNLISTED_ADDRESS);
  }

  @Test
  void aRequiredCertificateReplacesTheUserUnlessOneIsRequiredToo() throws Exception {
    String certificates = "sync_certificate_white_list=site*\n";

    assertThat(UserRequirement.of(file(certificates), true)).isEmpty();
    assertThat(UserRequirement.of(file(certificates + "sync_require_credentials=true"), false))
        .contains(CONFIGURED);
  }
}
