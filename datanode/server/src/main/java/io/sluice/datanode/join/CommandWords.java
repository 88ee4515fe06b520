package io.sluice.datanode.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.config.HostPort;
import io.sluice.common.config.Parameters;
import io.sluice.common.credential.PasswordKey;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.LinkPolicy;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.sync.manage.Directive;
import io.sluice.datanode.authority.Token;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.datanode.statement.sender.JoinStatements;
import io.sluice.sql.expression.Attribute;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the arguments of {@code sluice join} and {@code sluice authority} into requests. */
final class CommandWords {
  static final String LISTEN = "listen";
  private static final String JOIN_USAGE =
      "usage: sluice join HOST:PORT TOKEN [--name NAME] [--select PATTERNS] [--manage PATTERNS [--allow KINDS]] [--proxy [USER:PASSWORD@]HOST:PORT]";
  private static final String PROXY_USAGE =
      "--proxy must name an HTTP proxy as HOST:PORT or USER:PASSWORD@HOST:PORT. Write % in a password as %25.";
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
  private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|\\S)++");
  private static final int PASSWORD_BYTES = 12;

  private final List<String> operands = new ArrayList<>();
  private final Map<String, String> options = new HashMap<>();

  /** No error repeats an argument, because it may be a token. */
  private CommandWords(List<String> words, List<String> known) throws RejectedException {
    Deque<String> rest = new ArrayDeque<>(words);
    while (!rest.isEmpty()) {
      String word = rest.remove();
      if (!word.startsWith("--")) {
        operands.add(word);
        continue;
      }
      String[] option = word.split("=", 2);
      if (!known.contains(option[0])) {
        throw new RejectedException("Unknown option. Use " + String.join(" or ", known) + ".");
      }
      String value = option.length == 2 ? option[1] : rest.poll();
      if (value == null || value.isEmpty()) {
        throw new RejectedException(option[0] + " requires a value.");
      }
      options.merge(option[0], value, (first, second) -> first + "," + second);
    }
  }

  /** Returns a join request; {@code clusterName} is the configured one. */
  static Map<String, String> join(
      List<String> words, String clusterName, Optional<String> sensorPassword)
      throws RejectedException {
    var given =
        new CommandWords(words, List.of("--name", "--select", "--manage", "--allow", "--proxy"));
    if (given.operands.size() != 2) {
      throw new RejectedException(JOIN_USAGE);
    }
    HostPort cloud;
    try {
      cloud = HostPort.parse(given.operands.get(0));
      ManagedSettings.validate(
          List.of(
              new Attribute("host", cloud.host()),
              new Attribute("port", String.valueOf(cloud.port()))));
    } catch (IllegalArgumentException | StatusException e) {
      throw new RejectedException(
          "The first argument must be the cloud's host and client port, such as cloud.example.com:6667.");
    }
    if (Token.parse(given.operands.get(1)).isEmpty()) {
      throw new RejectedException(
          "The token is incomplete or mistyped. Copy the column Token of CREATE JOIN TOKEN, which begins with 'sluice1.'.");
    }
    String name =
        given.options.containsKey("--name")
            ? given.options.get("--name")
            : defaultName(clusterName);
    Optional<String> problem =
        name.equals("NAME")
            ? Optional.of("Replace NAME with the name of this edge, such as site17.")
            : BoxName.problem(name);
    if (problem.isPresent()) {
      throw new RejectedException(problem.get());
    }
    Map<String, String> request = new HashMap<>(given.proxy());
    request.putAll(given.kinds());
    request.put(JoinRequest.CLOUD, cloud.toString());
    request.put(JoinRequest.TOKEN, given.operands.get(1));
    request.put(JoinRequest.NAME, name);
    request.put(JoinRequest.SELECT, given.patterns("--select"));
    request.put(JoinRequest.MANAGE, given.patterns("--manage"));
    request.put(
        JoinRequest.SENSOR_PASSWORD,
        checked(sensorPassword).orElseGet(() -> Token.randomHex(PASSWORD_BYTES)));
    return request;
  }

  /**
   * Splits the value of SLUICE_JOIN as a shell would, and skips the command if it was copied too.
   */
  static List<String> split(String line) {
    // An environment file of Docker keeps the quotes around a value.
    String words = line.strip().replaceFirst("^(?:" + QUOTED + ")$", "$1$2");
    return WORD.matcher(words)
        .results()
        .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
        .dropWhile(word -> word.matches("sudo|(\\./)?sluice|join"))
        .toList();
  }

  /** Returns the sink attribute for {@code --allow}. */
  private Map<String, String> kinds() throws RejectedException {
    if (!options.containsKey("--allow")) {
      return Map.of();
    }
    if (!options.containsKey("--manage")) {
      throw new RejectedException(
          "--allow requires --manage, which names the series that the cloud may act on.");
    }
    SinkAttribute kinds = SinkAttribute.MANAGED_KINDS;
    try {
      return Map.of(kinds.key(), kinds.parse(options.get("--allow")));
    } catch (IllegalArgumentException e) {
      throw new RejectedException(e.getMessage().replace("Attribute " + kinds.key(), "--allow"));
    }
  }

  private String patterns(String option) throws RejectedException {
    String text = options.getOrDefault(option, "");
    try {
      if (!text.isEmpty()) {
        ManagedSettings.validate(List.of(new Attribute(Directive.Setting.SELECTION, text)));
      }
      return text;
    } catch (StatusException e) {
      throw new RejectedException(e.getMessage().replace("Attribute selection", option));
    }
  }

  /**
   * Returns the sink attributes for {@code --proxy}, which may be a URL as in {@code https_proxy}.
   */
  private Map<String, String> proxy() throws RejectedException {
    if (!options.containsKey("--proxy")) {
      return Map.of();
    }
    String url = options.get("--proxy").replaceFirst("^http://", "").replaceFirst("/$", "");
    int at = url.lastIndexOf('@');
    String[] login = url.substring(0, Math.max(0, at)).split(":", 2);
    try {
      Map<String, String> attributes =
          Map.of(
              SinkAttribute.PROXY.key(),
              url.substring(at + 1),
              SinkAttribute.PROXY_USER.key(),
              decode(login[0]),
              SinkAttribute.PROXY_PASSWORD.key(),
              login.length < 2 ? "" : decode(login[1]));
      if (url.contains("://")
          || LinkPolicy.of(LinkAttributes.NONE.with(new LinkAttributes(attributes)))
              .proxy()
              .isEmpty()) {
        throw new RejectedException(PROXY_USAGE);
      }
      return attributes;
    } catch (IllegalArgumentException e) {
      throw new RejectedException(PROXY_USAGE);
    }
  }

  private static String decode(String part) {
    return URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
  }

  private static String defaultName(String clusterName) throws RejectedException {
    if (!clusterName.equals(Parameters.CLUSTER_NAME.defaultText())) {
      return clusterName;
    }
    boolean container =
        Files.exists(Path.of("/.dockerenv")) || Files.exists(Path.of("/run/.containerenv"));
    if (container && hostName().filter(host -> host.matches("[0-9a-f]{12}")).isPresent()) {
      throw new RejectedException(
          "An edge in a container needs a name, because its host name is a random ID. Add --name NAME, or give the container a host name.");
    }
    return hostName().map(host -> host.replaceFirst("\\..*", "").replace('-', '_')).orElse("");
  }

  /** Returns an authority request. */
  static Map<String, String> authority(List<String> words, Optional<String> rootPassword)
      throws RejectedException, IOException {
    var given = new CommandWords(words, List.of("--host", "--listen"));
    if (!given.operands.isEmpty()) {
      throw new RejectedException("usage: sluice authority [--host HOST,...] [--listen ADDRESS]");
    }
    List<String> hosts;
    try {
      hosts =
          JoinStatements.hosts(
              given.options.containsKey("--host") ? given.options.get("--host") : ownHosts());
    } catch (StatusException e) {
      throw new RejectedException(e.getMessage());
    }
    boolean local = hosts.stream().allMatch(host -> host.matches("localhost|127\\.0\\.0\\.1"));
    String listen = given.options.getOrDefault("--listen", local ? "127.0.0.1" : "0.0.0.0");
    InetAddress address = io.netty.util.NetUtil.createInetAddressFromIpAddressString(listen);
    if (address == null
        || !(address.isAnyLocalAddress()
            || address.isLoopbackAddress()
            || NetworkInterface.getByInetAddress(address) != null)) {
      throw new RejectedException(
          "--listen must be an IP address of this machine, or 0.0.0.0 for all of them.");
    }

    return Map.of(
        AuthorityJob.HOSTS,
        String.join(",", hosts),
        LISTEN,
        listen,
        AuthorityJob.ROOT_PASSWORD,
        checked(rootPassword).orElse(""));
  }

  private static Optional<String> checked(Optional<String> chosen) throws RejectedException {
    if (chosen.isPresent() && chosen.get().length() > PasswordKey.PASSWORD_CHARS_MAX) {
      throw new RejectedException(
          "A password can have at most " + PasswordKey.PASSWORD_CHARS_MAX + " characters.");
    }
    return chosen;
  }

  private static String ownHosts() throws IOException, RejectedException {
    Stream<String> addresses =
        NetworkInterface.networkInterfaces()
            .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
            .flatMap(NetworkInterface::inetAddresses)
            .filter(
                address ->
                    address instanceof Inet4Address
                        && !address.isLoopbackAddress()
                        && !address.isLinkLocalAddress())
            .map(InetAddress::getHostAddress);
    String hosts =
        Stream.concat(addresses, hostName().filter(name -> !name.contains("_")).stream())
            .collect(Collectors.joining(","));
    if (hosts.isEmpty()) {
      throw new RejectedException("This machine has no address for edges. Pass one with --host.");
    }
    return hosts;
  }

  /** Returns what the launcher has passed, which needs no name server. */
  private static Optional<String> hostName() {
    return Optional.ofNullable(System.getProperty("sluice.host"))
        .filter(name -> !name.isEmpty() && !name.equals("localhost"));
  }
}
