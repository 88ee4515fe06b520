package io.sluice.sync.sender;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.sluice.common.config.HostPort;
import io.sluice.common.device.NodeReadings;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.sync.sender.budget.BudgetState;
import io.sluice.sync.sender.budget.SinkMeters;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.RepeatableDrops;
import io.sluice.sync.sender.config.SinkTarget;
import io.sluice.sync.sender.config.SinkTerms;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.link.LinkScheduler;
import io.sluice.sync.sender.iotdb.IotdbClient;
import io.sluice.sync.sender.iotdb.IotdbFeed;
import io.sluice.sync.sender.iotdb.IotdbLink;
import io.sluice.sync.sender.net.CurrentTerms;
import io.sluice.sync.sender.net.DigestLink;
import io.sluice.sync.sender.net.Feed;
import io.sluice.sync.sender.net.FeedClaims;
import io.sluice.sync.sender.net.KnownReceivers;
import io.sluice.sync.sender.net.OwnProcess;
import io.sluice.sync.sender.net.PipeDrops;
import io.sluice.sync.sender.net.ReceiverQuestions;
import io.sluice.sync.sender.net.RegionFeed;
import io.sluice.sync.sender.port.BackupListener;
import io.sluice.sync.sender.port.PipeManagement;
import io.sluice.sync.sender.port.SenderRuntime;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.SourceRegions;
import io.sluice.sync.sender.port.TlsContexts;
import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.report.Reception;
import io.sluice.sync.sender.report.Shipped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ships the regions led here through every running pipe. Composition root of this module. Nothing
 * here blocks; thread-safe.
 */
public final class SyncSender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final long CLOSE_WAIT_MS = 5_000;

  private static final Health RESTING =
      Health.warning(
          ProblemCode.PAUSED,
          "sending is paused: no ConfigNode has confirmed the pipe table for too long");

  private final SourceRegions regions;
  private final TlsContexts contexts;
  private final MonotonicClock clock;
  private final SenderRuntime runtime;
  private final Executor handshakes;
  private final SinkMeters meters;

  /** By the name of the sink. */
  private final Map<String, LinkScheduler> schedulers = new HashMap<>();

  private final FeedClaims claims = new FeedClaims();
  private final KnownReceivers receivers;
  private final Map<Long, PipeFeeds> pipes = new HashMap<>();
  private final Map<Long, Health> findings = new HashMap<>();
  private final DropNotices dropNotices;
  private final PipeHeartbeats heartbeats;

  /**
   * The running feeds by region. Replaced as a whole, since regions read it on their write path.
   */
  private volatile Map<UUID, List<Feed>> running = Map.of();

  /** Why this sender must not connect to any sink. */
  private volatile Optional<String> isolation = Optional.empty();

  private volatile Optional<WaitingCopy> waiting = Optional.empty();
  private Optional<OwnProcess> process = Optional.empty();
  private SyncSenderOptions options;
  private LongConsumer told = pipeNumber -> {};
  private RepeatableDrops drops = pipeNumber -> List.of();
  private boolean resting;
  private boolean closed;

  /** A sender that cannot use TLS. */
  public SyncSender(SyncSenderOptions options, SourceRegions regions, MonotonicClock clock) {
    this(options, regions, TlsContexts.NONE, clock);
  }

  /**
   * @param contexts for sinks that are called with TLS
   */
  public SyncSender(
      SyncSenderOptions options,
      SourceRegions regions,
      TlsContexts contexts,
      MonotonicClock clock) {
    this(options, regions, contexts, clock, WallClock.SYSTEM);
  }

  /** Creates a sender whose budgets and schedules follow {@code wallClock}. */
  public SyncSender(
      SyncSenderOptions options,
      SourceRegions regions,
      TlsContexts contexts,
      MonotonicClock clock,
      WallClock wallClock) {
    this(options, regions, contexts, clock, wallClock, new ThreadedRuntime(options));
  }

  /** Creates a sender that owns {@code runtime}. */
  public SyncSender(
      SyncSenderOptions options,
      SourceRegions regions,
      TlsContexts contexts,
      MonotonicClock clock,
      WallClock wallClock,
      SenderRuntime runtime) {
    this.meters = new SinkMeters(wallClock, clock, runtime.newLane("sync-budget"));
    this.contexts = contexts;
    this.options = options;
    this.regions = regions;
    this.clock = clock;
    this.runtime = runtime;
    this.handshakes = runtime.newLane("sync-handshake");

    this.receivers = new KnownReceivers(this::runUnlessClosing);
    this.dropNotices = new DropNotices(clock);
    this.heartbeats = new PipeHeartbeats(this, regions, receivers, runtime, clock);
    regions.listen(
        new SourceRegions.Listener() {
          @Override
          public void ledChanged() {
            followRegions();
          }

          @Override
          public void advanced(UUID region) {
            wake(region);
          }
        });
  }

  /**
   * Runs the pipe: ships every region that this node leads, now and later. Idempotent, except that
   * the latest terms replace earlier ones.
   */
  public synchronized void start(PipeSpec spec) {
    PipeFeeds pipe = known(spec);
    claims.runs(spec, clock.nowMs());
    pipe.run();
    updateHeartbeats(spec, pipe, true);
    followRegions();
  }

  /** Stops the pipe and tells its receiver, once it is reachable. Idempotent. */
  public synchronized void stop(PipeSpec spec) {
    PipeFeeds pipe = known(spec);
    updateHeartbeats(spec, pipe, false);
    if (pipe.running()) {
      claims.rests(spec.number());
      pipe.stop();
    }
    followRegions();
  }

  private void updateHeartbeats(PipeSpec spec, PipeFeeds pipe, boolean runs) {
    if (pipe.iotdb().inUse()) {
      heartbeats.remove(spec.number());
    } else {
      heartbeats.update(spec, pipe.terms(), runs);
    }
  }

  private PipeFeeds known(PipeSpec spec) {
    PipeFeeds pipe = pipes.computeIfAbsent(spec.number(), number -> newFeeds(spec));
    if (!pipe.spec().hasDestinationOf(spec)) {
      return moved(pipe, spec);
    }
    pipe.alter(spec);
    pipe.terms().change(spec.terms());
    return pipe;
  }

  /** Replaces the feeds of a pipe whose sink has moved. The receiver knows their positions. */
  private PipeFeeds moved(PipeFeeds old, PipeSpec spec) {
    old.all().forEach(Feed::close);
    claims.rests(spec.number());
    schedulers.remove(spec.sinkName());
    PipeFeeds pipe = newFeeds(spec);
    pipe.succeed(old);
    // What was once learned through the new address may lead back to the old one.
    if (!sinksInUse().contains(pipe.sink())) {
      receivers.forget(pipe.sink());
    }
    pipes.put(spec.number(), pipe);
    if (!sinksInUse().contains(old.sink())) {
      receivers.forget(old.sink());
    }
    collectRunning();
    LOG.info("pipe {}: its sink has moved from {} to {}", spec.name(), old.sink(), pipe.sink());
    return pipe;
  }

  private CurrentTerms newTerms(PipeSpec spec, ChannelFactory<Channel> sockets) {
    CurrentTerms terms =
        new CurrentTerms(
            spec.terms(),
            spec.receiverCluster(),
            meters.of(spec.sinkName()),
            schedulers.computeIfAbsent(spec.sinkName(), name -> new LinkScheduler()),
            contexts,
            handshakes,
            sockets);
    terms.announce(regions.precision());
    return terms;
  }

  /**
   * Returns terms for the heartbeats of a waiting copy, which are its only connections. They name
   * no process, so that they cannot displace the original, and they repeat no drops.
   */
  synchronized CurrentTerms termsOfCopy(PipeSpec spec) {
    return newTerms(spec, () -> socketUnless(isolation));
  }

  private PipeFeeds newFeeds(PipeSpec spec) {
    CurrentTerms terms = newTerms(spec, this::newSocket);
    terms.repeat(new PipeDrops(regions.clusterId(), spec.number(), spec.scope().prefix(), drops));
    process.ifPresent(terms::identifyAs);
    var sink = new HostPort(spec.host(), spec.port());
    var iotdb =
        new IotdbLink(
            options,
            sink,
            regions.clusterId(),
            terms,
            () -> spec.receiverCluster().isPresent() || receivers.clusterAt(sink).isPresent(),
            runtime.nextLoop(),
            clock);
    var pipe = new PipeFeeds(spec, terms, iotdb, this::newFeed);
    iotdb.watch(() -> receiverChanged(pipe));
    return pipe;
  }

  /** Replaces a pipe's feeds, because its sink has turned out to need the other protocol. */
  private synchronized void receiverChanged(PipeFeeds pipe) {
    pipe.endFeeds();
    if (pipes.get(pipe.spec().number()) == pipe) {
      updateHeartbeats(pipe.spec(), pipe, pipe.running());
    }
    followRegions();
  }

  /** Drops the pipe and tells its receiver to forget it, once it is reachable. Idempotent. */
  public synchronized void drop(PipeSpec spec) {
    PipeFeeds pipe = pipes.remove(spec.number());
    claims.release(spec.number());
    if (pipe == null) {
      pipe = newFeeds(spec);
    }
    pipe.dropped();
    heartbeats.drop(spec.number());
    findings.remove(spec.number());
    dropNotices.begin(pipe);
    dropNotices.follow(waiting.isEmpty() ? led() : List.of());
    collectRunning();
  }

  /**
   * Call before the first drop.
   *
   * @param told gets the number of a dropped pipe once its receiver knows, for every region led
   *     here; maybe more than once; may do I/O
   */
  public synchronized void whenTold(LongConsumer told) {
    this.told = told;
  }

  /** Makes pipes repeat these drops for a restored receiver. Call before the first start. */
  public synchronized void repeatDrops(RepeatableDrops drops) {
    this.drops = drops;
  }

  /**
   * Keeps the addresses of receivers in {@code file}, for the next process. Call before the first
   * start.
   */
  public void keepReceiversIn(Path file) {
    receivers.keepIn(file);
  }

  /**
   * Keeps the use of byte budgets in {@code file}, for the next process. Call before the first
   * start.
   */
  public void keepBudgetsIn(Path file) {
    meters.keepIn(file);
  }

  /** Returns the estimated IP bytes of all sinks since the node started. */
  public long linkBytes() {
    return meters.linkBytes();
  }

  /** Returns the byte budgets of the pipes that have one, by pipe name. */
  public synchronized Map<String, BudgetState> budgets() {
    Map<String, BudgetState> byPipe = new HashMap<>();
    pipes
        .values()
        .forEach(
            pipe ->
                pipe.terms().budget().ifPresent(budget -> byPipe.put(pipe.spec().name(), budget)));
    return byPipe;
  }

  /**
   * Lets receivers tell this process from a copy of the DataNode. Call before the first pipe is
   * known.
   */
  public synchronized void identifyAs(int dataNode) {
    process = Optional.of(new OwnProcess(regions.clusterId(), dataNode));
  }

  /** Makes every pipe send heartbeats, with which the receiver fills SHOW SENDERS. Call once. */
  public synchronized void sendHeartbeats(
      String clusterName, String version, NodeProblems problems) {
    heartbeats.enable(clusterName, version, problems);
  }

  /** Lets the heartbeats report the devices that deliver. Call before {@link #sendHeartbeats}. */
  public synchronized void watch(NodeReadings readings) {
    heartbeats.watch(readings);
  }

  /** Lets the heartbeats carry the pipes' statuses and their receivers' directives. */
  public void manageBy(PipeManagement management) {
    heartbeats.manageBy(management);
  }

  /** Sets who learns about the backups of receivers. Call before the first start. */
  public void reportBackupsTo(BackupListener listener) {
    heartbeats.reportBackupsTo(listener);
  }

  /**
   * Makes a pipe forget its positions and ask its receiver for them, which may have been restored.
   */
  public synchronized void forgetPositions(long pipeNumber) {
    Optional.ofNullable(pipes.get(pipeNumber)).ifPresent(PipeFeeds::renewFeeds);
    followRegions();
  }

  /** Makes the idle and the failing feeds of a running pipe connect now. */
  public synchronized void connectNow(long pipeNumber) {
    PipeFeeds pipe = pipes.get(pipeNumber);
    if (pipe != null && pipe.running() && !resting) {
      pipe.all().forEach(Feed::run);
    }
  }

  /** Warns that another sender has written a device that this pipe sent earlier. */
  synchronized void overwritten(long pipeNumber, Frame.Shared shared) {
    PipeFeeds pipe = pipes.get(pipeNumber);
    if (pipe != null) {
      pipe.all().forEach(feed -> feed.overwritten(shared));
    }
  }

  private void runUnlessClosing(Runnable task) {
    try {
      runtime.openers().execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("A task is skipped, because the sender is closing");
    }
  }

  /**
   * Pauses all senders while it is unknown which pipes should run: nothing is sent, and no receiver
   * is told. Idempotent.
   */
  public synchronized void rest(boolean rests) {
    if (resting != rests) {
      resting = rests;
      followRegions();
    }
  }

  /**
   * Sends nothing but the heartbeats of a copy until {@link #endWaiting}. Call before the first
   * pipe is known.
   *
   * @param confirm runs when a receiver has confirmed the copy; may do I/O
   */
  public synchronized void waitAs(WaitingCopy copy, Runnable confirm) {
    waiting = Optional.of(copy);
    heartbeats.confirmBy(() -> runUnlessClosing(confirm));
    LOG.warn("The pipes wait: {}", copy.finding(regions.clusterId()).text());
  }

  /** Lets the pipes of a waiting copy continue. Idempotent. */
  public synchronized void endWaiting() {
    if (waiting.isPresent()) {
      waiting = Optional.empty();
      heartbeats.confirmed();
      followRegions();
    }
  }

  /** Returns the copy as which this node waits. Does not block. */
  public Optional<WaitingCopy> waiting() {
    return waiting;
  }

  private Optional<Finding> whyWaiting() {
    return waiting.map(copy -> copy.finding(regions.clusterId()));
  }

  /** The worst of the pipe's feeds; NORMAL for a pipe that does not run here. */
  public synchronized Health health(long pipeNumber) {
    PipeFeeds pipe = pipes.get(pipeNumber);
    if (pipe == null || !pipe.running()) {
      return Health.NORMAL;
    }
    return (resting ? RESTING.and(pipe.health()) : pipe.health()).and(generalHealth(pipeNumber));
  }

  /** Returns the part of a pipe's {@link #health} that concerns no single region. */
  public synchronized Health generalHealth(long pipeNumber) {
    PipeFeeds pipe = pipes.get(pipeNumber);
    return pipe == null || !pipe.running()
        ? Health.NORMAL
        : whyWaiting()
            .map(why -> new Health(Health.Level.ERROR, List.of(why)))
            .orElse(Health.NORMAL)
            .and(heartbeats.health(pipeNumber))
            .and(finding(pipeNumber));
  }

  /**
   * Makes a problem of a whole pipe part of its health and its heartbeats, until the next call.
   *
   * @param finding {@link Health#NORMAL} clears it
   */
  public synchronized void reportGeneral(long pipeNumber, Health finding) {
    if (pipes.containsKey(pipeNumber)) {
      findings.put(pipeNumber, finding);
    }
  }

  synchronized Health finding(long pipeNumber) {
    return findings.getOrDefault(pipeNumber, Health.NORMAL);
  }

  /**
   * Makes a problem with delivered data part of a feed's health, until the next call or until the
   * feed ends.
   *
   * @param finding {@link Health#NORMAL} clears it
   */
  public synchronized void report(long pipeNumber, UUID region, Health finding) {
    PipeFeeds pipe = pipes.get(pipeNumber);
    if (pipe != null) {
      pipe.report(region, finding);
    }
  }

  /** Whether senders are paused, see {@link #rest}. */
  public synchronized boolean resting() {
    return resting;
  }

  /**
   * How far each pipe known here, running or not, has come in a region. Pipes that exclude the
   * region's database are omitted, so that nothing is retained for them. Does not block.
   */
  public synchronized List<Shipped> shipped(UUID region) {
    if (pipes.isEmpty()) {
      return List.of();
    }
    return pipes.values().stream()
        .filter(pipe -> !pipe.excludes(region))
        .map(pipe -> pipe.shipped(region))
        .toList();
  }

  /**
   * Pipes known here whose receivers need nothing more of a region that was dropped at {@code
   * index}. Does not block.
   */
  public synchronized List<Long> past(UUID region, long index) {
    return pipes.values().stream()
        .filter(pipe -> pipe.excludes(region) || pipe.shipped(region).hasDeliveredDrop(index))
        .map(pipe -> pipe.spec().number())
        .toList();
  }

  /** Returns the feeds of a pipe, unless its selection has changed since. */
  synchronized List<Feed> feedsOf(PipeSpec spec) {
    PipeFeeds pipe = pipes.get(spec.number());
    return pipe == null || !pipe.spec().scope().equals(spec.scope())
        ? List.of()
        : List.copyOf(pipe.all());
  }

  /** One per pipe known here and region it has a feed for. May block for the regions. */
  public List<FeedReport> reports() {
    List<Feed> feeds = new ArrayList<>();
    synchronized (this) {
      pipes.values().forEach(pipe -> feeds.addAll(pipe.all()));
    }
    return feeds.stream().map(Feed::report).toList();
  }

  /**
   * Connects to the pipe's receiver, to ask what data it holds. Uses the pipe's current terms for
   * each connection. Blocks while it connects.
   *
   * @param alsoAt where feeds of other nodes reach the receiver: this one may have none
   * @throws IOException saying why there is none
   */
  public ReceiverQuestions compare(long pipeNumber, Supplier<List<HostPort>> alsoAt)
      throws IOException {
    PipeFeeds pipe = existing(pipeNumber);
    if (pipe.iotdb().inUse()) {
      throw new IOException(
          "it is IoTDB, and VERIFY PIPE, REPAIR PIPE and FETCH PIPE need a Sluice receiver."
              + " Compare or copy the data with queries instead");
    }
    pipe.terms().requireUnrestricted();
    return questions(pipe, alsoAt);
  }

  /** Like {@link #compare}, for a few short questions, which no budget or schedule holds back. */
  public ReceiverQuestions inquire(long pipeNumber) throws IOException {
    return questions(existing(pipeNumber), List::of);
  }

  /** Returns a number that changes when the pipe's receiver has changed its TTLs or databases. */
  public synchronized long retentionTag(long pipeNumber) {
    PipeFeeds pipe = pipes.get(pipeNumber);
    return pipe == null ? 0 : pipe.terms().retentionTag();
  }

  private ReceiverQuestions questions(PipeFeeds pipe, Supplier<List<HostPort>> alsoAt)
      throws IOException {
    HostPort sink = pipe.sink();
    Supplier<List<HostPort>> addresses =
        () -> {
          Set<HostPort> all = new LinkedHashSet<>(receivers.addresses(sink));
          all.addAll(alsoAt.get());
          return List.copyOf(all);
        };
    return ReceiverQuestions.open(
        addresses,
        address ->
            DigestLink.open(
                runtime.nextLoop(),
                address,
                pipe.terms(),
                addresses.get().size() == 1,
                options,
                clock),
        clock);
  }

  /** Makes a pipe contact its receiver now, and forgets its {@link #reception}. */
  public synchronized void reconnect(long pipeNumber) {
    connectNow(pipeNumber);
    heartbeats.reconnect(pipeNumber);
  }

  /** Returns how the receiver has answered the pipe's heartbeats. */
  public synchronized Reception reception(long pipeNumber) {
    return heartbeats.reception(pipeNumber);
  }

  /**
   * Returns how many heartbeats of every pipe were answered since the node started, if any pipe
   * sends them.
   */
  public synchronized OptionalLong answeredHeartbeats() {
    return heartbeats.answers();
  }

  /** Returns a sink's address, followed by those of the receiver's other nodes. */
  public List<HostPort> addresses(HostPort sink) {
    return receivers.addresses(sink);
  }

  /** Returns the cluster that last accepted a pipe of this node through a sink's address. */
  public Optional<UUID> lastClusterAt(HostPort sink) {
    return receivers.clusterAt(sink);
  }

  /**
   * Connects without credentials and returns the cluster that answers. Blocks.
   *
   * @throws IOException if nothing answers or the connection is rejected
   */
  public UUID clusterAt(SinkTarget target) throws IOException {
    try (DigestLink link =
        DigestLink.open(
            runtime.nextLoop(), target.address(), anonymous(target), true, options, clock)) {
      return link.receiver();
    }
  }

  /** Returns whether IoTDB answers at an address. Blocks for a few seconds at most. */
  public boolean isIotdb(SinkTarget target) {
    return sendsToIotdbAt(target.address())
        || IotdbClient.answersAt(
            target.address(), anonymous(target), options.connectMsMax(), runtime.nextLoop(), clock);
  }

  private synchronized boolean sendsToIotdbAt(HostPort address) {
    return pipes.values().stream()
        .anyMatch(pipe -> pipe.sink().equals(address) && pipe.iotdb().inUse());
  }

  /** Makes all later connections fail with this reason. */
  public void isolate(String reason) {
    isolation = Optional.of(reason);
  }

  private Channel newSocket() {
    return socketUnless(isolation.or(() -> whyWaiting().map(Finding::text)));
  }

  private Channel socketUnless(Optional<String> obstacle) {
    return obstacle.<Channel>map(RefusingSocket::new).orElseGet(runtime::newSocket);
  }

  private CurrentTerms anonymous(SinkTarget target) {
    return new CurrentTerms(
        new SinkTerms(null, Compression.NONE, 0, target.trustStore()).with(target.link()),
        Optional.empty(),
        meters.of(target.sinkName()),
        new LinkScheduler(),
        contexts,
        handshakes,
        this::newSocket);
  }

  /**
   * Returns the pipe's prefix, which never changes.
   *
   * @throws IOException if this node does not know the pipe
   */
  public PathPrefix prefixOf(long pipeNumber) throws IOException {
    return existing(pipeNumber).spec().scope().prefix();
  }

  /** Returns the selections of a pipe that this node knows. */
  public synchronized Optional<PipeScope> scopeOf(long pipeNumber) {
    return Optional.ofNullable(pipes.get(pipeNumber)).map(pipe -> pipe.spec().scope());
  }

  /** Fails if the pipe's budget or schedule holds data back. */
  public void requireUnrestricted(long pipeNumber) throws IOException {
    existing(pipeNumber).terms().requireUnrestricted();
  }

  private synchronized PipeFeeds existing(long pipeNumber) throws IOException {
    PipeFeeds pipe = pipes.get(pipeNumber);
    if (pipe == null) {
      throw new IOException("this DataNode does not know the pipe yet");
    }
    return pipe;
  }

  /** Changes {@link SyncSenderOptions#retriesMax} of all senders at once. */
  public synchronized void retriesMax(int max) {
    options = options.withRetriesMax(max);
    for (PipeFeeds pipe : pipes.values()) {
      pipe.all().forEach(feed -> feed.retriesMax(max));
    }
  }

  private synchronized void followRegions() {
    Map<UUID, SourceRegion> led = new HashMap<>();
    boolean sends = !resting && waiting.isEmpty();
    if (sends) {
      led().forEach(region -> led.put(region.id(), region));
    }
    pipes.values().forEach(pipe -> pipe.follow(led));
    pipes.values().forEach(pipe -> pipe.terms().retainRegions(led.keySet()));
    if (sends) {
      dropNotices.follow(led.values());
    }
    collectRunning();
  }

  /** The regions that this node leads; none once this is closed, so that nothing new begins. */
  private Collection<SourceRegion> led() {
    return closed ? List.of() : regions.led();
  }

  private void collectRunning() {
    Map<UUID, List<Feed>> collected = new HashMap<>();
    for (PipeFeeds pipe : pipes.values()) {
      if (pipe.running()) {
        pipe.forEach(
            (region, feed) -> collected.computeIfAbsent(region, id -> new ArrayList<>()).add(feed));
      }
    }
    running = collected;
  }

  private Feed newFeed(PipeFeeds pipe, SourceRegion region) {
    long number = pipe.spec().number();
    if (pipe.iotdb().inUse()) {
      return new IotdbFeed(
          options,
          pipe.spec(),
          region,
          pipe.iotdb(),
          clock,
          () -> droppedAtIotdb(pipe, region.id()));
    }
    pipe.terms().addRegion(region, this::runUnlessClosing);
    return new RegionFeed(
        options,
        pipe.spec(),
        pipe.terms(),
        regions.clusterId(),
        region,
        claims,
        receivers,
        runtime.nextLoop(),
        runtime.openers(),
        clock,
        () -> receiverKnowsOfDrop(number, region.id()));
  }

  /** A Sluice cluster that once had the address must not keep later pipes from sending to IoTDB. */
  private synchronized void droppedAtIotdb(PipeFeeds dropped, UUID region) {
    long number = dropped.spec().number();
    if (!closed
        && pipes.values().stream()
            .noneMatch(
                pipe -> pipe.sink().equals(dropped.sink()) && pipe.spec().number() < number)) {
      receivers.forget(dropped.sink());
    }
    receiverKnowsOfDrop(number, region);
  }

  /** Called on the feed's event loop. */
  private synchronized void receiverKnowsOfDrop(long pipeNumber, UUID region) {
    if (dropNotices.told(pipeNumber, region, led()) && !closed) {
      runUnlessClosing(() -> told.accept(pipeNumber));
      receivers.keepOnly(sinksInUse());
    }
  }

  /** Sinks of all pipes, including dropped ones whose receivers have not confirmed that. */
  private Set<HostPort> sinksInUse() {
    Set<HostPort> sinks = new HashSet<>(dropNotices.sinks());
    pipes.values().forEach(pipe -> sinks.add(pipe.sink()));
    return sinks;
  }

  private void wake(UUID region) {
    for (Feed feed : running.getOrDefault(region, List.of())) {
      feed.advanced();
    }
  }

  /**
   * Ends all feeds; receivers see the connections close. On return no file is open, nor any being
   * opened: the regions may be closed too.
   */
  @Override
  public void close() {
    List<IotdbLink> links;
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      pipes.values().forEach(pipe -> pipe.all().forEach(Feed::close));
      links = pipes.values().stream().map(PipeFeeds::iotdb).toList();
      pipes.clear();
      dropNotices.close();
      heartbeats.close();
    }
    links.forEach(link -> link.close(CLOSE_WAIT_MS));
    runtime.close();
    meters.close();
  }
}
