package io.sluice.datanode.statement.sender;

import io.netty.util.NetUtil;
import io.sluice.common.authority.Issuer;
import io.sluice.common.authority.Pem;
import io.sluice.common.config.HostPort;
import io.sluice.common.feature.Feature;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.rpc.JoinTokenInfo;
import io.sluice.common.rpc.JoinTokensResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.authority.EdgeHosts;
import io.sluice.datanode.authority.Token;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.JoinStatement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/** Executes CREATE AUTHORITY and the statements about join tokens. Thread-safe. */
public final class JoinStatements {
  private final ConfigNodeClient configNode;
  private final ClusterRegions cluster;
  private final WallClock clock;

  /** Null until the node serves clients. */
  private volatile Server server;

  /** The client port of this node, as boxes see it. */
  public interface Server {
    /** Brings the port's certificate up to date, and returns the authority that has issued it. */
    X509Certificate authority() throws IOException;

    /** Returns the number of the port. */
    int port();
  }

  /** Creates the executor, which makes no tokens before {@link #offer}. */
  public JoinStatements(ConfigNodeClient configNode, ClusterRegions cluster, WallClock clock) {
    this.configNode = configNode;
    this.cluster = cluster;
    this.clock = clock;
  }

  /** Sets the port for which tokens are made. */
  public void offer(Server port) {
    server = port;
  }

  /** Executes a statement of a user; times are shown in {@code zone}. */
  public StatementResult execute(JoinStatement statement, String user, ZoneId zone)
      throws StatusException {
    cluster.features().require(Feature.JOINS);
    try {
      if (statement instanceof JoinStatement.CreateAuthority create) {
        createAuthority(
            hosts(
                TokenAttributes.byName(create.attributes(), List.of("hosts"))
                    .getOrDefault("hosts", "")));
      } else if (statement instanceof JoinStatement.CreateToken create) {
        return createToken(TokenAttributes.of(create.attributes(), clock.nowMs()), user, zone);
      } else if (statement instanceof JoinStatement.DropToken drop) {
        String id = Token.parse(drop.id().text()).map(Token::id).orElse(drop.id().text());
        RemoteFailure.check(configNode.call(node -> node.dropJoinToken(id)));
      } else {
        return show(zone);
      }
      return new StatementResult.Done();
    } catch (IOException e) {
      throw new StatusException(StatusCode.EXECUTE_ERROR, FileTrouble.textOf(e), e);
    }
  }

  /** Splits a list of host names and IP addresses, and rejects anything else. */
  public static List<String> hosts(String list) throws StatusException {
    List<String> hosts =
        Stream.of(list.split(",", -1)).map(host -> host.strip().toLowerCase(Locale.ROOT)).toList();
    for (String host : hosts) {
      boolean name =
          host.matches("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?")
              && !host.matches("[0-9.]*")
              && !host.contains("..");
      boolean address =
          host.matches("[0-9a-f.:]*[1-9a-f][0-9a-f.:]*")
              && NetUtil.createByteArrayFromIpAddressString(host) != null;
      if (!name && !address) {
        throw TokenAttributes.invalid(
            "'%s' is not a host name or an IP address. List the hosts at which edges reach this cluster, without ports, such as 'cloud.example.com,10.0.0.5'."
                .formatted(host));
      }
    }
    return hosts;
  }

  /** Adds hosts to the cluster's authority, and creates it if necessary. See {@link EdgeHosts}. */
  public void createAuthority(List<String> hosts) throws StatusException, IOException {
    Issuer proposed = Issuer.create("Sluice authority " + cluster.catalog().getClusterId());
    var authority =
        new AuthorityInfo(
            ByteBuffer.wrap(proposed.key().getEncoded()), Pem.of(proposed.certificate()), hosts);
    RemoteFailure.check(configNode.call(node -> node.createAuthority(authority)));
    cluster.refresh();
  }

  private StatementResult createToken(TokenAttributes wanted, String user, ZoneId zone)
      throws StatusException, IOException {
    cluster.refresh();
    List<String> hosts = EdgeHosts.of(cluster.catalog());
    if (server == null || hosts.isEmpty()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "This cluster has no authority that could certify edges. Run ./sluice authority --host HOST on its machine, or CREATE AUTHORITY WITH hosts='HOST'.");
    }
    Token token = Token.draw(server.authority().getPublicKey());
    var stored =
        new JoinTokenInfo(
            token.id(),
            ByteBuffer.wrap(token.hash()),
            user,
            clock.nowMs(),
            wanted.expiresAtMs(),
            wanted.uses(),
            0,
            wanted.namePattern(),
            wanted.replaces());
    RemoteFailure.check(configNode.call(node -> node.createJoinToken(stored)));
    var address = new HostPort(hosts.get(0), server.port());
    ResultTable table = new ResultTable();
    table.columns(TSDataType.TEXT, "Id", "Token", "Expires");
    table.columns(TSDataType.INT32, "Uses");
    table.columns(TSDataType.TEXT, "Command");
    table.row(
        token.id(),
        token.text(),
        ShownTime.of(wanted.expiresAtMs(), zone),
        wanted.uses(),
        "sluice join " + address + " " + token.text() + wanted.options());
    return table.result();
  }

  private StatementResult show(ZoneId zone) throws StatusException {
    JoinTokensResp answer = configNode.read(node -> node.getJoinTokens());
    RemoteFailure.check(answer.getStatus());
    ResultTable table = new ResultTable();
    table.columns(TSDataType.TEXT, "Id", "State", "Expires");
    table.columns(TSDataType.INT32, "Uses", "Used");
    table.columns(TSDataType.TEXT, "Name");
    table.columns(TSDataType.BOOLEAN, "Replace");
    table.columns(TSDataType.TEXT, "CreatedBy", "Created");
    answer.getTokens().stream()
        .sorted(Comparator.comparingLong(JoinTokenInfo::getCreatedAtMs))
        .forEach(
            token ->
                table.row(
                    token.getId(),
                    state(token),
                    ShownTime.of(token.getExpiresAtMs(), zone),
                    token.getUses(),
                    token.getUsed(),
                    token.getNamePattern(),
                    token.isReplaces(),
                    token.getCreator(),
                    ShownTime.of(token.getCreatedAtMs(), zone)));
    return table.result();
  }

  private String state(JoinTokenInfo token) {
    if (token.getUsed() >= token.getUses()) {
      return "USED";
    }
    return clock.nowMs() >= token.getExpiresAtMs() ? "EXPIRED" : "VALID";
  }
}
