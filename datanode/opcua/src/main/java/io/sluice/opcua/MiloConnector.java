package io.sluice.opcua;

import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.Unsigned.ubyte;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.sluice.common.config.Settings;
import io.sluice.datanode.collector.config.ServerAccess;
import io.sluice.datanode.collector.port.Connector;
import io.sluice.datanode.collector.port.ServerException;
import io.sluice.datanode.collector.port.ServerSession;
import java.io.IOException;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.eclipse.milo.opcua.stack.core.Stack;
import org.eclipse.milo.opcua.stack.core.StatusCodes;
import org.eclipse.milo.opcua.stack.core.UaException;
import org.eclipse.milo.opcua.stack.core.security.SecurityPolicy;
import org.eclipse.milo.opcua.stack.core.types.enumerated.MessageSecurityMode;
import org.eclipse.milo.opcua.stack.core.types.enumerated.UserTokenType;
import org.eclipse.milo.opcua.stack.core.types.structured.EndpointDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.GetEndpointsRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.GetEndpointsResponse;
import org.slf4j.LoggerFactory;

/** Chooses an endpoint of a server, checks its certificate, and resumes or creates a session. */
public final class MiloConnector implements Connector {
  /**
   * In the order of preference. The last one needs Bouncy Castle's provider, which costs memory.
   */
  private static final List<SecurityPolicy> POLICIES =
      List.of(
          SecurityPolicy.Basic256Sha256,
          SecurityPolicy.Aes128_Sha256_RsaOaep,
          SecurityPolicy.Aes256_Sha256_RsaPss);

  /** The logins that have worked, by scope. A password file can change while its session exists. */
  private final Map<String, Login> accepted = new ConcurrentHashMap<>();

  public MiloConnector() {
    // Milo logs every failed attempt with a stack trace. The collector reports the cause once.
    if (LoggerFactory.getLogger("org.eclipse.milo") instanceof Logger log
        && log.getLevel() == null) {
      log.setLevel(Level.OFF);
    }
  }

  @Override
  public ServerSession connect(ServerAccess server, Settings node, String ticket)
      throws IOException {
    Login login = login(server, node);
    Optional<Ticket> earlier = Ticket.parse(ticket);
    Runnable endEarlier =
        () ->
            earlier
                .filter(one -> !one.scope().equals(login.scope()))
                .ifPresent(one -> end(one, server, node));
    try {
      Optional<MiloSession> resumed =
          earlier.isEmpty() ? Optional.empty() : login.resume(earlier.get());
      MiloSession session = resumed.isPresent() ? resumed.get() : login.create();
      accepted.put(login.scope(), login);
      session.succeed(endEarlier);
      return session;
    } catch (ServerException e) {
      if (Failures.code(e) == StatusCodes.Bad_TooManySessions) {
        endEarlier.run();
      }
      // Some servers reject a certificate by closing the connection.
      if (server.encrypted()
          && (Failures.concernsCertificate(e)
              || Failures.code(e) == StatusCodes.Bad_ConnectionClosed)) {
        throw new ServerException(
            e.kind(),
            e.getMessage()
                + ". Make sure that the server trusts the client certificate "
                + ApplicationCertificate.publicFile(node),
            e);
      }
      throw e;
    }
  }

  /**
   * Ends a session of another login at the same URL. The password file may now have another
   * password, so that is never sent without encryption.
   */
  private void end(Ticket ticket, ServerAccess present, Settings node) {
    try {
      Optional<ServerAccess> access =
          ticket.access().filter(one -> one.url().equals(present.url()));
      Login login = accepted.get(ticket.scope());
      if (access.isEmpty()
          || (login == null && !access.get().encrypted() && !access.get().user().isEmpty())) {
        return;
      }
      Optional<MiloSession> session =
          (login == null ? login(access.get(), node) : login).resume(ticket);
      session.ifPresent(MiloSession::end);
      session.ifPresent(MiloSession::close);
    } catch (IOException e) {
      LoggerFactory.getLogger(MiloConnector.class)
          .debug("The previous session is left to expire", e);
    }
  }

  private static Login login(ServerAccess server, Settings node) throws IOException {
    String password = server.readPassword(node);
    Optional<ApplicationCertificate> own =
        server.encrypted() ? Optional.of(ApplicationCertificate.of(node)) : Optional.empty();
    EndpointDescription endpoint = choose(server, discover(server.url()));
    String fingerprint = fingerprint(endpoint);
    if (!server.certificate().isEmpty() && !server.certificate().equals(fingerprint)) {
      throw new ServerException(
          ServerException.Kind.CONNECTION,
          "%s has the certificate %s, which differs from server_certificate. If the server has a new one, update that setting"
              .formatted(server.url(), fingerprint));
    }
    if (SecurityPolicy.Aes256_Sha256_RsaPss.getUri().equals(endpoint.getSecurityPolicyUri())
        && Security.getProvider(BouncyCastleProvider.PROVIDER_NAME) == null) {
      Security.addProvider(new BouncyCastleProvider());
    }
    return new Login(endpoint, fingerprint, own, server, password);
  }

  private static List<EndpointDescription> discover(String url) throws ServerException {
    var open =
        new EndpointDescription(
            url,
            null,
            null,
            MessageSecurityMode.None,
            SecurityPolicy.None.getUri(),
            null,
            Stack.TCP_UASC_UABINARY_TRANSPORT_URI,
            ubyte(0));
    try (Connection connection = Connection.open(open, Optional.empty())) {
      return Values.list(
          connection
              .call(
                  new GetEndpointsRequest(
                      connection.header(),
                      url,
                      new String[0],
                      new String[] {Stack.TCP_UASC_UABINARY_TRANSPORT_URI}),
                  GetEndpointsResponse.class)
              .getEndpoints());
    }
  }

  /** Keeps the configured URL. A server often announces a name that only it can resolve. */
  private static EndpointDescription choose(ServerAccess server, List<EndpointDescription> offered)
      throws ServerException {
    MessageSecurityMode mode =
        server.encrypted() ? MessageSecurityMode.SignAndEncrypt : MessageSecurityMode.None;
    List<EndpointDescription> suitable =
        (server.encrypted() ? POLICIES : List.of(SecurityPolicy.None))
            .stream()
                .flatMap(
                    policy ->
                        offered.stream()
                            .filter(
                                one ->
                                    one.getSecurityMode() == mode
                                        && policy.getUri().equals(one.getSecurityPolicyUri())))
                .toList();
    if (suitable.isEmpty()) {
      throw unsuitable(
          server,
          server.encrypted()
              ? "offers no encryption with Basic256Sha256 or an Aes policy. Enable Sign & Encrypt there, or set security to none"
              : "requires encryption. Do not set security to none");
    }
    UserTokenType login =
        server.user().isEmpty() ? UserTokenType.Anonymous : UserTokenType.UserName;
    EndpointDescription chosen =
        suitable.stream()
            .filter(
                one ->
                    Values.list(one.getUserIdentityTokens()).stream()
                        .anyMatch(token -> token.getTokenType() == login))
            .findFirst()
            .orElseThrow(
                () ->
                    unsuitable(
                        server,
                        server.user().isEmpty()
                            ? "requires a user and a password file"
                            : "accepts no login with a user and a password"));
    return new EndpointDescription(
        server.url(),
        chosen.getServer(),
        chosen.getServerCertificate(),
        mode,
        chosen.getSecurityPolicyUri(),
        chosen.getUserIdentityTokens(),
        Stack.TCP_UASC_UABINARY_TRANSPORT_URI,
        chosen.getSecurityLevel());
  }

  private static ServerException unsuitable(ServerAccess server, String cause) {
    return new ServerException(ServerException.Kind.CONNECTION, server.url() + " " + cause);
  }

  private static String fingerprint(EndpointDescription endpoint) throws ServerException {
    try {
      return endpoint.getServerCertificate().isNullOrEmpty()
          ? ""
          : ApplicationCertificate.fingerprint(Connection.certificateOf(endpoint));
    } catch (UaException e) {
      throw Failures.of(endpoint.getEndpointUrl(), e);
    }
  }
}
