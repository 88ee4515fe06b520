package io.sluice.datanode;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.sluice.common.metrics.MetricsEndpoint;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TrustedTime;
import io.sluice.common.time.WallClock;
import io.sluice.common.tls.CertificateWatch;
import io.sluice.datanode.pipe.PipeService;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.rpc.ClientServer;
import io.sluice.storage.region.RegionFigures;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.read.ReadCacheStats;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.sync.sender.budget.BudgetState;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.report.PipeConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A DataNode's metrics for Prometheus. The rows of regions and pipes are updated at each scrape,
 * since these come and go; if there are many, some share a row. Names and units are listed in
 * {@code docs/reference/metrics.md}.
 */
final class NodeMeters {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMeters.class);

  private static final Tags OTHER_PIPES = Tags.of("pipe", FirstHundred.OTHER);
  private static final Tags OTHER_REGIONS =
      Tags.of("database", FirstHundred.OTHER, "region", FirstHundred.OTHER);
  private static final Tags OTHER_FEEDS = OTHER_PIPES.and(OTHER_REGIONS);

  private final RegionHost host;
  private final PipeService pipes;
  private final MonotonicClock clock;
  private final MeterRegistry registry;
  private final List<RegionGauge> regionGauges = new ArrayList<>();
  private final List<FeedGauge> feedGauges = new ArrayList<>();
  private final FirstHundred<LocalRegion> namedRegions = new FirstHundred<>();
  private final FirstHundred<Feed> namedFeeds = new FirstHundred<>();
  private final FirstHundred<String> namedPipes = new FirstHundred<>();
  private final MultiGauge failures;
  private final MultiGauge backlogs;
  private final MultiGauge healths;
  private final MultiGauge budgetUses;
  private final MultiGauge budgetLimits;
  private final MultiGauge droppedUnsent;

  /**
   * @param together of the regions that have no series of their own
   */
  private record RegionGauge(
      MultiGauge gauge, ToDoubleFunction<RegionFigures> value, DoubleBinaryOperator together) {}

  /**
   * @param together of the feeds that have no series of their own
   */
  private record FeedGauge(
      MultiGauge gauge, ToDoubleFunction<FeedReport> value, DoubleBinaryOperator together) {}

  private record Numbered(LocalRegion region, RegionFigures figures) {}

  private record Feed(String pipe, UUID region) {
    static Feed of(FeedReport report) {
      return new Feed(report.pipeName(), report.region());
    }
  }

  private record Failure(FeedReport of, Map.Entry<Trouble.Cause, Long> cause) {}

  NodeMeters(RegionHost host, PipeService pipes, MeterRegistry registry, MonotonicClock clock) {
    this.host = host;
    this.pipes = pipes;
    this.registry = registry;
    this.clock = clock;
    region("sluice.region.memtable.bytes", RegionFigures::memtableBytes, Double::sum);
    // Several regions may share a log.
    region("sluice.region.log.bytes", RegionFigures::logBytes, Math::max);
    region("sluice.region.files", RegionFigures::files, Double::sum);
    region("sluice.region.file.bytes", RegionFigures::fileBytes, Double::sum);
    region("sluice.region.ingested.points", RegionFigures::ingestedPoints, Double::sum);
    feed("sluice.pipe.position", FeedReport::position, null);
    feed("sluice.pipe.unsent.bytes", report -> report.backlog().bytes(), Double::sum);
    feed("sluice.pipe.sent.bytes", FeedReport::sentBytes, Double::sum);
    feed("sluice.pipe.caught.up", report -> report.caughtUp() ? 1 : 0, Math::min);
    feed("sluice.pipe.seconds.since.acknowledgement", this::secondsSinceAcknowledgement, Math::max);
    feed("sluice.pipe.backlog.seconds", this::backlogSeconds, Math::max);
    feed("sluice.pipe.bytes.per.second", FeedReport::bytesPerSecond, Double::sum);
    this.healths = MultiGauge.builder("sluice.pipe.health").register(registry);
    this.budgetUses = MultiGauge.builder("sluice.pipe.budget.used.bytes").register(registry);
    this.budgetLimits = MultiGauge.builder("sluice.pipe.budget.limit.bytes").register(registry);
    this.failures = MultiGauge.builder("sluice.pipe.failures").register(registry);
    this.droppedUnsent =
        MultiGauge.builder("sluice.region.dropped.unsent.bytes").register(registry);
    this.backlogs = MultiGauge.builder("sluice.pipe.backlog.bytes").register(registry);
  }

  NodeMeters refreshedFor(MetricsEndpoint metrics) {
    metrics.beforeScrape(this::refreshSafely);
    return this;
  }

  NodeMeters withScrub() {
    counter("sluice.scrub.files", Tags.empty(), host, each -> each.scrubFigures().files());
    counter("sluice.scrub.bytes", Tags.empty(), host, each -> each.scrubFigures().bytes());
    counter(
        "sluice.scrub.repaired.files", Tags.empty(), host, each -> each.scrubFigures().repaired());
    Gauge.builder("sluice.scrub.damaged.files", host, each -> each.scrubFigures().corrupt())
        .register(registry);
    Gauge.builder(
            "sluice.scrub.overdue.seconds", host, each -> each.scrubFigures().overdueMs() / 1e3)
        .register(registry);
    return this;
  }

  NodeMeters withSchema() {
    Gauge.builder("sluice.schema.memory.bytes", host, each -> each.schemaMemory().usedBytes())
        .description("Estimated heap for the names, tags and deletions of series")
        .register(registry);
    Gauge.builder(
            "sluice.schema.memory.limit.bytes", host, each -> each.schemaMemory().limitBytes())
        .description("Schema memory at which new series are rejected")
        .register(registry);
    return this;
  }

  NodeMeters withReplicas() {
    Gauge.builder(
            "sluice.replicas.impaired",
            host,
            each -> each.logs().stream().filter(log -> log.impairment() != null).count())
        .description("Raft logs on this node that are closed or could not serve all requests")
        .register(registry);
    return this;
  }

  NodeMeters withProblems(NodeProblems problems) {
    for (ProblemCode kind :
        List.of(
            ProblemCode.MQTT_BROKER,
            ProblemCode.MQTT_RULES,
            ProblemCode.MQTT_WEAR,
            ProblemCode.COLLECTOR_DOWN,
            ProblemCode.COLLECTOR_GAP,
            ProblemCode.COLLECTOR_LAG,
            ProblemCode.COLLECTOR_VARIABLES,
            ProblemCode.COLLECTOR_CLOCK,
            ProblemCode.COLLECTOR_FILE,
            ProblemCode.CONTINUOUS_QUERY)) {
      Gauge.builder("sluice.node.problem", () -> problems.has(kind) ? 1 : 0)
          .description("1 while a component of this node has a standing problem")
          .tag("kind", kind.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
    return this;
  }

  NodeMeters withUnknownRegions(UnknownRegions regions) {
    Gauge.builder("sluice.unknown.regions", regions::count).register(registry);
    return this;
  }

  NodeMeters withCaches(SealedFileReader files) {
    cache("index", files, ReadCacheStats::index);
    cache("layouts", files, ReadCacheStats::layouts);
    cache("pages", files, ReadCacheStats::pages);
    Gauge.builder("sluice.cache.open.files", files, each -> each.stats().openFiles())
        .register(registry);
    return this;
  }

  NodeMeters withPorts(ClientServer clients) {
    Gauge.builder("sluice.client.connections", clients, ClientServer::connections)
        .register(registry);
    Gauge.builder("sluice.receiver.connections", pipes, each -> each.receiver().connections())
        .register(registry);
    counter("sluice.receiver.points", Tags.empty(), pipes, each -> each.receiver().appliedPoints());
    Gauge.builder("sluice.receiver.staging.bytes", pipes, each -> each.receiver().stagingBytes())
        .register(registry);
    return this;
  }

  NodeMeters withClock(TrustedTime time) {
    Gauge.builder("sluice.clock.trusted", time, each -> each.standing().steady() ? 1 : 0)
        .register(registry);
    return this;
  }

  NodeMeters withCertificate(CertificateWatch certificate) {
    Gauge.builder("sluice.certificate.seconds.left", certificate, CertificateWatch::secondsLeft)
        .register(registry);
    return this;
  }

  private void cache(
      String name,
      SealedFileReader files,
      java.util.function.Function<ReadCacheStats, ReadCacheStats.Part> part) {
    Tags tags = Tags.of("cache", name);
    counter("sluice.cache.hits", tags, files, each -> part.apply(each.stats()).hits());
    counter("sluice.cache.misses", tags, files, each -> part.apply(each.stats()).misses());
    Gauge.builder("sluice.cache.hit.rate", files, each -> part.apply(each.stats()).hitRate())
        .tags(tags)
        .register(registry);
    Gauge.builder("sluice.cache.bytes", files, each -> part.apply(each.stats()).bytes())
        .tags(tags)
        .register(registry);
  }

  private <T> void counter(String name, Tags tags, T of, ToLongFunction<T> value) {
    FunctionCounter.builder(name, of, each -> value.applyAsLong(each))
        .tags(tags)
        .register(registry);
  }

  private void region(
      String name, ToDoubleFunction<RegionFigures> value, DoubleBinaryOperator together) {
    regionGauges.add(new RegionGauge(MultiGauge.builder(name).register(registry), value, together));
  }

  private void feed(
      String name, ToDoubleFunction<FeedReport> value, DoubleBinaryOperator together) {
    feedGauges.add(new FeedGauge(MultiGauge.builder(name).register(registry), value, together));
  }

  private void refreshSafely() {
    try {
      refresh();
    } catch (RuntimeException e) {
      LOG.error("meters are not refreshed this time", e);
    }
  }

  private void refresh() {
    List<Numbered> regions =
        host.all().stream().map(region -> new Numbered(region, region.figures())).toList();
    namedRegions.see(regions.stream().map(Numbered::region).toList());
    for (RegionGauge each : regionGauges) {
      each.gauge()
          .register(
              ofRegions(regions, one -> each.value().applyAsDouble(one.figures()), each.together()),
              true);
    }
    droppedUnsent.register(ofRegions(regions, NodeMeters::droppedUnsentBytes, Double::sum), true);
    List<FeedReport> feeds = pipes.reports();
    namedFeeds.see(feeds.stream().map(Feed::of).toList());
    for (FeedGauge each : feedGauges) {
      each.gauge()
          .register(
              namedFeeds.rows(
                  feeds,
                  Feed::of,
                  NodeMeters::tags,
                  report -> OTHER_FEEDS,
                  each.value(),
                  each.together()),
              true);
    }
    failures.register(
        namedFeeds.rows(
            feeds.stream().flatMap(NodeMeters::failures).toList(),
            failure -> Feed.of(failure.of()),
            failure -> withCause(tags(failure.of()), failure),
            failure -> withCause(OTHER_FEEDS, failure),
            failure -> failure.cause().getValue(),
            Double::sum),
        true);
    Map<String, Long> unsent = pipes.backlog().bytes();
    Map<String, Health.Level> levels = pipes.health();
    Map<String, BudgetState> budgets = pipes.budgets();
    namedPipes.see(
        Stream.of(unsent.keySet(), levels.keySet(), budgets.keySet())
            .flatMap(Set::stream)
            .toList());
    budgetUses.register(ofPipes(budgets, BudgetState::usedBytes, Double::sum), true);
    budgetLimits.register(ofPipes(budgets, BudgetState::limitBytes, Double::sum), true);
    backlogs.register(ofPipes(unsent, Long::doubleValue, Double::sum), true);
    healths.register(ofPipes(levels, NodeMeters::severity, Math::max), true);
  }

  private <T> List<MultiGauge.Row<?>> ofPipes(
      Map<String, T> byName, ToDoubleFunction<T> value, DoubleBinaryOperator together) {
    return namedPipes.rows(
        byName.entrySet(),
        Map.Entry::getKey,
        pipe -> Tags.of("pipe", pipe.getKey()),
        pipe -> OTHER_PIPES,
        pipe -> value.applyAsDouble(pipe.getValue()),
        together);
  }

  private static double severity(Health.Level level) {
    return switch (level) {
      case NORMAL -> 0;
      case WARN -> 1;
      case ERROR -> 2;
    };
  }

  private double backlogSeconds(FeedReport report) {
    return new PipeConditions(clock.nowMs(), WallClock.SYSTEM.nowMs())
        .backlog(List.of(report))
        .map(PipeCondition.Unsent::seconds)
        .orElse(0);
  }

  private List<MultiGauge.Row<?>> ofRegions(
      List<Numbered> regions, ToDoubleFunction<Numbered> value, DoubleBinaryOperator together) {
    return namedRegions.rows(
        regions,
        Numbered::region,
        one -> tags(one.region()),
        one -> OTHER_REGIONS,
        value,
        together);
  }

  private static double droppedUnsentBytes(Numbered one) {
    return one.region().image().unsentDrops().stream().mapToLong(UnsentDrop::bytes).sum();
  }

  private static Stream<Failure> failures(FeedReport report) {
    return report.failures().entrySet().stream().map(cause -> new Failure(report, cause));
  }

  private static Tags withCause(Tags tags, Failure failure) {
    return tags.and("cause", failure.cause().getKey().name().toLowerCase(Locale.ROOT));
  }

  private static Tags tags(LocalRegion region) {
    return Tags.of("database", region.database(), "region", region.id().toString());
  }

  private static Tags tags(FeedReport report) {
    return Tags.of(
        "pipe",
        report.pipeName(),
        "database",
        report.database(),
        "region",
        report.region().toString());
  }

  /** Seconds since the last acknowledgement, -1 before the first. */
  private double secondsSinceAcknowledgement(FeedReport report) {
    return report.appliedAtMs() == 0 ? -1 : (clock.nowMs() - report.appliedAtMs()) / 1_000.0;
  }
}
