package io.sluice.confignode.service;

import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.SavedViewInfo;
import io.sluice.common.rpc.SavedViewsResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.SavedViewCommand;
import io.sluice.confignode.core.metadata.SavedView;
import io.sluice.confignode.raft.MetadataGroup;

/** Calls about the views that users save in the console. */
abstract class SavedViewCalls extends ProblemCalls {
  SavedViewCalls(LeaderCalls leading, NodeConfiguration own, MetadataGroup metadata) {
    super(leading, own, metadata);
  }

  @Override
  public SavedViewsResp getSavedViews(String user) {
    return leading.answer(
        leader ->
            new SavedViewsResp(succeeded())
                .setViews(
                    metadata.currentImage().savedViews().values().stream()
                        .filter(view -> view.shared() || view.owner().equals(user))
                        .map(SavedViewCalls::info)
                        .toList()),
        SavedViewsResp::new);
  }

  private static SavedViewInfo info(SavedView view) {
    return new SavedViewInfo(
            view.name(), view.owner(), view.shared(), view.series(), view.settings())
        .setSavedAtMs(view.savedAtMs());
  }

  @Override
  public Status saveView(SavedViewInfo view) {
    return leading.decide(
        new SavedViewCommand.Save(
            new SavedView(
                view.getName(),
                view.getOwner(),
                view.isShared(),
                view.getSeries(),
                view.getSettings(),
                WallClock.SYSTEM.nowMs())));
  }

  @Override
  public Status dropSavedView(String user, String name, boolean shared, boolean ofAnyone) {
    return leading.decide(
        new SavedViewCommand.Drop(SavedView.Key.of(user, name, shared), user, ofAnyone));
  }
}
