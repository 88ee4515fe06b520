package io.sluice.confignode.core.command;

import io.sluice.common.credential.Verifier;
import io.sluice.common.rights.Grants;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.JoinToken;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Revocation;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.core.metadata.UserRights;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Uses a join token, creates the box's user and stores its enrolment, all in one log entry.
 *
 * @param box its key is one that the caller has proved to own
 * @param verifier of the password that the box has chosen
 * @param returning whether the box asks on its own, after a restore has made the cloud forget it
 * @param obstacle why the DataNode would refuse the pipe; it is reported only for a valid token
 */
public record EnrolBox(
    String tokenId, Enrolment box, Verifier verifier, boolean returning, Optional<String> obstacle)
    implements JoinCommand {
  private static final String NEW_TOKEN = " Create a new one at the cloud with CREATE JOIN TOKEN.";

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
    String name = box.name();
    var user = new MetadataRecord.UserSet(new User(name, verifier));
    Enrolment former = image.users().joins().enrolments().get(name);
    if (box.equals(former) && !image.revocations().containsKey(box.clusterId())) {
      // The box has not received the answer to its join.
      requireNoObstacle();
      return List.of(user);
    }
    JoinToken token = validToken(image, nowMs);
    checkBox(image, token);
    boolean sameBox =
        former != null
            && former.clusterId().equals(box.clusterId())
            && former.key().equals(box.key());
    if (!sameBox || returning) {
      checkName(image, token);
    }
    requireNoObstacle();
    List<MetadataRecord> records = new ArrayList<>();
    records.add(new MetadataRecord.JoinTokenSet(token.usedAgain()));
    if (image.users().users().containsKey(name)) {
      records.add(user);
    } else {
      records.addAll(new UserCommand.CreateUser(user.user(), false).decide(image, nowMs));
      Grants own =
          Grants.NONE.with(
              BoxName.prefix(name) + ".**",
              Set.of(Privilege.INSERT_TIMESERIES, Privilege.READ_TIMESERIES));
      records.add(new MetadataRecord.UserRightsSet(name, UserRights.NONE.with(own)));
    }
    records.add(new MetadataRecord.EnrolmentSet(box));
    revocationsOf(name, image)
        .forEach(old -> records.add(new MetadataRecord.RevocationSet(old.replaced())));
    return List.copyOf(records);
  }

  private void requireNoObstacle() throws StatusException {
    if (obstacle.isPresent()) {
      throw refused(obstacle.get());
    }
  }

  private JoinToken validToken(ClusterImage image, long nowMs) throws StatusException {
    JoinToken token = image.users().joins().tokens().get(tokenId);
    if (token == null || !token.hash().equals(box.tokenHash())) {
      throw refused("The join token is wrong, or it was dropped." + NEW_TOKEN);
    } else if (token.used() >= token.uses()) {
      throw refused(
          "The join token is used up: it was valid for "
              + (token.uses() == 1 ? "one edge." : token.uses() + " edges.")
              + NEW_TOKEN);
    } else if (nowMs >= token.expiresAtMs()) {
      throw refused("The join token has expired." + NEW_TOKEN);
    }
    return token;
  }

  private void checkBox(ClusterImage image, JoinToken token) throws StatusException {
    Optional<String> problem = BoxName.problem(box.name());
    if (problem.isPresent()) {
      throw refused(problem.get());
    }
    if (!token.allows(box.name())) {
      throw refused(
          "The join token is only for the name '%s', not for %s. Pass a matching --name."
              .formatted(token.namePattern(), box.name()));
    }
    if (image.identity().filter(own -> own.clusterId().equals(box.clusterId())).isPresent()) {
      throw refused("A cluster cannot join itself. Run the command at the edge.");
    }
    if (image.revocations().containsKey(box.clusterId())) {
      throw refused(
          "This edge was revoked. To admit it again, stop it, run ./sluice new-identity, and join with a token that has replace=true.");
    }
    for (Enrolment other : image.users().joins().enrolments().values()) {
      if (!other.name().equals(box.name())
          && (other.clusterId().equals(box.clusterId()) || other.key().equals(box.key()))) {
        throw refused(
            "This edge has already joined as %s. If it is a copy of that edge, stop it and run ./sluice new-identity."
                .formatted(other.name()));
      }
    }
  }

  private void checkName(ClusterImage image, JoinToken token) throws StatusException {
    String name = box.name();
    if (image.users().users().containsKey(name) && !hasBoxUser(image)) {
      throw refused(
          "The name %s belongs to a user of the cloud that is not an edge. Choose another one with --name."
              .formatted(name));
    }
    boolean taken =
        isInUse(name, image)
            || image.senders().values().stream()
                .map(Sender::profile)
                .anyMatch(
                    sender ->
                        (returning || !sender.clusterId().equals(box.clusterId()))
                            && (sender.clusterName().equals(name)
                                || isBelowPrefix(sender.prefix(), name)));
    if (taken && (returning || !token.replaces())) {
      throw refused(
          "The name %1$s is taken: the cloud has an edge or data of that name. Choose another one with --name. To replace that edge, use a token from CREATE JOIN TOKEN WITH name='%1$s', replace=true."
              .formatted(name));
    }
  }

  /** Returns whether no box can join under a name, unless its token may replace another one. */
  static boolean needsReplacement(String name, ClusterImage image) {
    Enrolment present = image.users().joins().enrolments().get(name);
    return isInUse(name, image)
        && (present == null || image.revocations().containsKey(present.clusterId()));
  }

  private static boolean isInUse(String name, ClusterImage image) {
    return image.users().users().containsKey(name)
        || revocationsOf(name, image).findAny().isPresent()
        || image.databases().databases().keySet().stream()
            .anyMatch(path -> isBelowPrefix(path, name));
  }

  /** A box that was provisioned by hand has a user that has sent, and has only its own prefix. */
  private boolean hasBoxUser(ClusterImage image) {
    UserRights rights = image.users().rightsOf(box.name());
    return image.users().joins().enrolments().containsKey(box.name())
        || (rights.roles().isEmpty()
            && rights.own().byPath().keySet().stream()
                .allMatch(path -> isBelowPrefix(path, box.name()))
            && image.senders().values().stream()
                .anyMatch(sender -> sender.peer().user().equals(box.name())));
  }

  private static boolean isBelowPrefix(String path, String name) {
    return (path + ".").startsWith(BoxName.prefix(name) + ".");
  }

  private static Stream<Revocation> revocationsOf(String name, ClusterImage image) {
    return image.revocations().values().stream()
        .filter(old -> old.name().equals(name) || old.certificate().equals(BoxName.subject(name)));
  }

  private static StatusException refused(String why) {
    return new StatusException(StatusCode.NO_PERMISSION, why);
  }
}
