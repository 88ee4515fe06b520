package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Revocation;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Locks a sender out. Its user and its certificate go too, unless another sender needs them.
 *
 * @param own the sender's rows
 * @param others the rows of all other senders that are not retired
 */
public record RevokeSender(List<Sender> own, List<Sender> others) implements Command {
  public RevokeSender {
    own = List.copyOf(own);
    others = List.copyOf(others);
  }

  @Override
  public Optional<Feature> requiredFeature() {
    return Optional.of(Feature.REVOCATIONS);
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
    Sender.Profile profile = own.get(0).profile();
    if (image.revocations().containsKey(profile.clusterId())) {
      return List.of();
    }

    String certificate = exclusive(image, Sender.Peer::certificate).findFirst().orElse("");
    List<MetadataRecord> records = new ArrayList<>();
    records.add(
        new MetadataRecord.RevocationSet(
            new Revocation(profile.clusterId(), profile.clusterName(), certificate, nowMs)));
    for (String user : droppedUsers(image)) {
      records.addAll(new UserCommand.DropUser(user).decide(image, nowMs));
    }
    return List.copyOf(records);
  }

  /** Tells the operator what the command does to this image, and which access it leaves. */
  public String note(ClusterImage image) {
    if (image.revocations().containsKey(own.get(0).profile().clusterId())) {
      return "The sender was revoked before.";
    }

    List<String> dropped = droppedUsers(image);
    List<String> sentences = new ArrayList<>();
    dropped.forEach(user -> sentences.add("User " + user + " was dropped."));
    for (String user : values(own.stream(), Sender.Peer::user).toList()) {
      if (user.isEmpty()) {
        sentences.add(
            "The sender has no user, so it can return with a new identity. Set sync_require_credentials=true.");
      } else if (!dropped.contains(user)
          && image.users().joins().enrolments().containsKey(user)
          && own.get(0).peer().certificate().equals(BoxName.subject(user))) {
        sentences.add("User " + user + " remains for the edge that has this name now.");
      } else if (!dropped.contains(user)
          && (user.equals(User.ROOT) || image.users().users().containsKey(user))) {
        sentences.add(
            "The sender still knows the password of user "
                + user
                + ", which others need. Change that password.");
      }
    }
    return String.join(" ", sentences);
  }

  private List<String> droppedUsers(ClusterImage image) {
    return exclusive(image, Sender.Peer::user)
        .filter(user -> !user.equals(User.ROOT) && image.users().users().containsKey(user))
        .toList();
  }

  /** Returns the credentials of one kind that no admitted sender shares. */
  private Stream<String> exclusive(ClusterImage image, Function<Sender.Peer, String> kind) {
    // The replacement of a box has its credentials, whether or not it is listed.
    Stream<Sender> otherBoxes =
        image.users().joins().enrolments().values().stream()
            .filter(box -> !box.clusterId().equals(own.get(0).profile().clusterId()))
            .map(box -> box.asSender(0));
    Stream<Sender> admitted =
        Stream.concat(others.stream(), otherBoxes)
            .filter(other -> !image.revocations().containsKey(other.profile().clusterId()));
    Set<String> shared = values(admitted, kind).collect(Collectors.toSet());
    return values(own.stream(), kind).filter(value -> !value.isEmpty() && !shared.contains(value));
  }

  private static Stream<String> values(Stream<Sender> rows, Function<Sender.Peer, String> kind) {
    return rows.map(Sender::peer).map(kind).distinct();
  }
}
