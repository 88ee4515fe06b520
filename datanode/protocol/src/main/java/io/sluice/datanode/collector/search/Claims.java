package io.sluice.datanode.collector.search;

import io.sluice.datanode.collector.config.NodeIds;
import io.sluice.datanode.collector.config.NodeSelection;
import io.sluice.datanode.collector.core.Subscription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides under which path each variable is stored, and which variable gets each series. */
final class Claims {
  private final SearchResult result;
  private final List<String> namespaces;

  /** The items of the previous subscription, by series. */
  private final Map<String, Subscription.Item> owners = new HashMap<>();

  private final List<String> ownersNamespaces;
  private final Set<String> collected = new HashSet<>();
  private final Set<String> rivals = new TreeSet<>();

  /** The series that the settings give to node IDs. */
  private final Set<String> reserved = new HashSet<>();

  /** In the order of the search. */
  private final Map<String, List<Claim>> byNode = new LinkedHashMap<>();

  /** A path of a variable. If it cannot be stored there, {@code found} is null. */
  private record Claim(
      String path, Place.Origin origin, boolean excluded, Found found, String cause) {}

  Claims(SearchResult result, Optional<Subscription> previous, List<String> namespaces) {
    this.result = result;
    this.namespaces = namespaces;
    ownersNamespaces = previous.map(one -> one.host().namespaces()).orElse(List.of());
    previous.ifPresent(
        one -> {
          one.items().values().forEach(item -> owners.put(item.variable().series(), item));
          collected.addAll(one.paths());
          collected.addAll(one.memory().missing());
          rivals.addAll(one.memory().identities().rivals());
        });
  }

  /** Returns the paths that are collected or expected. */
  Set<String> collected() {
    return collected;
  }

  Set<String> rivals() {
    return rivals;
  }

  void reserve(Place place) {
    reserved.add(place.variable().series());
  }

  void accept(Place place, Found found) {
    add(place, new Claim(place.path(), place.origin(), false, found, null));
  }

  void reject(Place place, String cause) {
    add(place, new Claim(place.path(), place.origin(), false, null, cause));
  }

  void exclude(Place place) {
    add(place, new Claim(place.path(), place.origin(), true, null, null));
  }

  private void add(Place place, Claim claim) {
    byNode.computeIfAbsent(place.variable().nodeId(), first -> new ArrayList<>(1)).add(claim);
  }

  /** Fills in the result. */
  void settle(int variablesMax) {
    Map<String, List<Claim>> bySeries = new LinkedHashMap<>();
    for (List<Claim> all : byNode.values()) {
      List<Claim> own = ownPaths(all);
      all.stream()
          .filter(claim -> own.stream().noneMatch(one -> one.path.equals(claim.path)))
          .forEach(claim -> result.dropped.add(claim.path));
      for (Claim claim : own) {
        if (claim.found == null) {
          result.rejectForGood(claim.path, claim.cause);
        } else {
          bySeries
              .computeIfAbsent(claim.found.variable().series(), first -> new ArrayList<>(1))
              .add(claim);
        }
      }
    }
    bySeries.values().stream().limit(variablesMax).forEach(this::award);
    result.dropped.removeAll(result.found().keySet());
  }

  /** There are several only if different patterns select them. */
  private List<Claim> ownPaths(List<Claim> all) {
    List<Claim> own = those(all, claim -> claim.origin == Place.Origin.ID_WITH_NAME);
    own = own.isEmpty() ? those(all, claim -> collected.contains(claim.path)) : own;
    if (own.isEmpty() && !all.get(0).excluded) {
      own = those(all, claim -> claim.origin == all.get(0).origin);
    }
    Set<String> paths = new HashSet<>();
    return those(own, claim -> !claim.excluded && paths.add(claim.path));
  }

  private static List<Claim> those(List<Claim> claims, Predicate<Claim> condition) {
    return claims.stream().filter(condition).toList();
  }

  private void award(List<Claim> claims) {
    for (Claim claim : claims) {
      // A further ID in the settings must not continue the series of a variable with its name.
      if (claim.origin == Place.Origin.ID
          && result.newlyChosen.contains(claim.path)
          && replacesOwner(claim.found)) {
        rivals.add(nameAndId(claim.found));
      }
    }
    List<Claim> named = those(claims, claim -> claim.origin == Place.Origin.ID_WITH_NAME);
    boolean free = named.isEmpty() && !reserved.contains(claims.get(0).found.variable().series());
    Optional<Found> winner =
        (free ? those(claims, claim -> !isRival(claim.found)) : named)
            .stream()
                .map(Claim::found)
                .min(
                    Comparator.comparingInt(this::distanceFromOwner)
                        .thenComparing(this::portableId));
    winner.ifPresent(found -> result.found().put(found.variable().path(), found));
    for (Claim claim : claims) {
      Found loser = claim.found;
      if (winner.equals(Optional.of(loser))) {
        continue;
      }
      if (free && winner.isPresent() && rivals.size() < VariableSearch.VARIABLES_MAX) {
        rivals.add(nameOf(loser).equals(nameOf(winner.get())) ? nameAndId(loser) : nameOf(loser));
      }
      String entry = NodeSelection.entryOf(portableId(loser));
      result
          .rejected()
          .put(
              claim.path + " (" + loser.variable().nodeId() + ")",
              "its series belongs to another variable with the same name. Add nodes = %s as NAME, or exclude this ID"
                  .formatted(entry));
      result.exclusions().add(entry);
    }
  }

  private boolean isRival(Found found) {
    return !rivals.isEmpty()
        && (rivals.contains(nameOf(found)) || rivals.contains(nameAndId(found)));
  }

  /** Qualified names identify a variable better than its ID, which a server can reassign. */
  private int distanceFromOwner(Found found) {
    Subscription.Item owner = owners.get(found.variable().series());
    if (owner == null) {
      return 0;
    }
    return (owner.variable().path().equals(found.variable().path()) ? 0 : 4)
        + (owner.qualifier() == found.qualifier() ? 0 : 2)
        + (replacesOwner(found) ? 1 : 0);
  }

  private boolean replacesOwner(Found found) {
    Subscription.Item owner = owners.get(found.variable().series());
    return owner != null
        && !NodeIds.portable(owner.variable().nodeId(), ownersNamespaces).equals(portableId(found));
  }

  private static String nameOf(Found found) {
    return found.variable().path() + " " + found.qualifier();
  }

  private String nameAndId(Found found) {
    return nameOf(found) + " " + portableId(found).hashCode();
  }

  private String portableId(Found found) {
    return NodeIds.portable(found.variable().nodeId(), namespaces);
  }
}
