package io.sluice.confignode.senders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SenderState;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.problem.Survey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Finds the problems of all senders. */
record FleetSurvey(
    ClusterImage image,
    SenderTable table,
    SenderHistories histories,
    SenderDirectives directives,
    FleetDevices devices) {
  /** Adds the problems, and returns what the next leader needs to know about the flows. */
  List<ProblemMemo> run(Survey survey, long pauseMsMax) {
    List<ProblemMemo> flows = new ArrayList<>();
    Map<String, Subject> edges = new HashMap<>();
    Map<List<String>, Sender> replaced = replacedRows();
    for (TrackedSender tracked : table.tracked().values()) {
      Sender row = tracked.snapshot();
      if (row.retired()) {
        continue;
      } else if (image.revocations().containsKey(row.profile().clusterId())) {
        // Its replacement will need them.
        flows.addAll(tracked.watch().memos(pauseMsMax));
        continue;
      }
      Subject edge =
          edges.computeIfAbsent(
              row.profile().clusterId().toString(), id -> subject(id, row.profile().clusterName()));
      tracked
          .watch()
          .survey(
              survey,
              edge,
              row,
              histories.of(row.key()),
              tracked.isDescribed(),
              devices.expectationsOf(tracked),
              this::databaseOf);
      flows.addAll(tracked.watch().memos(pauseMsMax));
      String failures = directives.failures(row, survey.epochMs());
      if (!failures.isEmpty()) {
        survey.add(edge, new Finding(ProblemCode.CHANGE_FAILED, failures));
      }
      Optional.ofNullable(replaced.get(siteOf(row)))
          .ifPresent(predecessor -> addMissingSettings(survey, edge, row, predecessor));
    }
    addRefusedPeers(survey, edges);
    return flows;
  }

  /**
   * Returns, for each site, the row that was heard last among those that are retired or revoked.
   */
  private Map<List<String>, Sender> replacedRows() {
    return table.tracked().values().stream()
        .map(TrackedSender::snapshot)
        .filter(row -> row.retired() || image.revocations().containsKey(row.profile().clusterId()))
        .filter(row -> Retirement.isChosen(row.profile().clusterName()))
        .collect(
            Collectors.toMap(
                FleetSurvey::siteOf,
                row -> row,
                BinaryOperator.maxBy(
                    Comparator.comparingLong(row -> row.activity().lastContactMs()))));
  }

  private static List<String> siteOf(Sender row) {
    return List.of(row.profile().clusterName(), row.profile().prefix());
  }

  private void addMissingSettings(Survey survey, Subject edge, Sender row, Sender predecessor) {
    List<String> missing =
        predecessor.profile().clusterId().equals(row.profile().clusterId())
            ? List.of()
            : directives.missing(row, predecessor);
    if (!missing.isEmpty()) {
      survey.add(
          edge,
          new Finding(
              ProblemCode.SETTINGS_MISSING,
              "the edge does not get %s, which the replaced edge ran"
                  .formatted(String.join(" and ", missing))));
    }
  }

  private Optional<String> databaseOf(String path) {
    for (int end = path.length(); end > 0; end = path.lastIndexOf('.', end - 1)) {
      if (image.databases().databases().containsKey(path.substring(0, end))) {
        return Optional.of(path.substring(0, end));
      }
    }
    return Optional.empty();
  }

  /**
   * A name with half a surrogate pair would differ from its stored form, and be stored again and
   * again.
   */
  private static Subject subject(String id, String name) {
    return new Subject(
        Subject.Kind.EDGE,
        id,
        Retirement.isChosen(name) ? new String(name.getBytes(UTF_8), UTF_8) : id);
  }

  /**
   * A peer that has not authenticated cannot create a subject, so it cannot cause many messages.
   */
  private void addRefusedPeers(Survey survey, Map<String, Subject> edges) {
    for (SenderInfo peer : RevokedRows.mark(table.refusedPeers(), image.revocations().values())) {
      if (peer.getState() == SenderState.REFUSED) {
        survey.add(
            edges.getOrDefault(peer.getPipe().getClusterId(), Subject.cluster(image)),
            new Finding(
                ProblemCode.PEER_REFUSED,
                "a sender at %s is refused: %s"
                    .formatted(peer.getPeer().getAddress(), peer.getCause())));
      }
    }
  }
}
