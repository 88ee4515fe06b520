package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The subscriptions for which an upgrade from 0.6.0 is held back. */
class MqttLockoutsTest {
  @TempDir private Path conf;

  private List<String> lockouts(String settings) throws Exception {
    Files.writeString(
        conf.resolve("iotdb-common.properties"),
        "mqtt_broker_url=mqtt://localhost\n" + settings.replace(' ', '\n'));
    return MqttStartup.lockouts(Settings.read(conf, conf, Map.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "mqtt_broker_topics=#, would stop",
    "mqtt_confine_to_prefix=true, would stop",
    "mqtt_broker_topics=spBv1.0/#, would stop",
    "mqtt_broker_topics=plant/#, would be confined",
    "mqtt_path_prefix=root.site, would be confined"
  })
  void aSubscriptionThatWouldChangeNamesItsStep(String settings, String effect) throws Exception {
    assertThat(lockouts(settings))
        .singleElement()
        .asString()
        .contains(effect, "mqtt_broker_write_user")
        .hasSizeLessThan(250);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mqtt_broker_url=",
        "mqtt_broker_write_user=sensors",
        "mqtt_broker_topics=spBv1.0/works/#",
        "mqtt_broker_topics=plant/# mqtt_confine_to_prefix=true",
        "mqtt_path_prefix=root.site mqtt_confine_to_prefix=true"
      })
  void aSubscriptionThatStaysTheSameHoldsNothingBack(String settings) throws Exception {
    assertThat(lockouts(settings)).isEmpty();
  }
}
