package io.sluice.sync.sender.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.time.TimePrecision;
import io.sluice.sync.sender.budget.BudgetState;
import io.sluice.sync.sender.budget.LinkGovernor;
import io.sluice.sync.sender.budget.Restriction;
import io.sluice.sync.sender.budget.SinkMeter;
import io.sluice.sync.sender.config.SinkCredentials;
import io.sluice.sync.sender.config.SinkTerms;
import io.sluice.sync.sender.core.RateLimit;
import io.sluice.sync.sender.core.WriteTimes;
import io.sluice.sync.sender.core.link.Allowance;
import io.sluice.sync.sender.core.link.LinkScheduler;
import io.sluice.sync.sender.core.link.RoundTrip;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.TlsContexts;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** A pipe's terms as they are now; one for all of its feeds here. Thread-safe. */
public final class CurrentTerms {
  private final SinkMeter meter;
  private final LinkGovernor governor;
  private final LinkScheduler scheduler;
  private final Map<UUID, WriteTimes> writeTimes = new ConcurrentHashMap<>();
  private final TlsContexts contexts;
  private final Executor handshakes;
  private final ChannelFactory<Channel> sockets;
  private final Optional<UUID> receiverCluster;
  private final Map<UUID, HandshakeRecovery> recoveries = new ConcurrentHashMap<>();
  private final AtomicLong acceptedSessions = new AtomicLong();
  private final AtomicLong advances = new AtomicLong();
  private volatile Optional<OwnProcess> process = Optional.empty();
  private volatile TimePrecision precision = TimePrecision.MILLISECOND;
  private volatile SinkTerms terms;
  private volatile boolean iotdb;
  private volatile long retentionTag;
  private volatile Consumer<BackupRounds> backupsAnnounced = rounds -> {};
  private volatile Optional<PipeDrops> drops = Optional.empty();
  private volatile Consumer<HostPort> openingIgnored = address -> {};

  /**
   * @param handshakes runs what a new connection needs first: tens of milliseconds of work, and a
   *     file to read. Never behind the files of changesets, or nobody could connect for minutes
   */
  public CurrentTerms(SinkTerms terms, TlsContexts contexts, Executor handshakes) {
    this(
        terms,
        Optional.empty(),
        new SinkMeter(),
        new LinkScheduler(),
        contexts,
        handshakes,
        NioSocketChannel::new);
  }

  /** Creates terms whose connections accept only {@code receiverCluster}, if it is present. */
  public CurrentTerms(
      SinkTerms terms,
      Optional<UUID> receiverCluster,
      SinkMeter meter,
      LinkScheduler scheduler,
      TlsContexts contexts,
      Executor handshakes,
      ChannelFactory<Channel> sockets) {
    this.sockets = sockets;
    this.receiverCluster = receiverCluster;
    this.terms = terms;
    this.contexts = contexts;
    this.handshakes = handshakes;
    this.meter = meter;
    this.scheduler = scheduler;
    this.governor = new LinkGovernor(meter);
  }

  /**
   * Limit and compression hold from the next changeset of a file on, credentials and TLS from the
   * next connection on.
   */
  public synchronized void change(SinkTerms to) {
    SinkCredentials before = terms.credentials();
    // Equal ones are kept, since they know the slow step's result.
    SinkCredentials credentials =
        to.credentials() != null && to.credentials().equals(before) ? before : to.credentials();
    terms =
        new SinkTerms(
            credentials,
            to.compression(),
            to.bytesPerSecondMax(),
            to.trustStore(),
            to.heartbeatInterval(),
            to.linger(),
            to.link());
  }

  /** Lets the connections of a region's new feed recover from a restore, on {@code workers}. */
  public void addRegion(SourceRegion region, Executor workers) {
    recoveries.put(region.id(), new HandshakeRecovery(region, workers));
  }

  /** Makes the connections repeat these drops for a receiver that has lost them. */
  public void repeat(PipeDrops drops) {
    this.drops = Optional.of(drops);
  }

  Optional<PipeDrops> drops() {
    return drops;
  }

  /** Sets who is told of an address that closes a connection instead of answering the opening. */
  public void whenOpeningIgnored(Consumer<HostPort> listener) {
    openingIgnored = listener;
  }

  void openingIgnored(HostPort address) {
    openingIgnored.accept(address);
  }

  /** Sets the listener for sessions with a receiver that has scheduled backups. */
  public void whenBackupsAnnounced(Consumer<BackupRounds> listener) {
    backupsAnnounced = listener;
  }

  void backupsAnnounced(BackupRounds rounds) {
    backupsAnnounced.accept(rounds);
  }

  /** Makes new connections name this process. */
  public void identifyAs(OwnProcess own) {
    process = Optional.of(own);
  }

  Optional<OwnProcess> process() {
    return process;
  }

  /** Makes new connections announce this unit of timestamps. */
  public void announce(TimePrecision own) {
    precision = own;
  }

  public TimePrecision precision() {
    return precision;
  }

  void retentionTagged(long tag) {
    retentionTag = tag;
  }

  /** Returns the tag that the receiver has last sent with the answer to a heartbeat, or 0. */
  public long retentionTag() {
    return retentionTag;
  }

  void sessionAccepted() {
    acceptedSessions.incrementAndGet();
  }

  /** Returns how many handshakes of the pipe's feeds have succeeded. */
  long acceptedSessions() {
    return acceptedSessions.get();
  }

  void positionAdvanced() {
    advances.incrementAndGet();
  }

  /** Returns how often the position of one of the pipe's feeds has advanced. */
  long advances() {
    return advances.get();
  }

  /** Forgets the regions that this node no longer leads. */
  public void retainRegions(Set<UUID> led) {
    recoveries.keySet().retainAll(led);
    writeTimes.keySet().retainAll(led);
  }

  Optional<HandshakeRecovery> recovery(UUID region) {
    return Optional.ofNullable(recoveries.get(region));
  }

  /**
   * The exchange that a new connection begins with; null: the receiver's white list alone decides.
   */
  CredentialsExchange credentials() {
    SinkCredentials credentials = terms.credentials();
    return credentials == null ? null : new CredentialsExchange(credentials, handshakes);
  }

  /** For a new connection to {@code address}; null when it is plain. */
  TlsOpening tls(HostPort address) {
    return terms
        .trustStore()
        .map(trustStore -> new TlsOpening(contexts, trustStore, address, handshakes))
        .orElse(null);
  }

  Optional<UUID> receiverCluster() {
    return receiverCluster;
  }

  /**
   * Returns whether the sink's byte budget is used up, so that only priority series may be sent.
   * Does not block.
   */
  public boolean budgetUsedUp() {
    return budget().filter(BudgetState::usedUp).isPresent();
  }

  /**
   * Returns the size of a piece that neither delays the next one nor overshoots the budget by much.
   */
  long burstBytes() {
    long rate = limit().bytesPerSecondMax();
    return Math.min(rate == 0 ? Long.MAX_VALUE : rate / 2, budgetLeft() / 8);
  }

  /** Returns the bytes until the budget is used up, or Long.MAX_VALUE if that is not ahead. */
  long budgetLeft() {
    return budget()
        .filter(state -> !state.usedUp())
        .map(state -> state.limitBytes() - state.usedBytes())
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the state of the sink's byte budget, if it has one. */
  public Optional<BudgetState> budget() {
    return meter.state(terms.link());
  }

  /** Returns what the sink's budget and schedule allow now. Does not block. */
  public Restriction restriction() {
    return governor.restriction(terms.link(), iotdb);
  }

  /** Sets whether the receiver is IoTDB, to which no series can overtake others. */
  public void receiverIsIotdb(boolean is) {
    iotdb = is;
  }

  /** Charges bytes that a connection has sent or received to the sink's budget. */
  void count(long bytes) {
    meter.count(bytes, terms.link());
  }

  /**
   * Fails if the budget or the schedule holds data back, because comparing and fetching would use
   * the link too.
   */
  public void requireUnrestricted() throws IOException {
    Restriction now = restriction();
    if (now.mode() != Allowance.EVERYTHING) {
      throw new IOException(
          now.health().cause() + ". Wait until then, or change the attribute with ALTER PIPESINK");
    }
  }

  LongAdder linkBytes() {
    return meter.linkBytes();
  }

  public SinkTerms now() {
    return terms;
  }

  RoundTrip roundTrip() {
    return scheduler.roundTrip();
  }

  public LinkScheduler scheduler() {
    return scheduler;
  }

  /** Returns the times of a region's writes. They outlive a feed, which ALTER PIPE replaces. */
  WriteTimes writeTimes(UUID region) {
    return writeTimes.computeIfAbsent(region, any -> new WriteTimes());
  }

  RateLimit limit() {
    SinkTerms now = terms;
    return governor.limit(now.link(), now.bytesPerSecondMax());
  }

  ChannelFactory<Channel> sockets() {
    return sockets;
  }

  /** Returns the time on the wall clock of the sender. */
  public long epochMs() {
    return meter.nowMs();
  }
}
