package io.sluice.sync.receiver.net;

import io.sluice.common.config.UserRequirement;
import io.sluice.common.credential.Challenge;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.value.Quality;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.receiver.port.SenderUsers.Act;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * As whom one sender comes: the exchange of {@code docs/formats/sync-frames.md}, seen from the
 * receiver. Used on the session's lane.
 */
final class SenderIdentity {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** For names that are not known: what is asked for looks alike, and no proof is right. */
  private static final SecretBytes UNKNOWN_SALT_KEY = random(32);

  private static final int USER_CHARS_MAX = 256;

  private final SenderUsers users;
  private final UUID receiver;
  private final String address;

  private volatile Challenge challenge;

  /** Null for a user that does not exist. */
  private Verifier verifier;

  private volatile boolean proven;

  /** Null until the sender has said what it feeds. */
  private Frame.Hello feeds;

  /** Whether the sender has announced deletions in its HELLO or has begun to send one. */
  private boolean deletes;

  SenderIdentity(SenderUsers users, UUID receiver, String address) {
    this.users = users;
    this.receiver = receiver;
    this.address = address;
  }

  /** What to answer to a name: a challenge or a refusal. */
  Frame.FromReceiver identify(Frame.Identify identify) {
    if (challenge != null || identify.user().length() > USER_CHARS_MAX) {
      return new Frame.Refused(Refusal.PROTOCOL, "IDENTIFY is not due");
    }
    long waitMs = users.waitMs(identify.user(), address);
    if (waitMs > 0) {
      return refused(
          identify.user(), "too many wrong proofs, to be tried again in " + waitMs + " ms");
    }
    Optional<Verifier> known = users.verifier(identify.user());
    verifier = known.orElse(null);
    SecretBytes salt = known.map(Verifier::salt).orElseGet(() -> madeUpSalt(identify.user()));
    int iterations = known.map(Verifier::iterations).orElse(Verifier.ITERATIONS);
    challenge =
        new Challenge(
            receiver,
            identify.user(),
            identify.nonce(),
            random(Challenge.NONCE_BYTES),
            salt,
            iterations);
    return new Frame.ProofWanted(challenge.receiverNonce(), salt, iterations);
  }

  /** What to answer to a proof. */
  Frame.FromReceiver prove(Frame.Proof proof) {
    if (challenge == null || proven) {
      return new Frame.Refused(Refusal.PROTOCOL, "PROOF is not due");
    }
    String user = challenge.user();
    boolean right = verifier != null && challenge.accepts(verifier, proof.proof().toArray());
    users.proved(user, address, right);
    if (!right) {
      return refused(user, "wrong user name or password");
    }
    proven = true;
    return new Frame.Believed(SecretBytes.of(challenge.receiverProof(verifier)));
  }

  private Frame.Refused refused(String user, String why) {
    return new Frame.Refused(
        Refusal.CREDENTIALS, "user '" + user + "' from " + address + " is refused: " + why);
  }

  /** Why this sender may not have {@code frame} answered; null when it may. Quick. */
  Frame.Refused missing(Frame.FromSender frame) {
    if (frame instanceof Frame.Hello hello) {
      feeds = hello;
      deletes |= hello.syncDeletions();
    } else if (frame instanceof Frame.FileBegin begin) {
      deletes |= begin.content() == Frame.Content.DELETION;
    }
    Frame.Refused missing = missing();
    if (missing != null) {
      return missing;
    } else if (frame instanceof Frame.DigestsWanted wanted) {
      return lackingToCompare(wanted.asker(), wanted.parts().stream().map(DigestSpans::part));
    } else if (frame instanceof Frame.RowsWanted wanted) {
      return lackingToCompare(wanted.asker(), Stream.of(wanted.part()));
    } else if (frame instanceof Frame.TtlsWanted wanted) {
      return lacking(wanted.asker().database(), Act.COMPARE);
    } else if (frame instanceof Frame.HoldingsWanted wanted) {
      return lacking(wanted.asker().database(), Act.WRITE);
    } else if (frame instanceof Frame.CorruptWanted wanted) {
      return lacking(wanted.asker().database(), Act.WRITE);
    } else if (frame instanceof Frame.UnselectedWanted wanted) {
      return lacking(wanted.asker().database(), Act.COMPARE);
    } else if (frame instanceof Frame.Notice notice) {
      return lacking(notice.database(), Act.WRITE);
    }
    return frame instanceof Frame.Repair repair
        ? lacking(repair.asker().database(), Act.WRITE)
        : null;
  }

  /** Why this sender may not go on, or not any more; null when it may. Quick. */
  Frame.Refused missing() {
    if (proven) {
      return users.holds(challenge.user(), verifier)
          ? lackingToFeed()
          : refused(challenge.user(), "the user was dropped or has another password by now");
    }
    Optional<UserRequirement> requirement = users.requirement();
    if (challenge == null && requirement.isEmpty()) {
      return lackingToFeed();
    }
    return new Frame.Refused(
        Refusal.CREDENTIALS,
        "a sender from "
            + address
            + " needs a user and password here. Give them to its PIPESINK."
            + requirement.map(reason -> " " + reason.explanation()).orElse(""));
  }

  /** Returns the refusal if the sender's user lacks a privilege for one of the series, or null. */
  Frame.Refused lacking(Stream<DeviceSeries> series, Act act) {

    return series
        .flatMap(device -> users.lacks(user(), device, act).stream())
        .findFirst()
        .map(this::unprivileged)
        .orElse(null);
  }

  /**
   * Returns each {@code @online} and {@code @sequence} for which the user lacks a privilege, unless
   * it lacks one for another series too. A pipe sends them unasked, so they must not stop it. They
   * are not accepted either, because they can also describe the series of other users.
   */
  List<SeriesConflict> lackingOnlySources(List<DeviceSeries> series, Act act) {
    List<SeriesConflict> sources = new ArrayList<>();
    for (DeviceSeries device : series) {
      for (String name : device.measurements()) {
        Optional<String> lack =
            users.lacks(user(), new DeviceSeries(device.device(), List.of(name)), act);
        if (lack.isPresent()) {
          if (!proven || !Quality.isOfSource(name)) {
            return List.of();
          }
          sources.add(new SeriesConflict(device.device(), name, unprivileged(lack.get()).text()));
        }
      }
    }
    return sources;
  }

  private Frame.Refused lackingToCompare(Frame.Asker asker, Stream<DigestPart> parts) {
    Frame.Refused refused =
        lacking(
            parts.map(part -> new DeviceSeries(part.device(), part.measurements())), Act.COMPARE);
    return refused == null ? lacking(asker.database(), Act.COMPARE) : refused;
  }

  private Frame.Refused lackingToFeed() {
    if (feeds == null) {
      return null;
    }
    Frame.Refused toWrite = lacking(feeds.database(), Act.WRITE);
    return toWrite == null && deletes ? lacking(feeds.database(), Act.DELETE) : toWrite;
  }

  /** Returns the sender's claim to the sources of its user. */
  SourceOwner owner() {
    return new SourceOwner(users, user());
  }

  private String user() {
    return proven ? challenge.user() : "";
  }

  private Frame.Refused unprivileged(String lack) {
    return proven
        ? refused(user(), lack)
        : new Frame.Refused(
            Refusal.CREDENTIALS,
            "a sender without a user from "
                + address
                + " is refused: its series belong to an edge that has joined the receiver. Give the pipe another prefix, or run ./sluice join.");
  }

  /** Returns whether the sender has proved that it knows a user's password. */
  boolean hasUser() {
    return proven;
  }

  /** Returns the refusal if the user has the privilege for nothing below a path, or null. */
  Frame.Refused lacking(String database, Act act) {
    return users.lacks(user(), database, act).map(this::unprivileged).orElse(null);
  }

  private static SecretBytes madeUpSalt(String user) {
    byte[] key = UNKNOWN_SALT_KEY.toArray();
    SecretBytes made = Challenge.digest(key, user.getBytes(StandardCharsets.UTF_8));
    return SecretBytes.of(Arrays.copyOf(made.toArray(), Verifier.SALT_BYTES));
  }

  private static SecretBytes random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return SecretBytes.of(bytes);
  }
}
