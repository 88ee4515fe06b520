package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.JoinsImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.core.metadata.UserRights;
import io.sluice.confignode.core.metadata.UsersImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Repeats, in a restored cluster, the changes of access that followed its backup (ADR 81).
 *
 * @param revision of the backup's metadata; the command has no effect on any other
 */
public record KeepAccess(long revision, List<MetadataRecord> records) implements Command {
  public KeepAccess {
    records = List.copyOf(records);
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
    return image.revision() == revision ? records : List.of();
  }

  /**
   * Returns the changes that a restore must not undo: revocations, dropped users, the passwords and
   * privileges of senders, enrolments and the uses of join tokens.
   *
   * @param newer a later state of the cluster that {@code backup} is of
   */
  public static KeepAccess between(ClusterImage backup, ClusterImage newer) {
    List<MetadataRecord> records = new ArrayList<>();
    newer.revocations().values().stream()
        .filter(revocation -> !revocation.equals(backup.revocations().get(revocation.clusterId())))
        .forEach(revocation -> records.add(new MetadataRecord.RevocationSet(revocation)));

    JoinsImage joins = newer.users().joins();
    Set<String> sending =
        Stream.of(backup, newer)
            .flatMap(image -> image.senders().values().stream())
            .map(sender -> sender.peer().user())
            .collect(Collectors.toSet());
    for (String name : backup.users().users().keySet()) {
      if (!newer.users().users().containsKey(name) && !name.equals(User.ROOT)) {
        records.addAll(UserCommand.detachContinuousQueries(backup, name));
        records.add(new MetadataRecord.UserGone(name));
      }
    }
    newer.users().users().values().stream()
        .filter(
            user -> sending.contains(user.name()) || joins.enrolments().containsKey(user.name()))
        .forEach(user -> records.addAll(changesOf(user, backup.users(), newer.users())));

    records.addAll(joins.changesSince(backup.users().joins()));
    int level =
        Math.max(
            newer.featureLevel(), newer.revocations().isEmpty() ? 0 : Feature.REVOCATIONS.level());
    if (!records.isEmpty() && level > backup.featureLevel()) {
      records.add(0, new MetadataRecord.FeatureLevelSet(level));
    }
    return new KeepAccess(backup.revision(), records);
  }

  private static List<MetadataRecord> changesOf(User user, UsersImage before, UsersImage after) {
    List<MetadataRecord> records = new ArrayList<>();
    if (!user.equals(before.users().get(user.name()))) {
      records.add(new MetadataRecord.UserSet(user));
    }

    UserRights rights = after.rightsOf(user.name());
    for (String role : rights.roles()) {
      if (!after.roles().get(role).equals(before.roles().get(role))) {
        records.add(new MetadataRecord.RoleSet(role, after.roles().get(role)));
      }
    }
    if (!rights.equals(before.rightsOf(user.name()))) {
      records.add(new MetadataRecord.UserRightsSet(user.name(), rights));
    }
    return records;
  }
}
