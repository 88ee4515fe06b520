package io.sluice.datanode.pipe.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A DataNode's pipe table, immutable. Operations and whole tables may arrive over different
 * connections, late, twice, or from former leaders; {@code changedAt} tells which state of a pipe
 * is the newest.
 *
 * @param version of the last whole table, {@link #NO_TABLE} when there was none
 * @param pipes by number; dropped ones stay until a table without them comes
 */
public record KnownPipes<P>(long version, SortedMap<Long, KnownPipe<P>> pipes) {
  public static final long NO_TABLE = -1;

  /** An order for the senders of one pipe. */
  public record Order<P>(KnownPipe.State state, KnownPipe<P> pipe) {}

  /**
   * @param table the new table, to be saved before the orders are carried out
   */
  public record Taken<P>(KnownPipes<P> table, List<Order<P>> orders) {
    public Taken {
      orders = List.copyOf(orders);
    }
  }

  public KnownPipes {
    pipes = Collections.unmodifiableSortedMap(new TreeMap<>(pipes));
  }

  public static <P> KnownPipes<P> none() {
    return new KnownPipes<>(NO_TABLE, new TreeMap<>());
  }

  /** As kept on disk. */
  public static <P> KnownPipes<P> of(long version, Collection<KnownPipe<P>> pipes) {
    SortedMap<Long, KnownPipe<P>> byNumber = new TreeMap<>();
    pipes.forEach(pipe -> byNumber.put(pipe.number(), pipe));
    return new KnownPipes<>(version, byNumber);
  }

  /** The orders for the senders of a process that has just started. */
  public List<Order<P>> allOrders() {
    return pipes.values().stream().map(pipe -> new Order<>(pipe.state(), pipe)).toList();
  }

  /**
   * Applies an operation on one pipe. START of a running pipe gives an order too, so that failing
   * senders try again at once.
   *
   * @return empty when it is outdated: older than the known state of the pipe, or for a pipe that
   *     the table has removed
   */
  public Optional<Taken<P>> operate(KnownPipe<P> wanted) {
    KnownPipe<P> known = pipes.get(wanted.number());
    boolean late =
        known == null ? wanted.changedAt() <= version : wanted.changedAt() < known.changedAt();
    if (late) {
      return Optional.empty();
    }
    SortedMap<Long, KnownPipe<P>> next = new TreeMap<>(pipes);
    next.put(wanted.number(), wanted);
    boolean same = known != null && known.state() == wanted.state();
    return Optional.of(
        new Taken<>(
            new KnownPipes<>(version, next),
            same && wanted.state() != KnownPipe.State.RUNNING
                ? List.of()
                : List.of(new Order<>(wanted.state(), wanted))));
  }

  /**
   * Applies a whole table, except for pipes with a newer known state.
   *
   * @return empty when it is outdated: not newer than the last table
   */
  public Optional<Taken<P>> replace(long newVersion, Collection<KnownPipe<P>> listed) {
    if (newVersion <= version) {
      return Optional.empty();
    }
    SortedMap<Long, KnownPipe<P>> next = new TreeMap<>();
    for (KnownPipe<P> pipe : listed) {
      KnownPipe<P> known = pipes.get(pipe.number());
      boolean newer = known == null || pipe.changedAt() > known.changedAt();
      next.put(pipe.number(), newer ? pipe : known);
    }
    for (KnownPipe<P> known : pipes.values()) {
      if (known.changedAt() > newVersion) {
        next.putIfAbsent(known.number(), known);
      }
    }
    return Optional.of(new Taken<>(new KnownPipes<>(newVersion, next), changes(next)));
  }

  /** Whether the pipe's properties have changed but not its state; its senders need them. */
  private static <P> boolean altered(KnownPipe<P> known, KnownPipe<P> pipe) {
    return pipe.state() != KnownPipe.State.DROPPED && !pipe.what().equals(known.what());
  }

  private List<Order<P>> changes(SortedMap<Long, KnownPipe<P>> next) {
    List<Order<P>> orders = new ArrayList<>();
    for (KnownPipe<P> known : pipes.values()) {
      if (!next.containsKey(known.number()) && known.state() != KnownPipe.State.DROPPED) {
        orders.add(new Order<>(KnownPipe.State.DROPPED, known));
      }
    }
    for (KnownPipe<P> pipe : next.values()) {
      KnownPipe<P> known = pipes.get(pipe.number());
      if (known == null || known.state() != pipe.state() || altered(known, pipe)) {
        orders.add(new Order<>(pipe.state(), pipe));
      }
    }
    return orders;
  }
}
