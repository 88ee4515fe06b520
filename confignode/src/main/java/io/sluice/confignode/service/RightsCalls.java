package io.sluice.confignode.service;

import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.PrivilegesReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.RightsCommand;
import io.sluice.confignode.core.command.UserCommand;
import io.sluice.confignode.core.metadata.User;
import io.sluice.confignode.thrift.UserConverter;
import java.util.function.Function;

/** Calls about users, roles and what they may do. */
abstract class RightsCalls implements ConfigNodeService.Iface {
  final LeaderCalls leading;
  final NodeConfiguration own;

  /**
   * @param own the configuration of this process
   */
  RightsCalls(LeaderCalls leading, NodeConfiguration own) {
    this.leading = leading;
    this.own = own;
  }

  @Override
  public Status createUser(UserInfo user) {
    Parameter<Boolean> all = Parameters.NEW_USERS_HAVE_ALL_PRIVILEGES;
    String text = own.running().getOrDefault(all.key(), all.defaultText());
    boolean withoutPrivileges = !all.type().parse(text);
    return withUser(user, created -> new UserCommand.CreateUser(created, withoutPrivileges));
  }

  @Override
  public Status setPassword(UserInfo user) {
    return withUser(user, UserCommand.SetPassword::new);
  }

  private Status withUser(UserInfo info, Function<User, Command> command) {
    User user;
    try {
      user = UserConverter.user(info);
    } catch (IllegalArgumentException e) {
      return new Status(StatusCode.ILLEGAL_PARAMETER, e.getMessage());
    }
    return leading.decide(command.apply(user));
  }

  @Override
  public Status dropUser(String name) {
    return leading.decide(new UserCommand.DropUser(name));
  }

  @Override
  public Status createRole(String name) {
    return leading.decide(new RightsCommand.CreateRole(name));
  }

  @Override
  public Status dropRole(String name) {
    return leading.decide(new RightsCommand.DropRole(name));
  }

  @Override
  public Status grantRole(String role, String user) {
    return leading.decide(new RightsCommand.GrantRole(role, user));
  }

  @Override
  public Status revokeRole(String role, String user) {
    return leading.decide(new RightsCommand.RevokeRole(role, user));
  }

  @Override
  public Status grantPrivileges(PrivilegesReq req) {
    return withPrivileges(
        req,
        req.isModern()
            ? (holder, privileges, paths) ->
                new RightsCommand.GrantOn(holder, privileges, paths, req.isGrantOption())
            : RightsCommand.GrantPrivileges::new);
  }

  @Override
  public Status revokePrivileges(PrivilegesReq req) {
    return withPrivileges(
        req, req.isModern() ? RightsCommand.RevokeOn::new : RightsCommand.RevokePrivileges::new);
  }

  private Status withPrivileges(PrivilegesReq req, UserConverter.PrivilegesChange change) {
    Command command;
    try {
      command = UserConverter.command(req, change);
    } catch (StatusException e) {
      return new Status(e.code(), e.getMessage());
    }
    return leading.decide(command);
  }
}
