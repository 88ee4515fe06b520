package io.sluice.confignode.service;

import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.NotificationCall;
import io.sluice.common.rpc.NotificationsResp;
import io.sluice.common.rpc.ProblemsResp;
import io.sluice.common.rpc.SenderDevicesResp;
import io.sluice.common.rpc.SilenceInfo;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.controller.LeaderTasks;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.ProblemCommand;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.ProblemsImage;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.Silence;
import io.sluice.confignode.core.metadata.WorkingHours;
import io.sluice.confignode.problems.ProblemConverter;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.List;
import java.util.Map;

/** Calls about problems, watched devices and notifications. */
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
  public ProblemsResp getProblemHistory() {
    return leading.answer(
        leader -> {
          metadata.currentImage();
          return new ProblemsResp(succeeded()).setProblems(leader.problems().monitor().history());
        },
        ProblemsResp::new);
  }

  @Override
  public SenderDevicesResp getSenderDevices(String senders) {
    return leading.answer(
        leader -> {
          metadata.currentImage();
          leader.problems().survey();
          return new SenderDevicesResp(succeeded())
              .setDevices(leader.senders().devices(new SenderScope(senders, "")));
        },
        SenderDevicesResp::new);
  }

  @Override
  public NotificationsResp getNotifications() {
    return leading.answer(
        leader -> {
          ProblemsImage stored = metadata.currentImage().problems();
          List<Problem> present = leader.problems().monitor().present();
          return new NotificationsResp(succeeded())
              .setWebhooks(
                  stored.webhooks().values().stream()
                      .map(leader.problems().monitor()::describe)
                      .toList())
              .setSilences(
                  stored.silences().values().stream()
                      .filter(silence -> !silence.isOver(WallClock.SYSTEM.nowMs(), present))
                      .map(silence -> ProblemConverter.info(silence, present))
                      .toList())
              .setWorkingHours(
                  stored.workingHours().values().stream()
                      .sorted(WorkingHours.PRECEDENCE)
                      .map(ProblemConverter::info)
                      .toList());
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
      case CREATE_SILENCE -> leading.run(leader -> silence(leader, call.getCreateSilence()));
      case DROP_SILENCE -> leading.decide(new ProblemCommand.DropSilence(call.getDropSilence()));
      case CREATE_WORKING_HOURS ->
          leading.run(
              leader ->
                  leader.decide(
                      new ProblemCommand.CreateWorkingHours(
                          ProblemConverter.workingHours(
                              call.getCreateWorkingHours(), WallClock.SYSTEM.nowMs()))));
      case DROP_WORKING_HOURS ->
          leading.decide(new ProblemCommand.DropWorkingHours(call.getDropWorkingHours()));
      case RETIRE_DEVICES -> leading.run(leader -> retire(leader, call.getRetireDevices()));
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

  private static void silence(LeaderTasks leader, SilenceInfo wanted)
      throws StatusException, NotLeadingException, InterruptedException {
    List<Problem> present = leader.problems().monitor().present();
    Silence silence = ProblemConverter.silence(wanted);
    leader.decide(
        new ProblemCommand.CreateSilence(
            wanted.isOnlyPresent() ? silence.limitedTo(present) : silence, present));
  }

  private static void retire(LeaderTasks leader, List<String> patterns)
      throws StatusException, NotLeadingException, InterruptedException {
    leader.problems().survey();
    List<ProblemMemo> changed =
        leader.senders().retire(patterns.stream().map(PathPattern::parse).toList());
    // The monitor would otherwise store the lists of its previous survey again.
    leader.problems().survey();
    for (Command command : ProblemCommand.SaveMemos.of(changed, Map.of())) {
      leader.decide(command);
    }
  }
}
