package io.sluice.datanode.join;

import io.sluice.common.config.AdoptedSettings;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.config.SmallBox;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.authority.Token;
import io.sluice.datanode.join.RequestFile.Result;
import io.sluice.datanode.join.RequestFile.State;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The process of {@code sluice join} and {@code sluice authority}. It submits a request, has the
 * launcher start the node, and reports the node's result.
 */
public record EnrolCommands(
    Settings settings,
    Map<String, String> environment,
    MonotonicClock clock,
    PrintStream out,
    PrintStream err) {
  private static final int EXIT_FAILED = 1;
  private static final int EXIT_PENDING = 3;

  /** Tells the launcher to start the node and to repeat the command. */
  private static final int EXIT_START = 10;

  /** Tells the launcher to restart the node. */
  private static final int EXIT_RESTART = 11;

  /**
   * The wait for the node's first attempt, which creates keys and can be slow on a busy machine.
   */
  private static final long ANSWER_WAIT_MS = 180_000;

  /** The total wait if an attempt has failed and the node repeats it. */
  private static final long RETRY_WAIT_MS = 30_000;

  private static final long POLL_MS = 200;

  /** Takes the command, {@code running} or {@code stopped} for the node, and the arguments. */
  public static void main(String[] arguments) throws InterruptedException {
    int status;
    try {
      Settings settings = Settings.ofThisProcess();
      status =
          new EnrolCommands(
                  settings, System.getenv(), MonotonicClock.SYSTEM, System.out, System.err)
              .run(
                  arguments[0],
                  arguments[1].equals("running"),
                  List.of(arguments).subList(2, arguments.length));
    } catch (IOException | SettingsException | RejectedException e) {
      System.err.println("sluice: " + FileTrouble.textOf(e));
      status = EXIT_FAILED;
    }
    System.exit(status);
  }

  int run(String command, boolean running, List<String> words)
      throws IOException, RejectedException, InterruptedException {
    return switch (command) {
      case JoinJob.KIND -> join(words, running);
      case AuthorityJob.KIND -> authority(words, running);
      default -> joinAtStart();
    };
  }

  /** Leaves the request in SLUICE_JOIN for the node that is about to start. */
  private int joinAtStart() throws IOException, RejectedException {
    List<String> words = CommandWords.split(environment.get("SLUICE_JOIN"));
    words.stream()
        .flatMap(word -> Token.parse(word).stream())
        .findFirst()
        .ifPresent(this::offerForReturn);
    RequestFile file = RequestFile.of(settings, JoinJob.KIND);
    boolean commandPending =
        file.pending().filter(fields -> !fields.containsKey(JoinRequest.UNATTENDED)).isPresent();
    if (commandPending || ManagedCertificates.boxKey(settings).exists()) {
      return 0;
    }

    Map<String, String> request;
    try {
      request = joinRequest(words);
    } catch (RejectedException e) {
      throw new RejectedException("SLUICE_JOIN is invalid. " + e.getMessage());
    }
    request.put(JoinRequest.UNATTENDED, "true");
    // Nobody would see a password that is drawn here.
    request.put(JoinRequest.SENSOR_PASSWORD, variable("SLUICE_SENSOR_PASSWORD").orElse(""));
    file.submit(request);
    return 0;
  }

  private void offerForReturn(Token token) {
    try {
      RequestFile.of(settings, CertificateRenewer.RETURN_KIND)
          .submit(Map.of(JoinRequest.TOKEN, token.text()));
    } catch (IOException e) {
      // A box with a full disk must still start.
      err.println("sluice: " + FileTrouble.textOf(e));
    }
  }

  /** Returns the configured name of the cluster, or else the name of an earlier join. */
  private String knownName() {
    String configured = settings.get(Parameters.CLUSTER_NAME);
    return configured.equals(Parameters.CLUSTER_NAME.defaultText())
        ? new ManagedCertificates(settings).boxName().orElse(configured)
        : configured;
  }

  private Path smallBoxMarker() {
    return settings.home().resolve(SmallBox.MARKER);
  }

  /** Checks the arguments, and stores the name and the mode with which a new box starts. */
  private Map<String, String> joinRequest(List<String> words)
      throws IOException, RejectedException {
    Map<String, String> request =
        CommandWords.join(words, knownName(), variable("SLUICE_SENSOR_PASSWORD"));
    if (AdoptedSettings.isNewNode(settings)) {
      AdoptedSettings.adopt(settings, Parameters.CLUSTER_NAME, request.get(JoinRequest.NAME));
    }
    if (!ManagedCertificates.boxKey(settings).exists()
        && !ManagedCertificates.isOfCloud(settings)) {
      Files.createDirectories(smallBoxMarker().getParent());
      Files.write(smallBoxMarker(), new byte[0]);
    }
    return request;
  }

  private int join(List<String> words, boolean running)
      throws IOException, RejectedException, InterruptedException {
    Map<String, String> request = joinRequest(words);
    if (!running) {
      return EXIT_START;
    }
    Result result = await(RequestFile.of(settings, JoinJob.KIND), request);
    String user = "Sensors write as the user " + SensorUser.NAME;
    String password =
        variable("SLUICE_SENSOR_PASSWORD").isPresent()
            ? " with the password in SLUICE_SENSOR_PASSWORD."
            : " with this password, which is not shown again: "
                + request.get(JoinRequest.SENSOR_PASSWORD);
    if (result.state() == State.FAILED) {
      if (!ManagedCertificates.boxKey(settings).exists()) {
        Files.deleteIfExists(smallBoxMarker());
      }
      throw new RejectedException("The join has failed. " + result.message());
    }
    if (result.state() == State.WAITING) {
      err.println(
          "sluice: The join has not succeeded yet. The edge keeps trying in the background, also after a restart, and logs the result in node.log. Another join command replaces this one and its password.");
      out.println("After the join, unless that user exists: " + user + password);
      return EXIT_PENDING;
    }
    out.println(result.message());
    out.println(
        user
            + (result.passwordSet()
                ? password
                : ", which already existed and keeps its password."));
    return result.state() == State.DONE ? 0 : EXIT_PENDING;
  }

  private int authority(List<String> words, boolean running)
      throws IOException, RejectedException, InterruptedException {
    Map<String, String> request = CommandWords.authority(words, variable("SLUICE_ROOT_PASSWORD"));
    Files.deleteIfExists(smallBoxMarker());
    if (!running) {
      return EXIT_START;
    }
    RequestFile file = RequestFile.of(settings, AuthorityJob.KIND);
    Result result = await(file, request);
    if (result.state() == State.WAITING) {
      // This prevents further attempts.
      Files.deleteIfExists(file.request());
    }

    if (result.state() != State.DONE) {
      throw new RejectedException("The authority was not created. " + result.message());
    }
    out.println(result.message());
    if (variable("SLUICE_ROOT_PASSWORD").isPresent() && !result.passwordSet()) {
      err.println(
          "sluice: SLUICE_ROOT_PASSWORD is ignored, because root already has another password. Change it with ALTER USER root SET PASSWORD.");
    }
    out.println(
        "Clients on other hosts log in with TLS and trust "
            + ManagedCertificates.ownAuthority(settings)
            + ".");
    out.println("Next, create a token: sluice cli -e \"CREATE JOIN TOKEN\"");
    return listen(request.get(CommandWords.LISTEN));
  }

  /** Opens the client port to the network. */
  private int listen(String address) throws IOException {
    String configured = settings.get(Parameters.DN_RPC_ADDRESS);
    if (!configured.equals(Parameters.DN_RPC_ADDRESS.defaultText()) || configured.equals(address)) {
      return 0;
    }
    if (variable("SLUICE_" + Parameters.DN_RPC_ADDRESS.key()).isPresent()) {
      err.println(
          "sluice: SLUICE_dn_rpc_address keeps this node on "
              + configured
              + ", where edges cannot reach it. Change the variable and restart the node.");
      return 0;
    }
    AdoptedSettings.adopt(settings, Parameters.DN_RPC_ADDRESS, address);
    out.println("The node must restart to listen on " + address + ".");
    return EXIT_RESTART;
  }

  private Result await(RequestFile file, Map<String, String> request)
      throws IOException, InterruptedException {
    Map<String, String> asked = file.submit(request);
    Result latest =
        new Result(State.WAITING, "The node has not answered. See its node.log.", false);
    Backoff retries = Backoff.within(clock, RETRY_WAIT_MS, POLL_MS);
    Backoff backoff = Backoff.within(clock, ANSWER_WAIT_MS, POLL_MS);
    while (latest.state() == State.WAITING && !backoff.expired()) {
      backoff.pause();
      Result now = file.resultOf(asked).orElse(latest);
      if (now.state() == State.WAITING && !now.equals(latest)) {
        err.println("waiting: " + now.message());
        backoff = retries;
      }
      latest = now;
    }
    return latest;
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }
}
