package io.sluice.datanode.statement.management;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.rpc.DirectivesResp;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SettingsChange;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.value.Fields;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.query.FunctionNames;
import io.sluice.datanode.query.into.RunBorders;
import io.sluice.datanode.query.into.StoredQueries;
import io.sluice.datanode.query.mistake.QueryCheck;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.ManagementStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes ALTER SENDERS and its dry run for one user. */
record SettingStatements(
    ConfigNodeClient configNode, ClusterRegions regions, SettingParser parser, String user) {
  StatementResult set(ManagementStatement.Set set) throws StatusException {
    List<ParsedSetting> parsed = parse(set);
    List<Directive.Setting> settings = parsed.stream().map(ParsedSetting::setting).toList();
    for (Directive.Setting setting : settings) {
      regions.features().require(setting.feature());
    }

    DirectResp answer;
    if (hasVersions()) {
      answer = alter(change(set, parsed));
    } else {
      var wanted =
          new DirectivesInfo(
              set.senders(),
              set.pipe(),
              Fields.encode(out -> ManagementBytes.write(out, List.<Directive>copyOf(settings))));
      answer = configNode.call(node -> node.directSenders(wanted));
      RemoteFailure.check(answer.getStatus());
    }
    ManagementStatements.log(
        user,
        set.senders(),
        answer,
        settings.stream()
            .map(one -> one.text(regions.precision()))
            .collect(Collectors.joining(",")));
    return ManagementRows.altered(answer).withNote(noteOnFunctions(parsed));
  }

  StatementResult explain(ManagementStatement.Set set) throws StatusException {
    regions.features().require(Feature.MANAGED_KINDS);
    List<ParsedSetting> parsed = parse(set);
    String note = hasVersions() ? alter(change(set, parsed).setDryRun(true)).getNote() : "";
    return predict(set.senders(), set.pipe(), sender -> parsed)
        .withNote(note)
        .withNote(noteOnFunctions(parsed));
  }

  StatementResult reset(ManagementStatement.Reset reset) throws StatusException {
    List<String> names = names(reset.attributes());
    var answer = new DirectResp().setNote("");
    if (hasVersions()) {
      answer = alter(new SettingsChange(reset.senders(), reset.pipe(), user, names));
    } else {
      RemoteFailure.check(
          configNode.call(node -> node.resetSenderSettings(reset.senders(), reset.pipe(), names)));
    }
    ManagementStatements.log(user, reset.senders(), answer, "RESET " + String.join(",", names));
    return new StatementResult.Done(
            names.stream().anyMatch(name -> ManagedKind.ofSetting(name).isPresent())
                ? "The senders keep their present values. To remove one, set it to ''."
                : "")
        .withNote(answer.getNote());
  }

  StatementResult revert(ManagementStatement.Revert revert) throws StatusException {
    regions.features().require(Feature.SETTING_VERSIONS);
    List<String> names = names(revert.attributes());
    rejectDocumentsIf(!revert.pipe().isEmpty(), names.stream());
    DirectResp answer =
        alter(
            new SettingsChange(revert.senders(), revert.pipe(), user, names)
                .setTarget(revert.version())
                .setDryRun(revert.dryRun()));
    if (!revert.dryRun()) {
      ManagementStatements.log(
          user, revert.senders(), answer, "REVERT TO VERSION " + revert.version());
      return ManagementRows.altered(answer);
    }

    List<ParsedSetting> planned =
        parser.parse(
            answer.getPlanned().stream()
                .map(
                    bytes ->
                        (Directive.Setting)
                            Fields.decode(Fields.bytesOf(bytes), ManagementBytes::readDirective))
                .toList());
    return predict(
            revert.senders(),
            revert.pipe(),
            sender ->
                answer
                    .getPlannedFor()
                    .getOrDefault(sender.getClusterId() + "/" + sender.getName(), List.of())
                    .stream()
                    .map(planned::get)
                    .toList())
        .withNote(answer.getNote());
  }

  private boolean hasVersions() throws StatusException {
    return regions.features().supports(Feature.SETTING_VERSIONS);
  }

  private DirectResp alter(SettingsChange change) throws StatusException {
    DirectResp answer = configNode.call(node -> node.alterSenders(change));
    RemoteFailure.check(answer.getStatus());
    return answer;
  }

  private SettingsChange change(ManagementStatement.Set set, List<ParsedSetting> parsed) {
    return new SettingsChange(
            set.senders(),
            set.pipe(),
            user,
            parsed.stream().map(one -> one.setting().attribute()).toList())
        .setValues(parsed.stream().map(one -> one.setting().value()).toList())
        .setPaths(
            parsed.stream()
                .flatMap(one -> one.paths().stream())
                .map(PathPattern::toString)
                .toList());
  }

  private static List<String> names(List<String> attributes) throws StatusException {
    Set<String> names = new LinkedHashSet<>();
    for (String attribute : attributes) {
      names.add(ManagedSettings.name(attribute));
    }
    return List.copyOf(names);
  }

  private List<ParsedSetting> parse(ManagementStatement.Set set) throws StatusException {
    List<Attribute> stored = new ArrayList<>();
    ManagedSettings.validate(set.attributes())
        .forEach((name, value) -> stored.add(storedForm(name, value)));
    List<Directive.Setting> settings = new ArrayList<>();
    // A sender applies the limit of the length to the stored form.
    ManagedSettings.validate(stored)
        .forEach((name, value) -> settings.add(new Directive.Setting(0, user, name, value)));
    rejectDocumentsIf(
        !set.pipe().isEmpty() || settings.stream().anyMatch(Directive.Setting::isAddress),
        settings.stream().map(Directive.Setting::attribute));
    List<ParsedSetting> parsed = parser.parse(settings);
    for (ParsedSetting one : parsed) {
      Optional<String> mistake = mistakeIn(one);
      if (mistake.isPresent()) {
        throw new StatusException(
            StatusCode.PIPESINK_ERROR,
            "Attribute " + one.setting().attribute() + " is invalid: " + mistake.get());
      }
    }
    return parsed;
  }

  private static Attribute storedForm(String name, String value) {
    boolean ofQueries = name.equals(ManagedKind.CONTINUOUS_QUERIES.key());
    return new Attribute(name, ofQueries ? StoredQueries.store(value) : value);
  }

  /** Finds the mistakes that only a new value is rejected for, so that stored ones keep working. */
  private Optional<String> mistakeIn(ParsedSetting parsed) {
    if (parsed.setting().attribute().equals(ManagedKind.TTL.key())) {
      return SettingParser.ambiguity(parsed.setting());
    }
    return parsed.queries().stream()
        .flatMap(
            query ->
                RunBorders.falsePeriods(query, regions.precision())
                    .or(() -> QueryCheck.wildcardsOf(query.query().query()))
                    .map(cause -> "query " + query.name() + ": " + cause)
                    .stream())
        .findFirst();
  }

  private static void rejectDocumentsIf(boolean concernsPipe, Stream<String> attributes)
      throws StatusException {
    if (concernsPipe && attributes.anyMatch(name -> ManagedKind.ofSetting(name).isPresent())) {
      throw new StatusException(
          StatusCode.PIPESINK_ERROR,
          "MQTT rules, TTLs and continuous queries concern the whole sender. Set them without PIPE, host and port.");
    }
  }

  private static String noteOnFunctions(List<ParsedSetting> parsed) {
    return parsed.stream()
        .flatMap(one -> one.queries().stream())
        .flatMap(create -> FunctionNames.firstUnknown(create.query().query(), Set.of()).stream())
        .findFirst()
        .map(
            name ->
                "The function "
                    + name
                    + " is not built in. A sender that lacks it rejects the statement.")
        .orElse("");
  }

  private StatementResult predict(
      String senders, String pipe, Function<SenderPipe, List<ParsedSetting>> settings)
      throws StatusException {
    DirectivesResp answer = configNode.read(node -> node.getSettingsOfSenders(senders));
    RemoteFailure.check(answer.getStatus());
    Map<List<String>, String> texts = new HashMap<>();
    Map<String, ReceivedSetting> ttls = new HashMap<>();
    for (DirectivesInfo stored : answer.getDirectives()) {
      Directive.Setting setting = SettingRows.settingOf(stored);
      texts.put(List.of(setting.attribute(), setting.summary()), setting.value());
      if (setting.attribute().equals(ManagedKind.TTL.key())) {
        ttls.put(setting.summary(), parser.parse(List.of(setting)).get(0).receivedThrough(""));
      }
    }
    return new DryRun(settings, texts, ttls)
        .of(
            ManagementStatements.events(
                configNode.read(node -> node.getSenderStatuses(senders, pipe))));
  }
}
