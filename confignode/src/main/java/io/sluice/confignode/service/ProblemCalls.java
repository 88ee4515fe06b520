package io.sluice.confignode.service;

import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.NotificationCall;
import io.sluice.common.rpc.NotificationsResp;
import io.sluice.common.rpc.ProblemsResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.command.ProblemCommand;
import io.sluice.confignode.core.metadata.ProblemsImage;
import io.sluice.confignode.problems.ProblemConverter;
import io.sluice.confignode.raft.MetadataGroup;

/** Calls about problems, webhooks and silences. */
abstract class ProblemCalls extends ManagementCalls {
  ProblemCalls(LeaderCalls leading, NodeConfiguration own, MetadataGroup metadata) {
    super(leading, own, metadata);
  }

  @Override
  public ProblemsResp getProblems() {
    return leading.answer(
        leader -> {
          // A deposed leader would still answer with its old list.
          metadata.currentImage();
          leader.awaitFirstRound();
          leader.problems().survey();
          return new ProblemsResp(succeeded()).setProblems(leader.problems().monitor().list());
        },
        ProblemsResp::new);
  }

  @Override
  public NotificationsResp getNotifications() {
    return leading.answer(
        leader -> {
          ProblemsImage stored = metadata.currentImage().problems();
          return new NotificationsResp(succeeded())
              .setWebhooks(
                  stored.webhooks().values().stream()
                      .map(leader.problems().monitor()::describe)
                      .toList())
              .setSilences(
                  stored.silences().values().stream().map(ProblemConverter::info).toList());
        },
        NotificationsResp::new);
  }

  @Override
  public Status manageNotifications(NotificationCall call) {
    return switch (call.getSetField()) {
      case CREATE_WEBHOOK ->
          leading.decide(
              new ProblemCommand.CreateWebhook(
                  ProblemConverter.webhook(call.getCreateWebhook(), WallClock.SYSTEM.nowMs())));
      case DROP_WEBHOOK -> leading.decide(new ProblemCommand.DropWebhook(call.getDropWebhook()));
      case CREATE_SILENCE ->
          leading.decide(
              new ProblemCommand.CreateSilence(ProblemConverter.silence(call.getCreateSilence())));
      case DROP_SILENCE -> leading.decide(new ProblemCommand.DropSilence(call.getDropSilence()));
      case VERIFY_WEBHOOK ->
          leading.run(
              leader ->
                  leader
                      .problems()
                      .monitor()
                      .verify(
                          ProblemCommand.webhook(
                              metadata.currentImage(), call.getVerifyWebhook())));
    };
  }
}
