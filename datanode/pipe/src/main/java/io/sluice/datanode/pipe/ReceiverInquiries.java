package io.sluice.datanode.pipe;

import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.sync.Holdings;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeSet;
import io.sluice.common.time.WallClock;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.datanode.pipe.plan.Inquiry;
import io.sluice.datanode.pipe.plan.ReceiverReport;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.net.LinkLostException;
import io.sluice.sync.sender.net.ReceiverQuestions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks receivers what they still hold, when {@link Inquiry} says so, and stores their reports (ADR
 * 123). Only its own lane blocks. Thread-safe.
 */
final class ReceiverInquiries implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final int CONNECTIONS_MAX = 4;

  private final PipeDeliveries deliveries;
  private final SyncSender sender;
  private final Supplier<UUID> clusterId;
  private final MonotonicClock clock;
  private final Lane lane = Lane.of("sync-inquiry", CONNECTIONS_MAX, Lane.UNLIMITED);
  private final Map<Key, Inquiry> inquiries = new HashMap<>();

  /** By pipe number, the questions for the next connection. */
  private final Map<Long, List<Question>> waiting = new HashMap<>();

  private record Key(long pipe, UUID region) {}

  private record Question(UUID region, String database, long position) {}

  ReceiverInquiries(PipeDeliveries deliveries, Supplier<UUID> clusterId, MonotonicClock clock) {
    this.deliveries = deliveries;
    this.sender = deliveries.sender();
    this.clusterId = clusterId;
    this.clock = clock;
  }

  /** IoTDB cannot be asked, and before a file is delivered, no answer would matter. */
  private static List<DeliveredPoints.Pipe> asking(
      LocalRegion region, List<DeliveredPoints.Pipe> pipes) {
    long firstEnd = region.image().firstFileAfter(0).map(SealedFile::end).orElse(Long.MAX_VALUE);
    return pipes.stream()
        .filter(pipe -> pipe.frees() != FreeDelivered.FALSE && pipe.receiver().isPresent())
        .filter(pipe -> pipe.position() >= firstEnd)
        .toList();
  }

  /**
   * Notes the questions that are due, and returns whether all receivers are in contact.
   *
   * @param exhausted whether the disk needs more space than the present reports release
   */
  boolean follow(LocalRegion region, List<DeliveredPoints.Pipe> pipes, boolean exhausted) {
    boolean inContact = true;
    for (DeliveredPoints.Pipe pipe : asking(region, pipes)) {
      List<?> cue = cueOf(pipe);
      boolean hindered =
          exhausted || pipe.report().filter(one -> one.contradicts(pipe.position())).isPresent();
      inContact &=
          askIf(one -> one.isDue(cue, hindered, clock.nowMs()), region, pipe, cue, hindered)
              .isInContact(clock.nowMs());
    }
    return inContact;
  }

  /** Returns whether the reports are recent enough for an order, and asks for new ones in time. */
  boolean allowOrder(LocalRegion region, List<DeliveredPoints.Pipe> pipes) {
    boolean allowed = true;
    for (DeliveredPoints.Pipe pipe : asking(region, pipes)) {
      allowed &=
          askIf(one -> one.isDueForOrder(clock.nowMs()), region, pipe, cueOf(pipe), false)
              .allowsOrder(clock.nowMs());
    }
    return allowed;
  }

  private List<?> cueOf(DeliveredPoints.Pipe pipe) {
    return List.of(
        pipe.receiver(), sender.reception(pipe.number()), sender.retentionTag(pipe.number()));
  }

  private synchronized Inquiry askIf(
      Predicate<Inquiry> due,
      LocalRegion region,
      DeliveredPoints.Pipe pipe,
      List<?> cue,
      boolean hindered) {
    var key = new Key(pipe.number(), region.id());
    Inquiry inquiry = inquiries.getOrDefault(key, Inquiry.NONE);
    if (due.test(inquiry)) {
      inquiry = inquiry.begun(cue, hindered, clock.nowMs());
      inquiries.put(key, inquiry);
      waiting
          .computeIfAbsent(pipe.number(), number -> new ArrayList<>())
          .add(new Question(region.id(), region.database(), pipe.position()));
    }
    return inquiry;
  }

  /** Sends the noted questions, over one connection for each pipe. */
  synchronized void send() {
    waiting.forEach((pipe, questions) -> lane.offer(() -> ask(pipe, questions)));
    waiting.clear();
  }

  /** Forgets all other regions. */
  synchronized void retain(Predicate<UUID> regions) {
    inquiries.keySet().removeIf(key -> !regions.test(key.region));
  }

  private void ask(long pipeNumber, List<Question> questions) {
    List<Question> open = new ArrayList<>(questions);
    try {
      deliveries.spec(pipeNumber).ifPresent(pipe -> ask(pipe, open));
    } finally {
      open.forEach(question -> ended(pipeNumber, question, /* reached= */ false));
    }
  }

  /** Removes the questions that the receiver has answered or refused. */
  private void ask(PipeSpec pipe, List<Question> open) {
    try (ReceiverQuestions receiver = sender.inquire(pipe.number())) {
      while (!open.isEmpty()) {
        answered(pipe, open, holdingsOrNothing(receiver, pipe, open.get(0)));
      }
    } catch (IOException e) {
      LOG.debug("pipe {}: cannot ask what the receiver holds: {}", pipe.name(), e.getMessage());
      while (isRefusal(e) && !open.isEmpty()) {
        answered(pipe, open, Optional.of(Holdings.nothingOf(open.get(0).database)));
      }
    }
  }

  /** A receiver that was rebuilt does not know the sender. */
  private boolean isRefusal(IOException failure) {
    return !(failure instanceof LinkLostException) && !lane.isShutdown();
  }

  private Optional<Holdings> holdingsOrNothing(
      ReceiverQuestions receiver, PipeSpec pipe, Question question) throws IOException {
    try {
      return holdings(receiver, pipe, question);
    } catch (IOException e) {
      if (isRefusal(e)) {
        return Optional.of(Holdings.nothingOf(question.database));
      }
      throw e;
    }
  }

  /** Returns nothing if the receiver cannot tell. */
  private Optional<Holdings> holdings(ReceiverQuestions receiver, PipeSpec pipe, Question question)
      throws IOException {
    var asker =
        new Frame.Asker(
            new Source(clusterId.get(), question.region),
            pipe.number(),
            pipe.scope().prefix().map(question.database));
    if (receiver.version() >= Opening.VERSION_8) {
      Holdings holdings =
          receiver.ask(new Frame.HoldingsWanted(asker), Frame.Holds.class).holdings();
      if (holdings.position() < question.position) {
        sender.connectNow(pipe.number());
      }
      return Optional.of(holdings);
    }
    // Such a receiver names its position only in a handshake, and refuses an unknown source.
    sender.connectNow(pipe.number());
    List<CorruptFile> corrupt =
        receiver.ask(new Frame.CorruptWanted(asker), Frame.CorruptFiles.class).files();
    return ttls(receiver, asker)
        .map(
            ttls ->
                new Holdings(
                    question.position,
                    ttls.cutoffs(),
                    ExpiredPoints.NONE,
                    new TimeSet(corrupt.stream().map(CorruptFile::times).toList())));
  }

  private Optional<Frame.Ttls> ttls(ReceiverQuestions receiver, Frame.Asker asker)
      throws IOException {
    if (receiver.version() < Opening.VERSION_5) {
      return Optional.empty();
    }
    try {
      return Optional.of(receiver.ask(new Frame.TtlsWanted(asker), Frame.Ttls.class));
    } catch (IOException e) {
      // It tells its TTLs only to a user who may read.
      if (isRefusal(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private void answered(PipeSpec pipe, List<Question> open, Optional<Holdings> holdings) {
    Question question = open.remove(0);
    deliveries
        .positions()
        .reported(
            pipe,
            question.region,
            holdings.map(
                held -> new ReceiverReport(held, question.position, WallClock.SYSTEM.nowMs())));
    ended(pipe.number(), question, /* reached= */ true);
  }

  private synchronized void ended(long pipeNumber, Question question, boolean reached) {
    inquiries.computeIfPresent(
        new Key(pipeNumber, question.region), (key, one) -> one.ended(reached, clock.nowMs()));
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }
}
