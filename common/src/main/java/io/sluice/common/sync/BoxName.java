package io.sluice.common.sync;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The rules for the name of a box, which is also its user and the last node of its prefix. */
public final class BoxName {
  /** The name of the pipe that a join creates. */
  public static final String PIPE = "to_cloud";

  /** The name of that pipe's sink. */
  public static final String SINK = "cloud";

  private static final Set<String> RESERVED = Set.of("root", "time", "timestamp", "defaultcluster");
  private static final String SUBJECT_SUFFIX = ",OU=Sluice box";

  private BoxName() {}

  /** Returns why a box cannot have this name, if there is a reason. */
  public static Optional<String> problem(String name) {
    if (!name.matches("[A-Za-z][A-Za-z0-9_]{0,63}")) {
      return Optional.of(
          "The name of an edge must begin with a letter and consist of at most 64 letters, digits and underscores. Choose another one with --name.");
    }
    return RESERVED.contains(name.toLowerCase(Locale.ROOT))
        ? Optional.of("An edge cannot have the name " + name + ". Choose another one with --name.")
        : Optional.empty();
  }

  /** Returns the path below which the cloud stores the box's data. */
  public static String prefix(String name) {
    return "root." + name;
  }

  /** Returns the subject of the box's certificate. */
  public static String subject(String name) {
    return "CN=" + name + SUBJECT_SUFFIX;
  }

  /** Returns whether a certificate's subject is that of a box. */
  public static boolean isSubject(String subject) {
    return subject.endsWith(SUBJECT_SUFFIX);
  }

  /** Returns the name in a certificate's subject, if it is that of a box. */
  public static Optional<String> ofSubject(String subject) {
    return isSubject(subject) && subject.startsWith("CN=")
        ? Optional.of(subject.substring("CN=".length(), subject.length() - SUBJECT_SUFFIX.length()))
        : Optional.empty();
  }
}
