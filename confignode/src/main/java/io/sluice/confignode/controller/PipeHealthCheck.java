package io.sluice.confignode.controller;

import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.FeedDetailsResp;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeProblem;
import io.sluice.common.rpc.PipeReport;
import io.sluice.common.status.StatusCode;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.thrift.TException;

/**
 * How a pipe is. Its senders say what they see; that a region is out of everybody's sight, so that
 * what was acknowledged in it waits unsent, only the ConfigNode can say. RUNNING and NORMAL
 * together mean that neither has anything to say. Thread-safe.
 */
public final class PipeHealthCheck {
  /** For which a region may be without a leader that is heard: an election takes less. */
  static final long UNLED_MS_MAX = 5_000;

  /** Of a region whose database is dropped. */
  static final String DROPPED =
      "its database was dropped: the region is deleted after its data is sent";

  /** Regions named in one pipe's cause. */
  private static final int NAMED_MAX = 5;

  private final NodeHealth health;
  private final DataNodeCalls calls;
  private final Executor executor;
  private final WallClock wallClock;

  PipeHealthCheck(NodeHealth health, DataNodeCalls calls, Executor executor, WallClock wallClock) {
    this.health = health;
    this.calls = calls;
    this.executor = executor;
    this.wallClock = wallClock;
  }

  /** Now and then: notices what is only wrong when it lasts. */
  void tick(ClusterImage image) {
    health.lookAtPipes(
        image.pipes().pipes().values().stream()
            .filter(pipe -> pipe.status() == Pipe.Status.RUNNING)
            .map(Pipe::number)
            .collect(Collectors.toSet()),
        image.databases().logs().stream().map(Region::uuid).collect(Collectors.toSet()));
  }

  /**
   * Only a RUNNING pipe can be in trouble.
   *
   * @param logs of the image: a few to ask, where there are thousands of regions for each pipe
   */
  public PipeReport of(ClusterImage image, List<Region> logs, Pipe pipe) {
    PipeReport said =
        health
            .worst(pipe.number())
            .orElseGet(() -> new PipeReport(pipe.number(), PipeHealth.NORMAL, ""));
    if (pipe.status() != Pipe.Status.RUNNING) {
      return new PipeReport(pipe.number(), PipeHealth.NORMAL, "");
    }
    List<String> causes = new ArrayList<>();
    if (!said.getCause().isEmpty()) {
      causes.add(said.getCause());
    }
    int unsaid = 0;
    Set<Integer> troubled =
        logs.stream()
            .filter(log -> trouble(image, log, pipe) != null)
            .map(Region::id)
            .collect(Collectors.toSet());
    for (Region region : troubled.isEmpty() ? List.<Region>of() : shipped(image, pipe)) {
      if (!troubled.contains(region.logId())) {
        continue;
      }
      boolean room = causes.size() < NAMED_MAX;
      String trouble = room ? trouble(image, region, pipe) : null;
      if (trouble != null) {
        causes.add(trouble);
      } else if (!room) {
        unsaid++;
      }
    }
    if (unsaid > 0) {
      causes.add("and " + unsaid + " more regions");
    }
    boolean well = said.getHealth() == PipeHealth.NORMAL;
    return new PipeReport(
        pipe.number(),
        well && !causes.isEmpty() ? PipeHealth.WARN : said.getHealth(),
        String.join("; ", causes));
  }

  /** Selected live regions, and those of dropped databases that the pipe has still to ship. */
  private static List<Region> shipped(ClusterImage image, Pipe pipe) {
    List<Region> regions = new ArrayList<>(image.databases().liveRegions());
    regions.addAll(image.databases().regionsKeptFor(pipe.number()));
    regions.removeIf(region -> !pipe.scope().selection().overlapsDatabase(region.database()));
    return regions;
  }

  /** Null when somebody ships the region through the pipe, or will in a moment. */
  private String trouble(ClusterImage image, Region region, Pipe pipe) {
    Optional<NodeHealth.Led> led = health.led(image.databases().logOf(region));
    boolean heard = led.isPresent() && led.get().agoMs() < UNLED_MS_MAX;
    if (heard) {
      return health.lacksPipe(led.get().node(), pipe.number(), UNLED_MS_MAX)
          ? "DataNode " + led.get().node() + " has not taken the pipe over yet"
          : null;
    }
    // A clock that was set back since must not make it new for years.
    boolean fresh = Math.abs(wallClock.nowMs() - region.createdAtMs()) < UNLED_MS_MAX;
    return led.isEmpty() && fresh ? null : unled(image, region, led);
  }

  private String unled(ClusterImage image, Region region, Optional<NodeHealth.Led> led) {
    List<String> holders = new ArrayList<>();
    for (int id : region.replicas()) {
      DataNodeMember node = image.nodes().dataNodes().get(id);
      holders.add(
          "DataNode "
              + id
              + (node == null ? "" : " (" + node.internal() + ")")
              + health.stateOf(image.databases().logOf(region), id));
    }
    return "region "
        + region.id()
        + " of "
        + region.database()
        + " has no reachable leader"
        + led.map(last -> ", for " + last.agoMs() / 1_000 + " s").orElse("")
        + ": it is on "
        + String.join(", ", holders);
  }

  /** Rows of SHOW PIPE ... DETAILS, by region; asks the DataNodes, each for a bounded time. */
  public PipeDetailsResp details(ClusterImage image, Pipe pipe) {
    Map<DataNodeMember, CompletableFuture<Feeds>> asked = new LinkedHashMap<>();
    for (DataNodeMember node : image.nodes().dataNodes().values()) {
      asked.put(node, CompletableFuture.supplyAsync(() -> ask(node, pipe.number()), executor));
    }
    Map<UUID, List<PipeDetail>> byRegion = new LinkedHashMap<>();
    Map<Integer, String> silent = new LinkedHashMap<>();
    List<PipeProblem> problems = new ArrayList<>();
    Map<UUID, DataNodeMember> unwritten = new HashMap<>();
    Map<UUID, Region> regions = new LinkedHashMap<>();
    shipped(image, pipe).forEach(region -> regions.put(region.uuid(), region));
    asked.forEach(
        (node, answer) -> {
          Feeds feeds = answer.join();
          if (feeds.failure() != null) {
            silent.put(node.id(), feeds.failure());
          }
          feeds
              .general()
              .filter(report -> report.getHealth() != PipeHealth.NORMAL)
              .ifPresent(
                  report ->
                      problems.add(
                          new PipeProblem(
                              ImageConverter.location(node),
                              report.getHealth(),
                              report.getCause())));
          feeds.unwritten().forEach(id -> unwritten.put(UUID.fromString(id), node));
          for (FeedDetails feed : feeds.feeds()) {
            Region region = regions.get(UUID.fromString(feed.getRegion()));
            if (region != null) {
              byRegion
                  .computeIfAbsent(region.uuid(), id -> new ArrayList<>())
                  .add(detail(region, node, feed));
            }
          }
        });
    List<Region> kept = image.databases().regionsKeptFor(pipe.number());
    List<PipeDetail> rows = new ArrayList<>();
    for (Region region : regions.values()) {
      int first = rows.size();
      List<PipeDetail> shipped = byRegion.get(region.uuid());
      if (shipped != null) {
        rows.addAll(shipped);
      } else if (pipe.status() == Pipe.Status.RUNNING && unwritten.containsKey(region.uuid())) {
        rows.add(caughtUp(region, unwritten.get(region.uuid())));
      } else {
        rows.add(unshipped(image, region, pipe, silent, kept));
      }
      if (region.phase() == Region.Phase.PENDING_DROP) {
        rows.subList(first, rows.size()).forEach(row -> row.setDropped(true));
      }
    }
    return withProblems(rows, problems);
  }

  /** Shows each node's problem in that node's rows, or on its own if the node has none. */
  private static PipeDetailsResp withProblems(List<PipeDetail> rows, List<PipeProblem> problems) {
    List<PipeProblem> withoutRow = new ArrayList<>();
    for (PipeProblem problem : problems) {
      List<PipeDetail> ofNode =
          rows.stream()
              .filter(row -> row.getDataNode().getId() == problem.getDataNode().getId())
              .toList();
      if (ofNode.isEmpty()) {
        withoutRow.add(problem);
      }
      for (PipeDetail row : ofNode) {
        if (row.getHealth().getValue() < problem.getHealth().getValue()) {
          row.setHealth(problem.getHealth()).setMessage(problem.getCause());
        }
      }
    }
    return new PipeDetailsResp().setDetails(rows).setProblems(withoutRow);
  }

  private record Feeds(
      List<FeedDetails> feeds,
      List<String> unwritten,
      Optional<PipeReport> general,
      String failure) {
    static Feeds of(FeedDetailsResp answer) {
      return new Feeds(
          answer.getFeeds(),
          answer.isSetUnwrittenRegions() ? answer.getUnwrittenRegions() : List.of(),
          Optional.ofNullable(answer.getGeneral()),
          null);
    }

    static Feeds failed(String failure) {
      return new Feeds(List.of(), List.of(), Optional.empty(), failure);
    }
  }

  private Feeds ask(DataNodeMember node, long pipeNumber) {
    try {
      FeedDetailsResp answer = calls.probe(node, client -> client.pipeDetails(pipeNumber));
      return answer.getStatus().getCode() == StatusCode.SUCCESS
          ? Feeds.of(answer)
          : Feeds.failed(answer.getStatus().getMessage());
    } catch (TException e) {
      return Feeds.failed(CallFailure.of(node, e).cause());
    }
  }

  private static PipeDetail detail(Region region, DataNodeMember node, FeedDetails feed) {
    return new PipeDetail(
            region.id(),
            region.database(),
            ImageConverter.location(node),
            feed.getHealth(),
            joined(region, feed.getCause()))
        .setFeed(feed);
  }

  private static PipeDetail caughtUp(Region region, DataNodeMember leader) {
    return new PipeDetail(
            region.id(),
            region.database(),
            ImageConverter.location(leader),
            PipeHealth.NORMAL,
            joined(region, ""))
        .setUnwritten(true);
  }

  private static String joined(Region region, String cause) {
    if (region.phase() != Region.Phase.PENDING_DROP) {
      return cause;
    }
    return cause.isEmpty() ? DROPPED : DROPPED + "; " + cause;
  }

  private PipeDetail unshipped(
      ClusterImage image,
      Region region,
      Pipe pipe,
      Map<Integer, String> silent,
      List<Region> kept) {
    int holder =
        health
            .led(image.databases().logOf(region))
            .map(NodeHealth.Led::node)
            .orElse(region.replicas().get(0));
    boolean runs = pipe.status() == Pipe.Status.RUNNING;
    String trouble = runs ? trouble(image, region, pipe) : null;
    if (silent.containsKey(holder)) {
      String why = "DataNode " + holder + " does not answer: " + silent.get(holder);
      trouble = trouble == null ? why : why + "; " + trouble;
    }
    return new PipeDetail(
        region.id(),
        region.database(),
        ImageConverter.location(image.nodes().dataNodes().get(holder)),
        trouble == null ? PipeHealth.NORMAL : PipeHealth.WARN,
        joined(region, trouble == null ? (runs ? aboutToBegin(kept, region) : "") : trouble));
  }

  private static String aboutToBegin(List<Region> kept, Region region) {
    return kept.stream()
        .filter(
            pendingDrop ->
                pendingDrop.id() < region.id() && pendingDrop.overlaps(region.database()))
        .findFirst()
        .map(
            pendingDrop ->
                "waiting until region "
                    + pendingDrop.id()
                    + " of the dropped database "
                    + pendingDrop.database()
                    + " has been sent")
        .orElse("sending is about to start");
  }
}
