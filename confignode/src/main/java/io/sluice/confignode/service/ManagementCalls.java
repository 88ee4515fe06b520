package io.sluice.confignode.service;

import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.rpc.DirectivesResp;
import io.sluice.common.rpc.ReceivedQuery;
import io.sluice.common.rpc.RunningSettingsResp;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.rpc.SenderEventsResp;
import io.sluice.common.rpc.SettingVersionsResp;
import io.sluice.common.rpc.SettingsChange;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.value.Fields;
import io.sluice.confignode.controller.LeaderTasks;
import io.sluice.confignode.core.command.AcceptSettings;
import io.sluice.confignode.core.command.ContinuousQueryCommand;
import io.sluice.confignode.core.command.ManagementCommand;
import io.sluice.confignode.core.metadata.Enrolment;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.NotLeadingException;
import io.sluice.confignode.senders.SettingLists;
import io.sluice.confignode.thrift.ContinuousQueryConverter;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.thrift.TBaseHelper;

/** Calls about the settings and requests for senders, and about the settings from receivers. */
abstract class ManagementCalls extends JoinCalls {
  private final SettingChanges changes;

  ManagementCalls(LeaderCalls leading, NodeConfiguration own, MetadataGroup metadata) {
    super(leading, own, metadata);
    this.changes = new SettingChanges(metadata);
  }

  @Override
  public DirectResp directSenders(DirectivesInfo wanted) {
    return leading.answer(
        leader -> {
          var scope = new SenderScope(wanted.getSenders(), wanted.getPipe());
          List<Directive> directives =
              Fields.decode(wanted.getDirectives(), ManagementBytes::readDirectives);
          if (directives.get(0) instanceof Directive.Setting) {
            return changes.run(leader, asChange(scope, directives));
          }
          ManagementCommand.Ask command = leader.senders().ask(scope, directives.get(0));
          leader.decide(command);
          return leader
              .senders()
              .count(scope, directives)
              .setId(command.request().id())
              .setStatus(succeeded());
        },
        DirectResp::new);
  }

  private static SettingsChange asChange(SenderScope scope, List<Directive> directives) {
    List<Directive.Setting> settings =
        directives.stream().map(Directive.Setting.class::cast).toList();
    return new SettingsChange(
            scope.senders(),
            scope.pipe(),
            settings.get(0).user(),
            settings.stream().map(Directive.Setting::attribute).toList())
        .setValues(settings.stream().map(Directive.Setting::value).toList());
  }

  @Override
  public Status resetSenderSettings(String senders, String pipe, List<String> attributes) {
    return alterSenders(new SettingsChange(senders, pipe, "", attributes)).getStatus();
  }

  @Override
  public DirectResp alterSenders(SettingsChange change) {
    return leading.answer(leader -> changes.run(leader, change), DirectResp::new);
  }

  @Override
  public Status stopSenderRequest(long id) {
    return leading.decide(new ManagementCommand.Stop(id));
  }

  @Override
  public DirectivesResp getSenderSettings() {
    return leading.answer(
        leader -> new DirectivesResp(succeeded()).setDirectives(lists(leader, "").allStored()),
        DirectivesResp::new);
  }

  @Override
  public DirectivesResp getSettingsOfSenders(String senders) {
    return leading.answer(
        leader -> new DirectivesResp(succeeded()).setDirectives(lists(leader, senders).ofSenders()),
        DirectivesResp::new);
  }

  @Override
  public SettingVersionsResp getSettingVersions(String senders, long rowsMax) {
    return leading.answer(
        leader ->
            new SettingVersionsResp(succeeded()).setRows(lists(leader, senders).versions(rowsMax)),
        SettingVersionsResp::new);
  }

  @Override
  public RunningSettingsResp getRunningSettings(String senders) {
    return leading.answer(
        leader -> new RunningSettingsResp(succeeded()).setRows(lists(leader, senders).running()),
        RunningSettingsResp::new);
  }

  private SettingLists lists(LeaderTasks leader, String senders)
      throws NotLeadingException, InterruptedException {
    // A deposed leader would still answer with its old image.
    metadata.currentImage();
    return leader.senders().lists(new SenderScope(senders, ""));
  }

  @Override
  public Status acceptSettings(List<ByteBuffer> settings, List<ReceivedQuery> queries) {
    return leading.decide(
        new AcceptSettings(
            settings.stream()
                .map(TBaseHelper::byteBufferToByteArray)
                .map(bytes -> Fields.decode(bytes, ReceivedSetting::read))
                .toList(),
            queries.stream().map(ManagementCalls::query).toList()));
  }

  private static AcceptSettings.Query query(ReceivedQuery received) {
    return new AcceptSettings.Query(
        new ContinuousQueryCommand.CreateContinuousQuery(
            ContinuousQueryConverter.query(received.getQuery()), received.getBoundaryMs()),
        received.getReplaces());
  }

  @Override
  public DirectivesResp getBoxSettings(String name) {
    return leading.answer(
        leader -> {
          Enrolment box = metadata.currentImage().users().joins().enrolments().get(name);
          List<Directive> settings = box == null ? List.of() : leader.senders().settingsOf(box);
          return new DirectivesResp(succeeded())
              .setDirectives(
                  List.of(
                      new DirectivesInfo(
                          name,
                          BoxName.PIPE,
                          Fields.encode(out -> ManagementBytes.write(out, settings)))));
        },
        DirectivesResp::new);
  }

  @Override
  public SenderEventsResp getSenderRequests(String senders, long id) {
    return events(leader -> leader.senders().requests(new SenderScope(senders, ""), id));
  }

  @Override
  public SenderEventsResp getSenderOutages(String senders) {
    return events(leader -> leader.senders().outages(new SenderScope(senders, "")));
  }

  @Override
  public SenderEventsResp getSenderStatuses(String senders, String pipe) {
    return events(leader -> leader.senders().statuses(new SenderScope(senders, pipe)));
  }

  @Override
  public SenderEventsResp getSenderAnswers(String senders, long id) {
    return events(leader -> leader.senders().answers(new SenderScope(senders, ""), id));
  }

  private SenderEventsResp events(LeaderCalls.Work<List<SenderEvent>> list) {
    return leading.answer(
        leader -> {
          // A deposed leader would still answer with its old table.
          metadata.currentImage();
          return new SenderEventsResp(succeeded()).setEvents(list.run(leader));
        },
        SenderEventsResp::new);
  }

  static Status succeeded() {
    return new Status(StatusCode.SUCCESS, "");
  }
}
