package io.sluice.datanode.collector.search;

import io.sluice.datanode.collector.config.NodePatterns;
import io.sluice.datanode.collector.core.Identities;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Variable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a search has found, and what it says about the variables that it has not found. */
public final class SearchResult {
  private final NodePatterns patterns;
  private final Map<String, Found> found = new LinkedHashMap<>();
  private final SortedMap<String, String> rejected = new TreeMap<>();
  private final SortedMap<String, String> unmatched = new TreeMap<>();
  private final List<String> unusedRules = new ArrayList<>();
  private final Set<String> exclusions = new TreeSet<>();

  /** All variables that the search has met, whether they are stored or not. */
  final Set<Variable> seen = new HashSet<>();

  /** The paths that are selected by a node ID. */
  final Set<String> chosen = new HashSet<>();

  /** Those whose IDs the previous search did not have. */
  final Set<String> newlyChosen = new HashSet<>();

  /** The paths that are deselected by a node ID, or by the own path of their variable. */
  final Set<String> dropped = new HashSet<>();

  final Set<String> unreadable = new HashSet<>();
  boolean truncated;
  Identities identities = Identities.NONE;

  SearchResult(NodePatterns patterns) {
    this.patterns = patterns;
  }

  /** Returns the variables by browse path. */
  public Map<String, Found> found() {
    return found;
  }

  /** Returns the causes of rejections by browse path. */
  public SortedMap<String, String> rejected() {
    return rejected;
  }

  /** Returns the entries of {@code nodes} that match nothing, with advice. */
  public SortedMap<String, String> unmatched() {
    return unmatched;
  }

  /** Describes the lines of {@code sampling} and {@code deadband} that apply to no variable. */
  public List<String> unusedRules() {
    return unusedRules;
  }

  /** Returns the patterns that would exclude the variables which can never be stored. */
  public Set<String> exclusions() {
    return exclusions;
  }

  /** Rejects a variable that can never be stored. */
  public void rejectForGood(String path, String cause) {
    found.remove(path);
    rejected.put(path, cause);
    exclusions.add(path);
  }

  public Identities identities() {
    return identities;
  }

  /** Returns whether a later search may find more without a change of the settings. */
  public boolean expectsMore() {
    return !unmatched.isEmpty() || !unreadable.isEmpty();
  }

  /** Returns whether the settings still ask for a path. */
  public boolean selects(String path) {
    return !isWithin(dropped, path)
        && (isWithin(chosen, path) ? patterns.includingAll() : patterns).selects(path);
  }

  /**
   * An item that a node ID has selected ends with that entry, even if a pattern matches its path.
   */
  public boolean selects(Subscription.Item item) {
    String path = item.variable().path();
    boolean byId = item.qualifier() % 2 != 0;
    return selects(path)
        && (byId ? isWithin(chosen, path) && !isWithin(newlyChosen, path) : patterns.selects(path));
  }

  /** Returns whether the server could not say what lies at a path. */
  public boolean isUnreadable(String path) {
    return isWithin(unreadable, path);
  }

  /** Returns whether a selected path has lost its node. */
  public boolean disproves(Subscription.Item item) {
    return !truncated
        && !seen.contains(item.variable())
        && !isUnreadable(item.variable().path())
        && selects(item);
  }

  private static boolean isWithin(Set<String> folders, String path) {
    for (int end = path.length();
        end > 0 && !folders.isEmpty();
        end = path.lastIndexOf('/', end - 1)) {
      if (folders.contains(path.substring(0, end))) {
        return true;
      }
    }
    return false;
  }
}
