package io.sluice.datanode.join;

import io.sluice.common.config.HostPort;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.datanode.authority.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments of {@code sluice join}, as the request file has them.
 *
 * @param select empty if the option was not given
 * @param link the sink attributes that {@code --manage}, {@code --allow} and {@code --proxy} set
 * @param sensorPassword empty if no user is to be created
 * @param unattended whether it comes from SLUICE_JOIN
 */
record JoinRequest(
    HostPort cloud,
    Token token,
    String name,
    List<PathPattern> select,
    LinkAttributes link,
    String sensorPassword,
    boolean unattended) {
  static final String CLOUD = "cloud";
  static final String TOKEN = "token";
  static final String NAME = "name";
  static final String SELECT = "select";
  static final String MANAGE = "manage";
  static final String SENSOR_PASSWORD = "sensor_password";
  static final String UNATTENDED = "unattended";

  /** Reads the fields that {@link CommandWords} has checked. */
  static JoinRequest of(Map<String, String> fields) {
    Map<String, String> link = new HashMap<>(fields);
    link.keySet().removeIf(key -> !LinkAttributes.accepts(key));
    if (!fields.get(MANAGE).isEmpty()) {
      link.put(SinkAttribute.MANAGED_SELECTION.key(), fields.get(MANAGE));
    }
    String select = fields.getOrDefault(SELECT, "");
    return new JoinRequest(
        HostPort.parse(fields.get(CLOUD)),
        Token.parse(fields.get(TOKEN)).orElseThrow(),
        fields.get(NAME),
        select.isEmpty() ? List.of() : ManagedSelection.parsePatterns(select),
        new LinkAttributes(link),
        fields.get(SENSOR_PASSWORD),
        fields.containsKey(UNATTENDED));
  }

  /** Returns the link attributes that a sink has after the join. */
  LinkAttributes linkOf(Optional<PipeSinkInfo> sink) {
    return new LinkAttributes(sink.map(PipeSinkInfo::getLinkAttributes).orElse(null))
        .with(link.withMarkedPatterns());
  }

  /** Omits the secrets. */
  @Override
  public String toString() {
    return "join of " + cloud + " as " + name;
  }
}
