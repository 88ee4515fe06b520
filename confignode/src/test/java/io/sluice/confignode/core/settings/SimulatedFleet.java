package io.sluice.confignode.core.settings;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.confignode.core.command.ManagementCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** A receiver's metadata, and senders that apply its settings by the rule of {@link Outcomes}. */
final class SimulatedFleet {
  static final String RULES = "mqtt_rules";
  static final String LINGER = "linger_ms";

  final Map<String, Site> sites = new TreeMap<>();
  ClusterImage image =
      ClusterImage.EMPTY.replay(
          List.of(new MetadataRecord.FeatureLevelSet(Feature.SETTING_VERSIONS.level())));

  /** The note of the latest statement. */
  String note;

  private long lastId = 1_000;

  /** One sender. */
  final class Site {
    final Sender.Profile profile;
    final long firstContactMs = ++lastId;
    final Map<String, String> values =
        new HashMap<>(Map.of("selection", "root.**", LINGER, "1400"));
    final Set<String> rejected = new HashSet<>();
    Outcomes outcomes = Outcomes.NONE;
    String kinds = "mqtt_rules,ttl";
    boolean online = true;

    Site(String name) {
      profile =
          new Sender.Profile(
              new UUID(0xAL << 60, firstContactMs), name, "p", 1, 1, "root." + name, 30);
    }

    Edge edge() {
      Map<String, String> reported = new HashMap<>(Map.of("managed_kinds", kinds));
      values.forEach(
          (name, value) -> reported.put(name, new Directive.Setting(0, "", name, value).summary()));
      return new Edge(
          profile,
          firstContactMs,
          Optional.of(new SenderStatus("root.**", reported, outcomes, 0, 0)));
    }

    EdgeSettings settings() {
      return new EdgeSettings(new DirectiveIndex(image.management()), edge());
    }

    String value(String attribute) {
      return values.getOrDefault(attribute, "");
    }

    /** A statement fails as a whole. */
    void heartbeat() {
      List<Directive.Setting> open =
          settings().directives().stream()
              .filter(outcomes::isOpen)
              .map(Directive.Setting.class::cast)
              .toList();
      for (Directive.Setting setting : open) {
        boolean fails =
            open.stream()
                .anyMatch(one -> one.id() == setting.id() && rejected.contains(one.value()));
        if (!fails) {
          values.put(setting.attribute(), setting.value());
        }
        outcomes =
            outcomes.with(
                Outcome.of(setting, fails ? Outcome.State.FAILED : Outcome.State.DONE, ""));
      }
    }
  }

  /** Adds a sender, in place of any other of that name. */
  Site join(String name) {
    var site = new Site(name);
    sites.put(name, site);
    site.heartbeat();
    return site;
  }

  void set(String senders, String... attributesAndValues) throws StatusException {
    List<String> attributes = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (int i = 0; i < attributesAndValues.length; i += 2) {
      attributes.add(attributesAndValues[i]);
      values.add(attributesAndValues[i + 1]);
    }
    alter(SettingsVersion.Action.SET, senders, attributes, values, 0);
  }

  void reset(String senders, String... attributes) throws StatusException {
    alter(SettingsVersion.Action.RESET, senders, List.of(attributes), List.of(), 0);
  }

  void revert(String senders, long version, String... attributes) throws StatusException {
    alter(SettingsVersion.Action.REVERT, senders, List.of(attributes), List.of(), version);
  }

  private void alter(
      SettingsVersion.Action action,
      String senders,
      List<String> attributes,
      List<String> values,
      long target)
      throws StatusException {
    var scope = new SenderScope(senders, "");
    List<Edge> edges =
        sites.values().stream()
            .filter(site -> scope.includes(site.profile))
            .map(Site::edge)
            .toList();
    var statement = new SettingsVersion(0, ++lastId, "ann", action, scope, attributes, target);
    ClusterImage before = image;
    image = image.replay(new ManagementCommand.Alter(statement, values, edges).decide(image, 0));
    note = new ChangeNotes(before.management(), image.management(), lastId, edges).text();
    settle();
  }

  void settle() {
    sites.values().stream().filter(site -> site.online).forEach(Site::heartbeat);
  }

  long version() {
    return image.management().past().latest();
  }

  List<String> values(String attribute) {
    return sites.values().stream().map(site -> site.value(attribute)).toList();
  }
}
