package io.sluice.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdoptedSettingsTest {
  @Test
  void anAdoptedValueReplacesOnlyTheDefaultInTheFiles(@TempDir Path home) throws Exception {
    Parameter<String> address = Parameters.DN_RPC_ADDRESS;
    Path file = home.resolve("iotdb-datanode.properties");
    Files.writeString(file, "dn_rpc_address=127.0.0.1");
    AdoptedSettings.adopt(Settings.read(home, home, Map.of()), address, "0.0.0.0");
    assertThat(Settings.read(home, home, Map.of()).get(address)).isEqualTo("0.0.0.0");
    assertThat(Settings.read(home, home, Map.of("SLUICE_dn_rpc_address", "127.0.0.1")).get(address))
        .isEqualTo("127.0.0.1");
    Files.writeString(file, "dn_rpc_address=10.0.0.5");
    assertThat(Settings.read(home, home, Map.of()).get(address)).isEqualTo("10.0.0.5");
  }
}
