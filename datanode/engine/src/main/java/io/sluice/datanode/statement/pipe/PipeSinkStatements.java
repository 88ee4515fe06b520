package io.sluice.datanode.statement.pipe;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.CreatePipeSinkReq;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeSinksResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.pipe.SinkProbe;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sync.sender.config.SinkTarget;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** CREATE, ALTER, DROP and SHOW PIPESINK. Thread-safe. */
public final class PipeSinkStatements {

  private static final String ONLY_TYPE = "IoTDB";
  private final ConfigNodeClient configNode;
  private final Supplier<ClusterFeatures> features;
  private final SinkMove move;
  private final SinkProbe probe;

  public PipeSinkStatements(
      ConfigNodeClient configNode,
      Supplier<ClusterFeatures> features,
      SinkMove move,
      SinkProbe probe) {
    this.move = move;
    this.probe = probe;
    this.configNode = configNode;
    this.features = features;
  }

  public StatementResult execute(PipeSinkStatement statement) throws StatusException {
    if (statement instanceof PipeSinkStatement.Create create) {
      RemoteFailure.check(create(create));
      return new StatementResult.Done();
    }
    if (statement instanceof PipeSinkStatement.CreateIfAbsent conditional) {
      String name = conditional.create().name();
      Status answer = create(conditional.create());
      if (answer.getCode() == StatusCode.PIPESINK_ERROR && find(name).isPresent()) {
        return new StatementResult.Done(
            "PIPESINK [" + name + "] already exists and was not changed.");
      }
      RemoteFailure.check(answer);
      return new StatementResult.Done();
    }
    if (statement instanceof PipeSinkStatement.Alter alter) {
      return alter(alter);
    }
    if (statement instanceof PipeSinkStatement.DropIfPresent conditional) {
      Status answer = configNode.call(node -> node.dropPipeSink(conditional.name()));
      if (answer.getCode() == StatusCode.PIPESINK_ERROR && find(conditional.name()).isEmpty()) {
        return new StatementResult.Done("PIPESINK [" + conditional.name() + "] does not exist.");
      }
      RemoteFailure.check(answer);
      return new StatementResult.Done();
    }
    if (statement instanceof PipeSinkStatement.Drop drop) {
      RemoteFailure.check(configNode.call(node -> node.dropPipeSink(drop.name())));
      return new StatementResult.Done();
    }
    if (statement instanceof PipeSinkStatement.Show show) {
      return show(show.name());
    }
    return new ResultTable().text("Type").row(ONLY_TYPE).result();
  }

  private CreatePipeSinkReq request(PipeSinkStatement.Create create) throws StatusException {
    if (!create.type().equalsIgnoreCase(ONLY_TYPE)) {
      throw refused(
          "PIPESINK type [%s] is not supported, only %s is".formatted(create.type(), ONLY_TYPE));
    }
    SinkAttributes given = SinkAttributes.of(create.attributes(), Optional.empty());
    given.require(features.get());
    PipeSinkInfo blank = SinkFields.blank(create.name());
    SinkTarget target = SinkTargets.after(given, blank);
    checkBacklogOrder(target);
    PipeSinkChange change = SinkFields.change(given);
    addPassword(change, given, blank, target);
    return new CreatePipeSinkReq(
            create.name(), ONLY_TYPE, target.address().host(), target.address().port())
        .setOptions(change.equals(new PipeSinkChange()) ? null : change);
  }

  /**
   * Adds the password itself if the statement asks for that, or if the receiver is IoTDB (ADR 64).
   */
  private void addPassword(
      PipeSinkChange change, SinkAttributes given, PipeSinkInfo before, SinkTarget target)
      throws StatusException {
    Optional<String> password = given.get(SinkAttribute.PASSWORD);
    if (password.isEmpty()) {
      return;
    }

    boolean keep =
        given
            .get(SinkAttribute.KEEP_PASSWORD)
            .map(Boolean::valueOf)
            .orElseGet(() -> before.isPasswordKept() || probe.isIotdb(target));
    if (keep) {
      features.get().require(Feature.IOTDB_RECEIVERS);
      change.setPassword(password.get().getBytes(StandardCharsets.UTF_8));
    }
  }

  private Status create(PipeSinkStatement.Create create) throws StatusException {
    CreatePipeSinkReq request = request(create);
    return configNode.call(node -> node.createPipeSink(request));
  }

  private StatementResult alter(PipeSinkStatement.Alter alter) throws StatusException {
    Optional<PipeSinkInfo> found = find(alter.name());
    SinkAttributes given = SinkAttributes.of(alter.attributes(), found.map(PipeSinkInfo::getUser));
    given.require(features.get());
    PipeSinkInfo sink =
        found.orElseThrow(() -> refused("PIPESINK [" + alter.name() + "] does not exist"));
    if (given.get(SinkAttribute.SSL).equals(Optional.of("true"))
        && sink.getName().equals(BoxName.SINK)) {
      // A box trusts the authority that its token has pinned.
      probe
          .joinedTrustStore(given.get(SinkAttribute.USER).orElse(sink.getUser()))
          .ifPresent(path -> given.texts().putIfAbsent(SinkAttribute.TRUST_STORE_PATH, path));
    }
    SinkTarget before = SinkTargets.of(sink);
    SinkTarget after = SinkTargets.after(given, sink);
    checkStoredPasswords(sink, given, before, after);
    if (SinkTargets.isRerouted(before, after)
        || !before.link().backlogOrder().equals(after.link().backlogOrder())) {
      checkBacklogOrder(after);
    }
    PipeSinkChange change = SinkFields.change(given);
    String warning = move.addTo(change, sink, after);
    addPassword(change, given, sink, after);
    RemoteFailure.check(configNode.call(node -> node.alterPipeSink(alter.name(), change)));
    // A row, since few clients show the text of a success.
    return warning.isEmpty()
        ? new StatementResult.Done()
        : new ResultTable().text("Warning").row(warning).result();
  }

  /**
   * Rejects a change that would send a stored password to another server, unless the statement
   * repeats the password.
   */
  private static void checkStoredPasswords(
      PipeSinkInfo sink, SinkAttributes given, SinkTarget before, SinkTarget after)
      throws StatusException {
    if (sink.isPasswordKept()
        && SinkTargets.isRerouted(before, after)
        && given.get(SinkAttribute.USER).isEmpty()) {
      throw refused(
          "PIPESINK ["
              + sink.getName()
              + "] stores its password, and would send it to whichever server answers."
              + " To change its address, proxy or TLS settings, specify user and password again.");
    }
    boolean proxyLogin = after.link().proxy().filter(proxy -> !proxy.user().isEmpty()).isPresent();
    if (proxyLogin
        && !SinkTargets.proxyOf(before).equals(SinkTargets.proxyOf(after))
        && !given.link().names(SinkAttribute.PROXY_PASSWORD)) {
      throw refused(
          "PIPESINK ["
              + sink.getName()
              + "] would send its proxy_password to the new proxy."
              + " Specify proxy_password again, or remove the credentials with proxy_user=''.");
    }
  }

  private void checkBacklogOrder(SinkTarget target) throws StatusException {
    if (!target.link().backlogOrder().equals(BacklogOrder.IN_ORDER) && probe.isIotdb(target)) {
      throw refused(
          "Cannot use backlog_order='live_first' ('realtime-first') or priority because the receiver at "
              + target.address()
              + " is IoTDB, where older values that arrive later would overwrite newer ones. Use backlog_order='in_order' and priority=''.");
    }
  }

  private Optional<PipeSinkInfo> find(String name) throws StatusException {
    PipeSinksResp answer = configNode.call(node -> node.getPipeSinks(""));
    RemoteFailure.check(answer.getStatus());
    return answer.getSinks().stream().filter(sink -> sink.getName().equals(name)).findFirst();
  }

  private StatementResult show(String name) throws StatusException {
    PipeSinksResp answer = configNode.call(node -> node.getPipeSinks(""));
    RemoteFailure.check(answer.getStatus());
    List<PipeSinkInfo> shown =
        answer.getSinks().stream()
            .filter(sink -> name == null || sink.getName().equals(name))
            .toList();
    if (name != null && shown.isEmpty()) {
      throw refused("PIPESINK [" + name + "] does not exist");
    }
    ResultTable table = new ResultTable().text("Name", "Type", "Attributes");
    for (PipeSinkInfo sink : shown) {
      table.row(sink.getName(), sink.getType(), SinkAttribute.shown(SinkFields.read(sink)));
    }
    return table.result();
  }

  private static StatusException refused(String text) {
    return new StatusException(StatusCode.PIPESINK_ERROR, text);
  }
}
