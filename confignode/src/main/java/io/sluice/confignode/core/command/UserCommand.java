package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.core.metadata.UserRights;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Wishes about users. Who may have them is the DataNode's to check: it knows the session. */
public sealed interface UserCommand extends Command {
  /** All of them are in every DataNode's catalog. */
  int USERS_MAX = 1_000;

  int NAME_CHARS_MAX = 64;

  /**
   * @param withoutPrivileges whether the user may do nothing at first; else all but manage users
   */
  record CreateUser(User user, boolean withoutPrivileges) implements UserCommand {

    @Override
    public Optional<Feature> requiredFeature() {
      return withoutPrivileges ? Optional.of(Feature.PRIVILEGES) : Optional.empty();
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      String name = user.name();
      requireName(name, "user");
      if (name.equals(User.ROOT) || image.users().users().containsKey(name)) {
        throw new StatusException(
            StatusCode.USER_ALREADY_EXISTS, "User " + name + " already exists");
      }
      if (image.users().users().size() >= USERS_MAX) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "The limit of " + USERS_MAX + " users is reached. Drop one first.");
      }
      // Versions before 0.3.0 left the name of a dropped user in its continuous queries.
      List<MetadataRecord> records = detachContinuousQueries(image, name);
      records.add(new MetadataRecord.UserSet(user));
      if (withoutPrivileges) {
        records.add(new MetadataRecord.UserRightsSet(name, UserRights.NONE));
      }
      return records;
    }
  }

  record DropUser(String name) implements UserCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (name.equals(User.ROOT)) {
        throw new StatusException(
            StatusCode.NO_PERMISSION, "Default administrator cannot be deleted");
      }
      requireKnown(image, name);
      List<MetadataRecord> records = detachContinuousQueries(image, name);
      records.add(new MetadataRecord.UserGone(name));
      return records;
    }
  }

  record SetPassword(User user) implements UserCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!user.name().equals(User.ROOT)) {
        requireKnown(image, user.name());
      }
      Enrolment box = image.users().joins().enrolments().get(user.name());
      return box == null
          ? List.of(new MetadataRecord.UserSet(user))
          : List.of(
              new MetadataRecord.UserSet(user),
              new MetadataRecord.EnrolmentSet(box.withoutToken()));
    }
  }

  /**
   * @param what the name is of
   */
  static void requireName(String name, String what) throws StatusException {
    if (name.isBlank() || name.length() > NAME_CHARS_MAX) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "the name of a %s must have 1 to %d characters and must not be blank"
              .formatted(what, NAME_CHARS_MAX));
    }
  }

  static void requireKnown(ClusterImage image, String name) throws StatusException {
    if (!image.users().users().containsKey(name)) {
      throw new StatusException(StatusCode.USER_NOT_EXIST, "User " + name + " does not exist");
    }
  }

  /** Deactivates a user's queries, so that they never run as a later user of the same name. */
  static List<MetadataRecord> detachContinuousQueries(ClusterImage image, String user) {
    List<MetadataRecord> records = new ArrayList<>();
    for (ContinuousQuery query : image.continuousQueries().values()) {
      if (query.user().equals(user)) {
        records.add(new MetadataRecord.ContinuousQuerySet(query.withoutUser()));
      }
    }
    return records;
  }
}
