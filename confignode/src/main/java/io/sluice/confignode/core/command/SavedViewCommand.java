package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.SavedView;
import io.sluice.confignode.core.metadata.User;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Commands about the views that users save in the console (ADR 108). */
public sealed interface SavedViewCommand extends Command {
  int VIEW_CHARS_MAX = 16_000;
  int USER_VIEWS_MAX = 100;
  int USER_CHARS_MAX = 200_000;
  int CLUSTER_VIEWS_MAX = 5_000;
  int CLUSTER_CHARS_MAX = 4_000_000;

  @Override
  default Optional<Feature> requiredFeature() {
    return Optional.of(Feature.SAVED_VIEWS);
  }

  /** Stores a view, or replaces its owner's view of the same name. */
  record Save(SavedView view) implements SavedViewCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      if (!view.owner().equals(User.ROOT)) {
        UserCommand.requireKnown(image, view.owner());
      }
      SavedView old = image.savedViews().get(view.key());
      if (old != null && !old.owner().equals(view.owner())) {
        throw refusal("Another user has shared a view of this name. Choose another name.");
      }
      if (view.length() > VIEW_CHARS_MAX) {
        throw refusal(
            "The view exceeds the limit of %d characters. Select fewer series."
                .formatted(VIEW_CHARS_MAX));
      }
      Collection<SavedView> all = image.savedViews().with(view.key(), view).values();
      requireRoom(
          all.stream().filter(one -> one.owner().equals(view.owner())).toList(),
          USER_VIEWS_MAX,
          USER_CHARS_MAX,
          "A user can save %d views with %d characters in total. Delete one of yours first.");
      requireRoom(
          all,
          CLUSTER_VIEWS_MAX,
          CLUSTER_CHARS_MAX,
          "A cluster can store %d views with %d characters in total. Delete some views first.");
      return List.of(new MetadataRecord.SavedViewSet(view));
    }

    private static void requireRoom(
        Collection<SavedView> views, int viewsMax, int charsMax, String message)
        throws StatusException {
      if (views.size() > viewsMax || views.stream().mapToLong(SavedView::length).sum() > charsMax) {
        throw refusal(message.formatted(viewsMax, charsMax));
      }
    }
  }

  /**
   * Deletes a view if it exists.
   *
   * @param ofAnyone whether the user may delete the shared views of others
   */
  record Drop(SavedView.Key key, String user, boolean ofAnyone) implements SavedViewCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      SavedView view = image.savedViews().get(key);
      if (view == null) {
        return List.of();
      }
      if (!ofAnyone && !view.owner().equals(user)) {
        throw new StatusException(
            StatusCode.NO_PERMISSION,
            "Only its owner or a user with the privilege MAINTAIN can delete a shared view.");
      }
      return List.of(new MetadataRecord.SavedViewGone(key));
    }
  }

  private static StatusException refusal(String text) {
    return new StatusException(StatusCode.ILLEGAL_PARAMETER, text);
  }
}
