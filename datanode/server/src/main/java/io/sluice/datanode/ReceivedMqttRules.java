package io.sluice.datanode;

import io.sluice.common.config.MqttParameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.catalog.CatalogIndex;
import io.sluice.datanode.mqtt.payload.RuleConfinement;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.statement.management.MqttRuleCheck;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the MQTT rules of a receiver, and puts them before those of this node. Thread-safe. */
final class ReceivedMqttRules implements MqttRuleCheck {
  private static final Logger LOG = LoggerFactory.getLogger(ReceivedMqttRules.class);

  private final Settings settings;
  private final CatalogCache catalog;
  private volatile Combined latest;

  private record Combined(Rules own, CatalogIndex.Received received, Rules rules) {}

  ReceivedMqttRules(Settings settings, CatalogCache catalog) {
    this.settings = settings;
    this.catalog = catalog;
  }

  @Override
  public List<PathPattern> affectedSeries(String rules) throws StatusException {
    try {
      return confinement()
          .affectedSeries(
              Rules.parse(rules), MqttStartup.RULES.read(MqttStartup.RULES.acceptedCopy(settings)));
    } catch (SettingsException | IOException e) {
      throw new StatusException(StatusCode.ILLEGAL_PARAMETER, e.getMessage(), e);
    }
  }

  /** Returns the rules that are in force. */
  @SuppressWarnings("ReferenceEquality") // This runs for each message, and both are immutable.
  Rules before(Rules own) {
    CatalogIndex.Received received = catalog.index().received(ManagedKind.MQTT_RULES).orElse(null);
    Combined known = latest;
    if (known == null || known.own != own || known.received != received) {
      known = new Combined(own, received, received == null ? own : combine(own, received));
      latest = known;
    }
    return known.rules;
  }

  private Rules combine(Rules own, CatalogIndex.Received received) {
    try {
      return new Rules(
          own.list(),
          confinement()
              .confine(Rules.parse(received.accepted().setting().value()), received.selection()));
    } catch (SettingsException | StatusException e) {
      // Another DataNode has checked them, and its Java runtime may know more time zones.
      LOG.error("This node cannot use the receiver's MQTT rules: {}", e.getMessage());
      return own;
    }
  }

  private RuleConfinement confinement() throws StatusException {
    return new RuleConfinement(
        settings.get(MqttParameters.PATH_PREFIX), settings.get(MqttParameters.CONFINED));
  }
}
