package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.Settings;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdvertisedAddressTest {
  @TempDir Path folder;

  private String registered(Map<String, String> environment) throws Exception {
    NodeOptions options = new NodeOptions(Settings.read(folder, folder, environment));
    assertThat(options.clients().host()).isEqualTo("127.0.0.1");
    assertThat(options.clients().port()).isEqualTo(6667);
    var client = options.membership(1).client();
    return client.getHost() + ":" + client.getPort();
  }

  @Test
  void aNodeRegistersItsAdvertisedAddressButListensOnItsOwn() throws Exception {
    assertThat(registered(Map.of())).isEqualTo("127.0.0.1:6667");
    assertThat(registered(Map.of("SLUICE_dn_advertised_rpc_address", "cloud.example.com")))
        .isEqualTo("cloud.example.com:6667");
    assertThat(registered(Map.of("SLUICE_dn_advertised_rpc_port", "16667")))
        .isEqualTo("127.0.0.1:16667");
  }
}
