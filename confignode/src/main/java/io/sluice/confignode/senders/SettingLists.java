package io.sluice.confignode.senders;

import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.rpc.RunningSettingInfo;
import io.sluice.common.rpc.SettingVersionInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.metadata.FormerSetting;
import io.sluice.confignode.core.metadata.ManagementImage;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsHistory;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.StoredDirective;
import io.sluice.confignode.core.settings.DirectiveIndex;
import io.sluice.confignode.core.settings.Edge;
import io.sluice.confignode.core.settings.EdgeSettings;
import io.sluice.confignode.core.settings.KnownEdges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lists the stored, the former and the running settings of the senders in a scope, at one moment.
 */
public final class SettingLists {
  private static final int ROWS_MAX = 20_000;
  private static final int CHARS_MAX = 10_000_000;

  private final ManagementImage image;
  private final SettingsHistory past;
  private final SenderScope scope;
  private final List<Map.Entry<Sender, Edge>> senders;

  SettingLists(ManagementImage image, SenderScope scope, List<Map.Entry<Sender, Edge>> senders) {
    this.image = image;
    this.past = image.past();
    this.scope = scope;
    this.senders = senders;
  }

  /** Lists all stored settings, and the exceptions that they have replaced. */
  public List<DirectivesInfo> allStored() {
    return infos(Stream.concat(image.settings().stream(), image.replacedExceptions().stream()));
  }

  /**
   * Lists the newest stored setting of each sender and attribute, or the withdrawn one that it
   * keeps instead.
   */
  public List<DirectivesInfo> ofSenders() {
    var index = new DirectiveIndex(image);
    Set<StoredDirective> found = new HashSet<>();
    for (Map.Entry<Sender, Edge> sender : senders) {
      var settings = new EdgeSettings(index, sender.getValue());
      for (StoredDirective wanted : settings.wanted()) {
        boolean keeps = settings.state(wanted.attribute()) == EdgeSettings.State.KEPT;
        found.add(keeps ? settings.running(wanted.attribute()).orElseThrow() : wanted);
      }
    }
    return infos(found.stream());
  }

  private List<DirectivesInfo> infos(Stream<StoredDirective> settings) {
    return settings.sorted(StoredDirective.OLDEST_FIRST).map(this::info).toList();
  }

  private DirectivesInfo info(StoredDirective stored) {
    var info =
        new DirectivesInfo(
                stored.scope().senders(),
                stored.scope().pipe(),
                Fields.encode(out -> ManagementBytes.write(out, List.of(stored.directive()))))
            .setVersion(past.numberOf(stored.directive()));
    if (stored.scope().excludesLaterSenders()) {
      info.setKnownAtMs(stored.scope().knownAtMs());
    }
    FormerSetting former = past.former().get(stored.key());
    return former == null ? info : info.setEndedBy(former.endedBy());
  }

  /** Lists what each version has done, newest first. */
  public List<SettingVersionInfo> versions(long rowsMax) throws StatusException {
    List<SettingVersionInfo> rows = new ArrayList<>();
    image.settings().forEach(one -> rows.add(row(one)));
    for (SettingsVersion version : past.versions().values()) {
      if (version.action() != SettingsVersion.Action.SET) {
        rows.add(row(version));
      }
    }
    past.former().values().stream()
        .sorted(Comparator.comparing(FormerSetting::stored, StoredDirective.OLDEST_FIRST))
        .forEach(
            one ->
                rows.add(
                    one.wasFound() ? foundRow(one) : row(one.stored()).setEndedBy(one.endedBy())));

    var edges = new KnownEdges(senders.stream().map(Map.Entry::getValue).toList());
    return bounded(
        rows.stream()
            .filter(
                row ->
                    !edges
                        .common(new SenderScope(row.getSenders(), row.getPipe()), scope)
                        .isEmpty())
            .sorted(
                Comparator.comparingLong(SettingVersionInfo::getVersion)
                    .reversed()
                    .thenComparing(row -> !row.isSetUser())
                    .thenComparing(SettingVersionInfo::isSetValue))
            .limit(rowsMax),
        SettingVersionInfo::getValue);
  }

  private SettingVersionInfo row(StoredDirective stored) {
    return row(past.numberOf(stored.directive()), "SET", stored)
        .setUser(stored.directive().user())
        .setTimeMs(stored.directive().id());
  }

  private static SettingVersionInfo foundRow(FormerSetting found) {
    return row(found.endedBy(), "FOUND", found.stored()).setEndedBy(found.endedBy());
  }

  private static SettingVersionInfo row(long version, String change, StoredDirective stored) {
    return new SettingVersionInfo(
            version, change, stored.scope().senders(), stored.scope().pipe(), stored.attribute())
        .setValue(stored.setting().value());
  }

  private static SettingVersionInfo row(SettingsVersion version) {
    boolean reverts = version.action() == SettingsVersion.Action.REVERT;
    return new SettingVersionInfo(
            version.number(),
            reverts ? "REVERT TO " + version.target() : version.action().name(),
            version.scope().senders(),
            version.scope().pipe(),
            String.join(", ", version.attributes()))
        .setUser(version.user())
        .setTimeMs(version.id());
  }

  /** Lists the attributes that each sender reports or is to get. */
  public List<RunningSettingInfo> running() throws StatusException {
    var index = new DirectiveIndex(image);
    return bounded(
        senders.stream()
            .sorted(
                Comparator.comparing(
                    one -> one.getKey().profile().clusterName() + " " + one.getKey().key()))
            .flatMap(
                one ->
                    running(one.getKey(), one.getValue(), new EdgeSettings(index, one.getValue()))),
        RunningSettingInfo::getValue);
  }

  private Stream<RunningSettingInfo> running(Sender sender, Edge edge, EdgeSettings settings) {
    return Stream.concat(
            edge.status().stream().flatMap(status -> status.settings().keySet().stream()),
            settings.wanted().stream().map(StoredDirective::attribute))
        .filter(attribute -> !attribute.equals(SinkAttribute.MANAGED_KINDS.key()))
        .distinct()
        .map(attribute -> running(sender, settings, attribute));
  }

  private RunningSettingInfo running(Sender sender, EdgeSettings settings, String attribute) {
    var row =
        new RunningSettingInfo(
            SenderConverter.pipe(sender), attribute, settings.state(attribute).name());
    settings.value(attribute).ifPresent(row::setValue);
    settings
        .running(attribute)
        .map(StoredDirective::directive)
        .ifPresent(
            one -> row.setVersion(past.numberOf(one)).setUser(one.user()).setTimeMs(one.id()));
    settings
        .wanted(attribute)
        .ifPresent(one -> row.setStoredVersion(past.numberOf(one.directive())));
    return row;
  }

  private static <T> List<T> bounded(Stream<T> rows, Function<T, String> value)
      throws StatusException {
    List<T> found = rows.limit(ROWS_MAX + 1).toList();
    if (found.size() > ROWS_MAX
        || found.stream().map(value).filter(Objects::nonNull).mapToLong(String::length).sum()
            > CHARS_MAX) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "The result has more than %d rows or %d characters. Name fewer senders."
              .formatted(ROWS_MAX, CHARS_MAX));
    }
    return found;
  }
}
