package io.sluice.datanode.continuous;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.RemovalHistoryRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.change.RemovalHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The deletions of some series, as their regions have reported them. Not thread-safe. */
final class RegionHistories {
  private final ClusterRegions regions;
  private final List<PathPattern> patterns;
  private final Map<UUID, LogPosition> after;
  private final Map<UUID, Member> members = new HashMap<>();
  private final Map<UUID, RemovalHistory> histories = new HashMap<>();

  private record Member(String database, RegionAccess region) {}

  /** Creates an empty set of regions. The deletions after the given positions count as new. */
  RegionHistories(
      ClusterRegions regions, List<PathPattern> patterns, Map<UUID, LogPosition> after) {
    this.regions = regions;
    this.patterns = patterns;
    this.after = after;
  }

  /** Returns the present positions of all regions that can have matching series. */
  static Map<UUID, LogPosition> positions(ClusterRegions regions, List<PathPattern> patterns)
      throws StatusException {
    return regions
        .each(
            membersOf(regions, patterns),
            one ->
                Map.entry(
                    one.region().id(), one.region().ask(RemovalHistoryRequest.POSITION).position()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static List<Member> membersOf(ClusterRegions regions, List<PathPattern> patterns)
      throws StatusException {
    List<Member> all = new ArrayList<>();
    for (String database : regions.databasesOf(patterns)) {
      regions.regions(database).forEach(region -> all.add(new Member(database, region)));
    }
    return all;
  }

  /** Adds the regions that can have some series. */
  void include(List<PathPattern> series) throws StatusException {
    membersOf(regions, series).forEach(one -> members.putIfAbsent(one.region().id(), one));
    refresh(id -> !histories.containsKey(id));
  }

  /** Asks some of the regions again. */
  void refresh(Predicate<UUID> wanted) throws StatusException {
    List<UUID> ids = members.keySet().stream().filter(wanted).toList();
    List<RemovalHistory> answers = regions.each(ids, this::ask);
    for (int i = 0; i < ids.size(); i++) {
      histories.merge(ids.get(i), answers.get(i), (known, answer) -> answer.since(known));
    }
  }

  private RemovalHistory ask(UUID id) throws StatusException {
    long knownDeletion = of(id).map(RemovalHistory::lastDeletion).orElse(0L);
    return members
        .get(id)
        .region()
        .ask(
            new RemovalHistoryRequest(
                new RemovalHistory.Query(
                    patterns, after.getOrDefault(id, LogPosition.START), knownDeletion)));
  }

  Optional<RemovalHistory> of(UUID region) {
    return Optional.ofNullable(histories.get(region));
  }

  Map<UUID, RemovalHistory> all() {
    return histories;
  }

  String databaseOf(UUID region) {
    return members.get(region).database();
  }
}
