package io.sluice.confignode.controller;

import io.sluice.common.config.HostPort;
import io.sluice.common.pipe.FindingConverter;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.PipeReport;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.problem.Survey;
import io.sluice.confignode.raft.MetadataGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the problems of this cluster, its nodes and its pipes. One thread calls {@link #run}. */
final class ClusterSurvey {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterSurvey.class);

  private final MetadataGroup group;
  private final int self;
  private final NodeHealth health;
  private final StuckMoves moves;

  /** The findings of the backups and of the continuous queries. */
  private final Supplier<Stream<Finding>> duties;

  private volatile List<Finding> forReceivers = List.of();

  ClusterSurvey(
      MetadataGroup group,
      int self,
      NodeHealth health,
      StuckMoves moves,
      Supplier<Stream<Finding>> duties) {
    this.group = group;
    this.self = self;
    this.health = health;
    this.moves = moves;
    this.duties = duties;
  }

  /** Returns the problems that no DataNode knows of, so that the pipes can report them. */
  List<Finding> forReceivers() {
    return forReceivers;
  }

  void run(Survey survey) {
    ClusterImage image = group.image();
    Subject cluster = Subject.cluster(image);
    List<Finding> observed = new ArrayList<>();
    BiConsumer<Subject, Finding> observe =
        (subject, finding) -> {
          observed.add(finding);
          survey.add(subject, finding);
        };
    surveyConfigNodes(image, observe);
    Set<Integer> up = health.up(image.nodes().dataNodes().keySet());
    for (DataNodeMember member : image.nodes().dataNodes().values()) {
      var node = new Subject(Subject.Kind.NODE, "DataNode " + member.id());
      health
          .report(member.id())
          .ifPresentOrElse(
              report -> addReport(survey, image, node, report),
              () -> survey.unknown(node, ProblemCode.Origin.NODE));
      if (!up.contains(member.id())) {
        observe.accept(node, down(node, member.internal()));
      }
    }
    boolean informed =
        !up.isEmpty() && up.stream().allMatch(node -> health.report(node).isPresent());
    if (informed) {
      unavailableRegions(image, survey.epochMs())
          .ifPresent(finding -> observe.accept(cluster, finding));
    } else {
      survey.unknown(cluster, ProblemCode.Origin.CLUSTER);
    }
    duties.get().forEach(finding -> observe.accept(cluster, finding));
    moves.finding().ifPresent(finding -> observe.accept(cluster, finding));
    for (Pipe pipe : image.pipes().shownPipes()) {
      if (pipe.status() == Pipe.Status.STOP) {
        survey.add(subject(pipe), new Finding(ProblemCode.PIPE_STOPPED, "the pipe is stopped"));
      } else if (!informed) {
        survey.unknown(subject(pipe), ProblemCode.Origin.values());
      }
    }
    forReceivers = Finding.distinct(observed.stream());
  }

  private void surveyConfigNodes(ClusterImage image, BiConsumer<Subject, Finding> observe) {
    try {
      Map<Integer, Long> silenceMs = group.members().followerSilenceMs();
      for (ConfigNodeMember member : image.nodes().configNodes().values()) {
        if (member.id() != self
            && !health.recent(silenceMs.getOrDefault(member.id(), Long.MAX_VALUE))) {
          var node = new Subject(Subject.Kind.NODE, "ConfigNode " + member.id());
          observe.accept(node, down(node, member.internal()));
        }
      }
    } catch (IOException e) {
      LOG.debug("The ConfigNodes are left to the next leader", e);
    }
  }

  private static void addReport(
      Survey survey, ClusterImage image, Subject node, NodeHealth.Report report) {
    for (Finding finding : report.findings()) {
      survey.add(
          finding.code().origin() == ProblemCode.Origin.CLUSTER ? Subject.cluster(image) : node,
          finding);
    }
    for (Pipe pipe : image.pipes().shownPipes()) {
      PipeReport ofPipe = report.pipes().get(pipe.number());
      if (ofPipe != null && pipe.status() == Pipe.Status.RUNNING) {
        FindingConverter.fromWire(ofPipe.getFindings())
            .forEach(finding -> survey.add(subject(pipe), finding));
      }
    }
  }

  private Optional<Finding> unavailableRegions(ClusterImage image, long nowMs) {
    Set<Integer> led = health.leaders(image.databases().logs()).keySet();
    List<Region> unled =
        image.databases().liveRegions().stream()
            .filter(
                region ->
                    !led.contains(region.logId())
                        && Math.abs(nowMs - region.createdAtMs()) > PipeHealthCheck.UNLED_MS_MAX)
            .toList();
    return unled.stream()
        .findFirst()
        .map(
            first ->
                new Finding(
                    ProblemCode.REGION_UNAVAILABLE,
                    "region %d %s no leader"
                        .formatted(
                            first.id(),
                            unled.size() == 1
                                ? "has"
                                : "and %d more have".formatted(unled.size() - 1))));
  }

  private static Subject subject(Pipe pipe) {
    return new Subject(Subject.Kind.PIPE, pipe.name());
  }

  private static Finding down(Subject node, HostPort address) {
    return new Finding(
        ProblemCode.NODE_DOWN, "%s at %s does not answer".formatted(node.name(), address));
  }
}
