package io.sluice.storage.region.image;

import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SelectionStep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The series of one region that pipes have quarantined, and the rows that they send again, by pipe
 * number. Immutable. Only the sender has this state: if it were lost after a receiver had continued
 * without a series, the series would never be sent.
 */
public final class Quarantine {
  /** Limit of conflicts for one pipe; with more, the receiver has to be repaired instead. */
  public static final int SERIES_MAX = 10_000;

  /** The latest resends are kept for each pipe; older ones were sent long ago. */
  static final int RESENDS_MAX = 8;

  /** Limit of parts in one resend. */
  public static final int RESEND_PARTS_MAX = 10_000;

  public static final Quarantine EMPTY = new Quarantine(Map.of(), Map.of(), Map.of());

  private final Map<Long, OmittedSeries> byPipe;

  /** By ascending index. */
  private final Map<Long, List<Resend>> resends;

  /** By ascending index. All are kept, since a receiver may ask for any position again. */
  private final Map<Long, List<SelectionStep>> selectionSteps;

  private Quarantine(
      Map<Long, OmittedSeries> byPipe,
      Map<Long, List<Resend>> resends,
      Map<Long, List<SelectionStep>> selectionSteps) {
    this.byPipe = byPipe;
    this.resends = resends;
    this.selectionSteps = selectionSteps;
  }

  /** Returns what a pipe has quarantined, including released series. */
  public OmittedSeries of(long pipeNumber) {
    return byPipe.getOrDefault(pipeNumber, OmittedSeries.NONE);
  }

  /** Returns the estimated heap of the series of all pipes. */
  long heapBytes() {
    return byPipe.values().stream().mapToLong(OmittedSeries::heapBytes).sum();
  }

  /** The rows that a pipe sends, or has sent, again, by ascending index. */
  public List<Resend> resends(long pipeNumber) {
    return resends.getOrDefault(pipeNumber, List.of());
  }

  /** Returns the steps by which a pipe follows changes of its selection, by ascending index. */
  public List<SelectionStep> selectionSteps(long pipeNumber) {
    return selectionSteps.getOrDefault(pipeNumber, List.of());
  }

  /** Returns the log indexes of a pipe's backfills, rejoins and resends. */
  public NavigableSet<Long> stepIndexes(long pipeNumber) {
    NavigableSet<Long> indexes = new TreeSet<>();
    selectionSteps(pipeNumber).stream()
        .filter(step -> !step.isSwitch())
        .forEach(step -> indexes.add(step.index()));
    indexes.addAll(of(pipeNumber).releases().keySet());
    resends(pipeNumber).forEach(resend -> indexes.add(resend.index()));
    return indexes;
  }

  /** Returns the log index of a pipe's last backfill, rejoin or resend, or 0. */
  public long lastStepIndex(long pipeNumber) {
    NavigableSet<Long> indexes = stepIndexes(pipeNumber);
    return indexes.isEmpty() ? 0 : indexes.last();
  }

  /**
   * Returns the indexes up to which a pipe without SyncDelOp applies deletions to some points: its
   * changes of the selection, and the releases that have given up deleted points.
   */
  List<Long> deletionBounds() {
    return Stream.concat(
            selectionSteps.values().stream()
                .flatMap(List::stream)
                .filter(SelectionStep::isSwitch)
                .map(SelectionStep::index),
            byPipe.values().stream().flatMap(OmittedSeries::discardIndexes))
        .toList();
  }

  /**
   * Returns the log index up to which a pipe needs no file any more. It is below the pipe's
   * position while the pipe has yet to send quarantined series, a resend or added history.
   */
  public long deliveredTo(long pipeNumber, long position) {
    long completeTo = Math.min(position, of(pipeNumber).firstOmittedIndex(position) - 1);
    // A history that has left out a quarantined series is not complete either.
    boolean owesHistory =
        resends(pipeNumber).stream().anyMatch(resend -> resend.index() > completeTo)
            || selectionSteps(pipeNumber).stream().anyMatch(step -> step.index() > completeTo);
    return owesHistory ? 0 : completeTo;
  }

  /** Pipes with quarantined series, resends or selection steps. */
  public Collection<Long> pipes() {
    Set<Long> pipes = new HashSet<>(byPipe.keySet());
    pipes.addAll(resends.keySet());
    pipes.addAll(selectionSteps.keySet());
    return pipes;
  }

  Quarantine with(long pipeNumber, Resend resend) {
    List<Resend> latest = new ArrayList<>(resends(pipeNumber));
    latest.add(resend);
    int from = Math.max(0, latest.size() - RESENDS_MAX);
    Map<Long, List<Resend>> all = new HashMap<>(resends);
    all.put(pipeNumber, List.copyOf(latest.subList(from, latest.size())));
    return new Quarantine(byPipe, all, selectionSteps);
  }

  Quarantine with(long pipeNumber, SelectionStep step) {
    List<SelectionStep> steps = new ArrayList<>(selectionSteps(pipeNumber));
    steps.add(step);
    Map<Long, List<SelectionStep>> all = new HashMap<>(selectionSteps);
    all.put(pipeNumber, List.copyOf(steps));
    return new Quarantine(byPipe, resends, all);
  }

  /** Adds or replaces these series. */
  Quarantine with(long pipeNumber, List<QuarantinedSeries> series) {
    Map<Long, OmittedSeries> all = new HashMap<>(byPipe);
    all.put(pipeNumber, of(pipeNumber).with(series));
    return new Quarantine(all, resends, selectionSteps);
  }

  /** Removes all that belongs to this pipe. */
  Quarantine without(long pipeNumber) {
    Map<Long, OmittedSeries> rest = new HashMap<>(byPipe);
    rest.remove(pipeNumber);
    Map<Long, List<Resend>> sent = new HashMap<>(resends);
    sent.remove(pipeNumber);
    Map<Long, List<SelectionStep>> steps = new HashMap<>(selectionSteps);
    steps.remove(pipeNumber);
    return new Quarantine(rest, sent, steps);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Quarantine quarantine
        && quarantine.byPipe.equals(byPipe)
        && quarantine.resends.equals(resends)
        && quarantine.selectionSteps.equals(selectionSteps);
  }

  @Override
  public int hashCode() {
    return Objects.hash(byPipe, resends, selectionSteps);
  }

  @Override
  public String toString() {
    return byPipe + " " + resends + " " + selectionSteps;
  }
}
