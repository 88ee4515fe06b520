package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A chart that a user has saved in the console (ADR 108).
 *
 * @param owner empty for a shared view whose user was dropped
 * @param series paths, in which the site may be a wildcard
 * @param settings the time range and the like, which only the console interprets
 */
public record SavedView(
    String name,
    String owner,
    boolean shared,
    List<String> series,
    Map<String, String> settings,
    long savedAtMs) {
  public SavedView {
    series = List.copyOf(series);
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }

  /** Shared views have one namespace, and each user has another for private views. */
  public record Key(String user, String name) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::user).thenComparing(Key::name);

    public static Key of(String user, String name, boolean shared) {
      return new Key(shared ? "" : user, name);
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  public Key key() {
    return Key.of(owner, name, shared);
  }

  /** Returns the number of characters that count towards the limits. */
  public long length() {
    return Stream.of(List.of(name, owner), series, settings.keySet(), settings.values())
        .flatMap(Collection::stream)
        .mapToLong(String::length)
        .sum();
  }

  /** Removes a dropped user's private views. Its shared ones stay, but belong to nobody. */
  static PersistentMap<Key, SavedView> withoutUser(PersistentMap<Key, SavedView> all, String user) {
    PersistentMap<Key, SavedView> left = all;
    for (SavedView view : all.values()) {
      if (view.owner.equals(user)) {
        left = view.shared ? left.with(view.key(), view.withoutOwner()) : left.without(view.key());
      }
    }
    return left;
  }

  private SavedView withoutOwner() {
    return new SavedView(name, "", shared, series, settings, savedAtMs);
  }
}
