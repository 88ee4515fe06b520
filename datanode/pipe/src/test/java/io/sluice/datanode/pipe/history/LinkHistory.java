package io.sluice.datanode.pipe.history;

import static io.sluice.datanode.pipe.history.Site.DAY;
import static io.sluice.datanode.pipe.history.Site.HOUR;
import static io.sluice.datanode.pipe.history.Site.MINUTE;
import static io.sluice.datanode.pipe.history.Site.SECOND;

import io.sluice.datanode.pipe.history.RuleMonitor.Obstacle;
import io.sluice.sync.sender.sim.LinkProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Days in the life of a {@link Site}. A seed determines the link, the databases, the relay and all
 * events.
 */
final class LinkHistory implements AutoCloseable {
  private static final List<LinkProfile> LINKS =
      List.of(
          LinkProfile.MOBILE,
          LinkProfile.MOBILE.withOneQueue(),
          LinkProfile.MOBILE.resetAfter(5 * MINUTE),
          LinkProfile.MODEM,
          LinkProfile.SATELLITE,
          LinkProfile.BROADBAND);
  private static final List<String> SETTINGS =
      List.of(
          "backlog_order=live_first",
          "backlog_order=live_first",
          "backlog_order=",
          "priority=root.*.alarm.*",
          "priority=root.db1.alarm.*, root.*.alarm.*",
          "priority=");
  private static final int ARCHIVE_POINTS = 6_000;
  private static final int BURST_POINTS_MAX = 8_000;

  private enum Event {
    /** Half a minute of readings in all databases. */
    SHIFT,
    BURST,
    ALARM,
    CORRECT,
    DELETE,
    WIDEN,
    FLUSH,
    /** A client of the receiver corrects a point, which no resend may undo. */
    EDIT,
    REPAIR,
    ALTER_PIPE,
    RECREATE_PIPE,
    ALTER_SINK,
    BUDGET,
    PAUSE,
    STOP,
    OUTAGE,
    RESET,
    CERTIFICATE,
    RESTART
  }

  private final SplittableRandom random;
  private final boolean collects;
  private final Site site;
  private final VirtualPipe pipe;
  private final Plant plant;
  private final RuleMonitor monitor;
  private final List<String> databases;
  private final List<Event> events =
      new ArrayList<>(List.of(Event.SHIFT, Event.BURST, Event.ALARM));
  private final List<Plant.Write> bursts = new ArrayList<>();
  private final List<Plant.Write> tanks = new ArrayList<>();
  private final Set<String> selectedArchives = new TreeSet<>();
  private final List<String> trace = new ArrayList<>();

  LinkHistory(Path folder, Certificates certificates, long seed) throws IOException {
    random = new SplittableRandom(seed);
    collects = seed % 2 == 0;
    LinkProfile link = any(LINKS);
    boolean tls = random.nextInt(3) == 0;
    boolean relay = random.nextInt(3) == 0;
    int heartbeatSeconds = any(List.of(30, 120));
    databases =
        IntStream.range(0, any(List.of(1, 2, 4))).mapToObj(number -> "root.db" + number).toList();
    // Leaving out some kinds of events makes the combinations of the others frequent.
    Stream.of(Event.values())
        .filter(event -> (tls || event != Event.CERTIFICATE) && random.nextInt(3) > 0)
        .forEach(events::add);
    trace.add("%s, %s, TLS: %s, relay: %s".formatted(link, databases, tls, relay));

    site = new Site(folder, link, tls ? Optional.of(certificates) : Optional.empty());
    pipe = site.pipe;
    plant = site.plant;
    monitor = new RuleMonitor(site, link, heartbeatSeconds * SECOND);
    pipe.heartbeatEvery(heartbeatSeconds);
    if (relay) {
      VirtualPipe onward = site.extend(LinkProfile.MOBILE, Optional.empty());
      onward.alterSink(any(SETTINGS));
      onward.start();
    }
  }

  /** Runs for at least this long. A failure lists the events, with the cost of the link at each. */
  void run(int hours) throws IOException {
    try {
      begin();
      while (site.loop.nowMs() < hours * HOUR) {
        for (int left = random.nextInt(5, 20); left > 0; left--) {
          happen(any(events), any(databases));
          site.loop.run(duration(MINUTE));
        }
        if (random.nextInt(6) == 0) {
          settle();
        }
        site.loop.run(duration(DAY / 2) + random.nextLong(2 * HOUR));
      }
      settle();

    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + " after:\n" + String.join("\n", trace), e);
    }
  }

  private void begin() {
    for (String database : databases) {
      tanks.add(write(database + ".tank", 10));
      plant.noise(database + ".archive", ARCHIVE_POINTS);
      plant.disregard(database + ".archive");
    }
    alterSink(any(SETTINGS) + " & " + any(SETTINGS));
    select();
    pipe.start();
    site.await("rule 1: the start", 5 * MINUTE, pipe::caughtUp);
    site.loop.every(20 * MINUTE, () -> write(any(databases) + ".door", 1));
  }

  private void happen(Event event, String database) throws IOException {
    note(event + " " + database);
    switch (event) {
      case SHIFT ->
          site.loop.after(
              30.0 * SECOND,
              site.loop.every(
                  2 * SECOND, () -> databases.forEach(each -> write(each + ".oven", 5))));
      case BURST -> bursts.add(write(database + ".oven", random.nextInt(1, BURST_POINTS_MAX)));
      case ALARM -> monitor.alarm(write(database + ".alarm", 1));
      case CORRECT -> changeBurst(burst -> plant.correct(burst, site.edge));
      case DELETE -> changeBurst(plant::delete);
      case WIDEN -> {
        plant.widen(database + ".tank");
        monitor.due(100);
      }
      case FLUSH -> site.edge.flush();
      case EDIT -> plant.correct(any(tanks), site.cloud);
      case REPAIR -> repair(database + ".oven");
      case ALTER_PIPE -> toggle(database + ".archive");
      case RECREATE_PIPE -> recreate();
      case ALTER_SINK -> {
        mayRepeatAFile();
        alterSink(any(SETTINGS));
      }
      case BUDGET -> alterSink("byte_budget=" + any(List.of("50kB/day", "200kB/day", "")));
      case PAUSE ->
          obstruct(
              Obstacle.PAUSE,
              () -> pipe.alterSink("rate_schedule=daily 00-24 pause"),
              () -> pipe.alterSink("rate_schedule="));
      case STOP -> obstruct(Obstacle.STOP, pipe::stop, pipe::start);
      case OUTAGE -> obstruct(Obstacle.OUTAGE, pipe.link::goDown, pipe.link::comeUp);
      case RESET -> {
        monitor.disturbed();
        pipe.link.reset();
      }
      case CERTIFICATE ->
          obstruct(
              Obstacle.CERTIFICATE,
              () -> {
                pipe.trustCertificate(false);
                pipe.link.reset();
              },
              () -> pipe.trustCertificate(true));
      case RESTART -> {
        mayRepeatAFile();
        monitor.positionsLost();
        pipe.restartSender();
      }
    }
  }

  private Plant.Write write(String device, int rows) {
    monitor.due(collects ? rows + 1 : rows);
    if (collects) {
      plant.progress(device);
    }
    return plant.noise(device, rows);
  }

  private void changeBurst(Consumer<Plant.Write> change) {
    if (!bursts.isEmpty()) {
      change.accept(any(bursts));
      monitor.due(1);
    }
  }

  /**
   * Another order abandons a begun file, and a restart forgets which rows of a file were streamed.
   */
  private void mayRepeatAFile() {
    monitor.due(
        pipe.reports().stream()
            .mapToLong(feed -> feed.backlog().files() > 0 ? 2 * BURST_POINTS_MAX : 0)
            .sum());
  }

  /** Happens once, because sending everything again takes most of a history's time. */
  private void recreate() {
    events.remove(Event.RECREATE_PIPE);
    settle();
    pipe.recreate();
    monitor.positionsLost();
    monitor.due(plant.points("root"));
  }

  private void repair(String device) {
    Site.clear(site.cloud, device);
    plant.disregard(device);
    pipe.repair(device);
    monitor.due(plant.points(device));
  }

  private void toggle(String archive) {
    if (!selectedArchives.remove(archive)) {
      selectedArchives.add(archive);
      monitor.due(ARCHIVE_POINTS);
    }
    monitor.disturbed();
    select();
  }

  private void select() {
    pipe.select(
        Stream.concat(
                Stream.of("root.*.alarm", "root.*.door", "root.*.oven", "root.*.tank"),
                selectedArchives.stream())
            .map(device -> device + ".*")
            .toArray(String[]::new));
  }

  private void alterSink(String changes) {
    note(changes);
    monitor.disturbed();
    pipe.alterSink(changes);
  }

  private void obstruct(Obstacle obstacle, Runnable begin, Runnable end) {
    if (monitor.begins(obstacle)) {
      begin.run();
      site.loop.after(
          (double) duration(6 * HOUR),
          () -> {
            note("the end of " + obstacle);
            monitor.ends(obstacle);
            end.run();
          });
    }
  }

  /** Selects everything, removes the budget, and compares all nodes. */
  private void settle() {
    note("settling");
    databases.stream()
        .map(database -> database + ".archive")
        .filter(archive -> !selectedArchives.contains(archive))
        .forEach(this::toggle);
    alterSink("byte_budget=");
    monitor.settle();
  }

  /** Returns a time from a second up to a limit, with equal chances for each order of magnitude. */
  private long duration(long limitMs) {
    return (long) (SECOND * StrictMath.pow((double) limitMs / SECOND, random.nextDouble()));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void note(String event) {
    trace.add("%,12d ms %,11d bytes: %s".formatted(site.loop.nowMs(), pipe.link.bytes(), event));
  }

  @Override
  public void close() throws IOException {
    site.close();
  }
}
