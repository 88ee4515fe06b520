package io.sluice.datanode.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.config.HostPort;
import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.Verifier;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.LinkAttribute;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.authority.Issuer;
import io.sluice.datanode.authority.Pem;
import io.sluice.datanode.authority.Token;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.statement.PipeSinkStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.RightsStatement;
import io.sluice.sql.statement.Secret;
import io.sluice.sql.statement.UserStatement;
import java.io.IOException;
import java.nio.file.Files;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Executes {@code sluice join} in the node of the box. Every step can be repeated. */
record JoinJob(OwnCluster cluster, ManagedCertificates managed) implements RequestWorker.Job {
  static final String KIND = "join";
  static final String CLOUD = "cloud";
  static final String TOKEN = "token";
  static final String NAME = "name";
  static final String MANAGE = "manage";
  static final String PASSWORD = "password";

  /** Empty if no user is to be created. */
  static final String SENSOR_PASSWORD = "sensor_password";

  /** Set if the sensors must not wait for the cloud. */
  static final String UNATTENDED = "unattended";

  static final String SENSOR_USER = "sensors";
  private static final String SINK = "cloud";

  /** Together with the sync window of MQTT, the linger keeps the lag below two seconds. */
  private static final List<Attribute> METERED_LINK =
      List.of(
          new Attribute("compression", "zstd"),
          new Attribute("linger_ms", "1400"),
          new Attribute(LinkAttribute.PRIORITY_LINGER_MS.key(), "0"));

  private static final String PIPE = BoxName.PIPE;
  private static final String START_OVER =
      " To start over, run DROP PIPE to_cloud and DROP PIPESINK cloud at this box.";

  @Override
  public String run(Map<String, String> request)
      throws IOException, StatusException, RejectedException {
    String name = request.get(NAME);
    Token token = Token.parse(request.get(TOKEN)).orElseThrow();
    var cloud = HostPort.parse(request.get(CLOUD));
    if (request.containsKey(UNATTENDED)) {
      createSensorUser(request);
    }
    Optional<PipeSinkInfo> sink =
        cluster.sinks().stream().filter(each -> each.getName().equals(SINK)).findFirst();
    checkBox(name, token, sink);
    var call = new CloudCall(cloud, sink.flatMap(CertificateRenewer::proxyOf));
    X509Certificate authority = Pem.parse(call.authority());
    if (!token.pins(authority.getPublicKey())) {
      String problem =
          "The server at %s is not the cloud that made this token: it has another authority. The token was not sent. Check the address and the token."
              .formatted(cloud);
      // Anybody can answer a plain connection, and nobody would repeat an unattended join.
      if (request.containsKey(UNATTENDED)) {
        throw new IOException(problem);
      }
      throw new RejectedException(problem);
    }
    if (!trusts(token)) {
      DurableFiles.replace(managed.cloudAuthority(), Pem.of(authority).getBytes(UTF_8));
    }
    String clusterId = cluster.catalog().catalog().getClusterId();
    PrivateKey key = keyOf(clusterId);
    Verifier verifier =
        Verifier.of(PasswordKey.of(name, request.get(PASSWORD)), new SecureRandom());
    managed.replaceBox(
        key,
        call.certificate(
            managed.joinKey().identity(managed.cloudAuthority()),
            JoinAnswers.request(token, name, clusterId, verifier)));
    startPipe(request, cloud, sink.isPresent());
    createSensorUser(request);
    return "This box has joined %s as %s. The pipe %s sends its data to %s."
        .formatted(cloud, name, PIPE, BoxName.prefix(name));
  }

  /** Rejects, before the token is used, a box whose pipe the join could not take over. */
  private void checkBox(String name, Token token, Optional<PipeSinkInfo> sink)
      throws IOException, StatusException, RejectedException {
    if (cluster.catalog().catalog().getDataNodesSize() > 1) {
      throw new RejectedException(
          "Only a cluster with one DataNode can join with a token. Create the sink and the pipe with SQL.");
    }
    Optional<PipeInfo> pipe = cluster.pipe(PIPE);
    if (pipe.isPresent()
        && !(pipe.get().getSink().getName().equals(SINK)
            && PipeScopeConverter.of(pipe.get())
                .prefix()
                .toString()
                .equals(BoxName.prefix(name)))) {
      throw new RejectedException(
          "This box already has a pipe %s that does not send to %s."
                  .formatted(PIPE, BoxName.prefix(name))
              + START_OVER);
    }
    if (sink.isPresent()
        && managed.forSink(Objects.requireNonNullElse(sink.get().getTrustStore(), "")).isPresent()
        && !trusts(token)) {
      throw new RejectedException(
          "This box has joined a cloud with another authority than that of the token."
              + START_OVER);
    }
  }

  /** Returns whether the box trusts the token's authority. The operator may have added some. */
  private boolean trusts(Token token) throws IOException {
    return Files.exists(managed.cloudAuthority())
        && Pem.parseAll(Files.readString(managed.cloudAuthority())).stream()
            .anyMatch(each -> token.pins(each.getPublicKey()));
  }

  /** Keeps the key across attempts. A copy of a box with a new identity gets a key of its own. */
  private PrivateKey keyOf(String clusterId) throws IOException {
    KeyFile file = managed.joinKey();
    if (!file.exists()
        || !file.read()
            .certificate()
            .getSubjectX500Principal()
            .getName()
            .equals("CN=" + clusterId)) {
      Issuer own = Issuer.create(clusterId);
      file.write(own.key(), own.certificate());
    }
    return file.read().key();
  }

  private void startPipe(Map<String, String> request, HostPort cloud, boolean sinkExists)
      throws StatusException {
    List<Attribute> attributes =
        new ArrayList<>(
            List.of(
                new Attribute("host", cloud.host()),
                new Attribute("port", String.valueOf(cloud.port())),
                new Attribute("user", request.get(NAME)),
                new Attribute("password", request.get(PASSWORD)),
                new Attribute("ssl", "true"),
                new Attribute("trust_store_path", managed.sinkTrustStore())));
    if (!request.get(MANAGE).isEmpty()) {
      attributes.add(new Attribute(LinkAttribute.MANAGED_SELECTION.key(), request.get(MANAGE)));
    }
    if (sinkExists) {
      cluster.execute(new PipeSinkStatement.Alter(SINK, attributes));
    } else {
      attributes.addAll(METERED_LINK);
      cluster.execute(new PipeSinkStatement.Create(SINK, "IoTDB", attributes));
    }
    if (cluster.pipe(PIPE).isEmpty()) {
      var everything = new PipeStatement.Selection(List.of(List.of("root", "**")), TimeRange.ALL);
      cluster.execute(
          new PipeStatement.Create(
              PIPE,
              SINK,
              everything,
              List.of(new Attribute("prefix", BoxName.prefix(request.get(NAME))))));
    }
    if (cluster.pipe(PIPE).filter(pipe -> pipe.getStatus() == PipeStatus.RUNNING).isEmpty()) {
      cluster.execute(new PipeStatement.Start(PIPE));
    }
  }

  /**
   * Leaves an existing user alone, unless an interrupted attempt of this request has created it.
   */
  private void createSensorUser(Map<String, String> request) throws StatusException {
    String password = request.get(SENSOR_PASSWORD);
    if (password.isEmpty()) {
      return;
    }
    if (cluster.catalog().user(SENSOR_USER).isEmpty()) {
      cluster.execute(new UserStatement.Create(SENSOR_USER, new Secret(password)));
    }
    UserInfo user = cluster.catalog().user(SENSOR_USER).orElseThrow();
    if ((user.isSetGrants() && user.getGrantsSize() > 0) || !isPasswordSet(request)) {
      return;
    }
    var holder = new RightsStatement.Holder(SENSOR_USER, false);
    List<List<String>> everywhere = List.of(List.of("root", "**"));
    if (!user.isSetGrants()) {
      // With new_users_have_all_privileges=true, the user starts with nearly all privileges.
      cluster.execute(new RightsStatement.RevokeOn(holder, List.of("ALL"), everywhere));
    }
    cluster.execute(new RightsStatement.Grant(holder, List.of("INSERT_TIMESERIES"), everywhere));
  }

  @Override
  public boolean isPasswordSet(Map<String, String> request) {
    return !request.get(SENSOR_PASSWORD).isEmpty()
        && cluster.hasPassword(SENSOR_USER, request.get(SENSOR_PASSWORD));
  }
}
