package io.sluice.datanode.session;

import static java.util.stream.Collectors.toSet;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.rpc.SavedViewInfo;
import io.sluice.common.rpc.SavedViewsResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.rights.Need;
import io.sluice.datanode.rights.Operation;
import io.sluice.datanode.rights.Rights;
import io.sluice.datanode.statement.AuditLog;
import io.sluice.datanode.statement.schema.LegalPath;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The saved views of the console, as one user may see and change them (ADR 108). */
public final class SessionViews {
  private static final int NAME_CHARS_MAX = 100;
  private static final int SERIES_MAX = 64;
  private static final int SETTINGS_MAX = 16;

  /** Settings reach every reader of a view, so they must not be able to name a series. */
  private static final Pattern SETTING = Pattern.compile("[\\w-]{1,40}");

  private final SavedViewStore store;
  private final Account account;
  private final SessionSchema.Lister lister;
  private final AuditLog audit;

  /** The patterns for all sites that match a readable series. Null until it is needed. */
  private Set<PathPattern> readableAtSomeSite;

  SessionViews(SavedViewStore store, Account account, SessionSchema.Lister lister, AuditLog audit) {
    this.store = store;
    this.account = account;
    this.lister = lister;
    this.audit = audit;
  }

  /**
   * Returns the user's own views and the shared ones, each with only the series that the user may
   * read. The view of another user is omitted if none is left.
   */
  public List<SavedViewInfo> list() throws StatusException {
    Rights rights = store.currentRights(account);
    SavedViewsResp answer = store.configNode().read(node -> node.getSavedViews(account.name()));
    RemoteFailure.check(answer.getStatus());
    List<SavedViewInfo> visible = new ArrayList<>();
    for (SavedViewInfo view : answer.getViews()) {
      List<String> series = new ArrayList<>();
      for (String path : view.getSeries()) {
        if (maySee(rights, PathPattern.parse(path))) {
          series.add(path);
        }
      }
      if (!series.isEmpty() || view.getOwner().equals(account.name())) {
        visible.add(view.setSeries(series));
      }
    }
    return visible;
  }

  /**
   * A pattern for all sites names a tag. A user who may read only some sites must not learn of a
   * tag that only the others have.
   */
  private boolean maySee(Rights rights, PathPattern path) throws StatusException {
    if (rights.cover(Operation.READ_POINTS, path)) {
      return true;
    }
    if (!path.hasWildcard() || !rights.reach(Operation.READ_POINTS, path)) {
      return false;
    }
    if (readableAtSomeSite == null) {
      readableAtSomeSite =
          lister.list(PathPattern.ALL, Need.reading(() -> List.of(PathPattern.ALL))).stream()
              .map(series -> atAllSites(PathPattern.parse(series.key().path())))
              .collect(toSet());
    }
    return readableAtSomeSite.contains(path);
  }

  private static PathPattern atAllSites(PathPattern path) {
    List<String> nodes = new ArrayList<>(path.nodes());
    nodes.set(1, "*");
    return PathPattern.of(nodes);
  }

  /** Saves a view, and replaces the user's own view of the same name and kind. */
  public void save(String name, boolean shared, List<String> series, Map<String, String> settings)
      throws StatusException {
    checkName(name);
    checkSettings(settings);
    if (series.isEmpty() || series.size() > SERIES_MAX) {
      throw invalid(
          "A view must have 1 to %d series or patterns. To have fewer, select a tag of all sites, or close some series."
              .formatted(SERIES_MAX));
    }
    Rights rights = store.currentRights(account);
    Set<String> paths = new LinkedHashSet<>();
    for (PathPattern path : LegalPath.patterns(series)) {
      checkWildcards(path);
      if (!maySee(rights, path)) {
        throw new StatusException(
            StatusCode.NO_PERMISSION,
            "You may not read %s. Remove it from the view.".formatted(path));
      }
      paths.add(path.toString());
    }
    var view = new SavedViewInfo(name, account.name(), shared, List.copyOf(paths), settings);
    audit.run(
        describe("SAVE", name, shared),
        () -> RemoteFailure.check(store.configNode().call(node -> node.saveView(view))));
  }

  /** Deletes a view if it exists. The shared view of another user needs MAINTAIN. */
  public void delete(String name, boolean shared) throws StatusException {
    checkName(name);
    boolean ofAnyone = store.currentRights(account).everywhere(Privilege.MAINTAIN);
    audit.run(
        describe("DELETE", name, shared),
        () ->
            RemoteFailure.check(
                store
                    .configNode()
                    .call(node -> node.dropSavedView(account.name(), name, shared, ofAnyone))));
  }

  private static String describe(String action, String name, boolean shared) {
    return action + (shared ? " SHARED VIEW " : " PRIVATE VIEW ") + name;
  }

  private static void checkName(String name) throws StatusException {
    if (name.isBlank()
        || name.length() > NAME_CHARS_MAX
        || name.codePoints()
            .anyMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
      throw invalid(
          "The name of a view must be one line of 1 to %d characters.".formatted(NAME_CHARS_MAX));
    }
  }

  private static void checkSettings(Map<String, String> settings) throws StatusException {
    if (settings.size() > SETTINGS_MAX
        || !Stream.concat(settings.keySet().stream(), settings.values().stream())
            .allMatch(SETTING.asMatchPredicate())) {
      throw invalid(
          "A view can have %d settings, whose names and values are 1 to 40 letters, digits, underscores and hyphens."
              .formatted(SETTINGS_MAX));
    }
  }

  private static void checkWildcards(PathPattern path) throws StatusException {
    List<String> nodes = path.nodes();
    if (nodes.size() < 3
        || IntStream.range(1, nodes.size())
            .anyMatch(i -> path.isWildcard(i) && !(i == 1 && nodes.get(i).equals("*")))) {
      throw invalid(
          "A view needs whole paths of series. Only the site may be a wildcard, as in root.*.oven.temp.");
    }
  }

  private static StatusException invalid(String text) {
    return new StatusException(StatusCode.ILLEGAL_PARAMETER, text);
  }
}
