package io.sluice.confignode.service;

import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.SettingsChange;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.value.Fields;
import io.sluice.confignode.controller.LeaderTasks;
import io.sluice.confignode.core.command.ManagementCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ManagementImage;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.SettingsVersion;
import io.sluice.confignode.core.metadata.StoredDirective;
import io.sluice.confignode.core.settings.ChangeNotes;
import io.sluice.confignode.core.settings.DirectiveIndex;
import io.sluice.confignode.core.settings.Edge;
import io.sluice.confignode.core.settings.EdgeSettings;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs ALTER SENDERS and its dry run at the leader. Thread-safe. */
final class SettingChanges {
  private final MetadataGroup metadata;

  SettingChanges(MetadataGroup metadata) {
    this.metadata = metadata;
  }

  /** Runs one statement at a time, so that the numbers of the versions ascend with their IDs. */
  synchronized DirectResp run(LeaderTasks leader, SettingsChange change)
      throws StatusException, NotLeadingException, InterruptedException {
    var scope = new SenderScope(change.getSenders(), change.getPipe());
    ClusterImage before = metadata.currentImage();
    ManagementCommand.Alter command =
        leader
            .senders()
            .alter(
                new SettingsVersion(
                    0,
                    0,
                    change.getUser(),
                    actionOf(change),
                    scope,
                    change.getAttributes(),
                    change.getTarget()),
                change.isSetValues() ? change.getValues() : List.of());
    ManagementImage after;
    if (change.isDryRun()) {
      after = before.replay(command.decide(before, 0)).management();
    } else {
      leader.decide(command);
      after = metadata.currentImage().management();
    }

    long id = command.statement().id();
    List<StoredDirective> added =
        after.settings().stream().filter(one -> one.directive().id() == id).toList();
    DirectResp answer =
        leader
            .senders()
            .count(
                scope,
                added.stream()
                    .map(StoredDirective::directive)
                    .filter(one -> one.needs().isPresent())
                    .toList())
            .setId(id)
            .setStatus(ManagementCalls.succeeded());
    if (after.past().versions().containsKey(id)) {
      String notes = new ChangeNotes(before.management(), after, id, command.edges()).text();
      answer
          .setVersion(after.past().versions().get(id).number())
          .setNote((notes + " " + noteOnPaths(change, command.edges())).strip());
    }
    return change.isDryRun() ? withPlan(answer, after, added, command.edges()) : answer;
  }

  private static SettingsVersion.Action actionOf(SettingsChange change) {
    if (change.isSetValues()) {
      return SettingsVersion.Action.SET;
    }
    return change.isSetTarget() ? SettingsVersion.Action.REVERT : SettingsVersion.Action.RESET;
  }

  /** A path of the receiver is valid at a sender, but matches nothing there. */
  private static String noteOnPaths(SettingsChange change, List<Edge> edges) {
    Set<String> prefixes =
        edges.stream().map(edge -> edge.profile().prefix()).collect(Collectors.toSet());
    for (String path : change.isSetPaths() ? change.getPaths() : List.<String>of()) {
      for (int end = path.indexOf('.', "root.".length());
          end > 0;
          end = path.indexOf('.', end + 1)) {
        if (prefixes.contains(path.substring(0, end))) {
          return "%s begins with the prefix of a sender, but settings use the sender's own paths, such as root%s."
              .formatted(path, path.substring(end));
        }
      }
    }
    return "";
  }

  private static DirectResp withPlan(
      DirectResp answer, ManagementImage after, List<StoredDirective> added, List<Edge> edges) {
    Map<StoredDirective, Integer> positions = new HashMap<>();
    added.forEach(one -> positions.put(one, positions.size()));
    var index = new DirectiveIndex(after);
    Map<String, List<Integer>> bySender = new HashMap<>();
    for (Edge edge : edges) {
      bySender.put(
          edge.profile().clusterId() + "/" + edge.profile().pipe(),
          new EdgeSettings(index, edge)
              .wanted().stream().map(positions::get).filter(Objects::nonNull).toList());
    }
    return answer
        .setPlanned(
            added.stream()
                .map(one -> Fields.encode(out -> ManagementBytes.write(out, one.directive())))
                .toList())
        .setPlannedFor(bySender);
  }
}
