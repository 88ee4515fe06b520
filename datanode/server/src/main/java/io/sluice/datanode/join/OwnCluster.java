package io.sluice.datanode.join;

import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeSinksResp;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.PipeView;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SendersResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.datanode.access.RootPassword;
import io.sluice.datanode.access.Users;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.pipe.PipeService;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.sql.statement.Statement;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** The cluster of this node, on which the requests of its commands act as root. */
public record OwnCluster(
    StatementExecutor statements,
    ConfigNodeClient configNode,
    CatalogCache catalog,
    RootPassword rootPassword,
    PipeService service) {
  void execute(Statement statement) throws StatusException {
    statements.execute(
        statement.toString(), statement, new StatementContext("root", ZoneOffset.UTC));
  }

  boolean hasPassword(String user, String password) {
    return Users.hasPassword(catalog.catalog(), user, password);
  }

  List<PipeSinkInfo> sinks() throws StatusException {
    PipeSinksResp answer = configNode.read(node -> node.getPipeSinks(""));
    RemoteFailure.check(answer.getStatus());
    return answer.getSinks();
  }

  List<SenderInfo> senders() throws StatusException {
    SendersResp answer = configNode.read(node -> node.getSenders());
    RemoteFailure.check(answer.getStatus());
    return answer.getSenders();
  }

  /** Returns the sink of a join, including its password key. */
  Optional<PipeSinkInfo> sink() throws StatusException {
    PipeSinksResp answer = configNode.read(node -> node.getBoxSink());
    RemoteFailure.check(answer.getStatus());
    return answer.getSinks().stream().findFirst();
  }

  List<PipeInfo> pipes() throws StatusException {
    PipesResp answer = configNode.read(node -> node.getPipes(""));
    RemoteFailure.check(answer.getStatus());
    return answer.getPipes().stream()
        .map(PipeView::getPipe)
        .filter(pipe -> pipe.getStatus() != PipeStatus.DROP)
        .toList();
  }

  Optional<PipeInfo> pipe() throws StatusException {
    return joinedPipe(pipes());
  }

  /** Returns this node's copy of the pipe of a join, without asking the ConfigNode. */
  Optional<PipeInfo> localPipe() {
    return joinedPipe(service.pipes());
  }

  private static Optional<PipeInfo> joinedPipe(List<PipeInfo> pipes) {
    return pipes.stream().filter(pipe -> pipe.getName().equals(BoxName.PIPE)).findFirst();
  }

  String id() {
    return catalog.catalog().getClusterId();
  }
}
