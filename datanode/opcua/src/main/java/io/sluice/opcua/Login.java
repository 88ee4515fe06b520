package io.sluice.opcua;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.Unsigned.uint;

import io.sluice.datanode.collector.config.ServerAccess;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.ServerException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.milo.opcua.sdk.client.identity.AnonymousProvider;
import org.eclipse.milo.opcua.sdk.client.identity.IdentityProvider;
import org.eclipse.milo.opcua.sdk.client.identity.SignedIdentityToken;
import org.eclipse.milo.opcua.sdk.client.identity.UsernameProvider;
import org.eclipse.milo.opcua.stack.core.UaException;
import org.eclipse.milo.opcua.stack.core.security.SecurityAlgorithm;
import org.eclipse.milo.opcua.stack.core.security.SecurityPolicy;
import org.eclipse.milo.opcua.stack.core.types.builtin.ByteString;
import org.eclipse.milo.opcua.stack.core.types.builtin.ExtensionObject;
import org.eclipse.milo.opcua.stack.core.types.builtin.LocalizedText;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;
import org.eclipse.milo.opcua.stack.core.types.enumerated.ApplicationType;
import org.eclipse.milo.opcua.stack.core.types.structured.ActivateSessionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.ActivateSessionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.ApplicationDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateSessionRequest;
import org.eclipse.milo.opcua.stack.core.types.structured.CreateSessionResponse;
import org.eclipse.milo.opcua.stack.core.types.structured.EndpointDescription;
import org.eclipse.milo.opcua.stack.core.types.structured.SignatureData;
import org.eclipse.milo.opcua.stack.core.types.structured.SignedSoftwareCertificate;
import org.eclipse.milo.opcua.stack.core.util.NonceUtil;
import org.eclipse.milo.opcua.stack.core.util.SignatureUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and activates sessions. A session outlives its connection and the process, so a collector
 * gets its queued values even from a server that cannot transfer subscriptions.
 */
final class Login {
  private static final Logger LOG = LoggerFactory.getLogger(Login.class);
  private static final double SESSION_TIMEOUT_MS = 600_000;
  private static final int RESUME_ATTEMPTS = 3;
  private static final String PRODUCT_URI = "urn:sluice";

  private final EndpointDescription endpoint;
  private final String fingerprint;
  private final Optional<ApplicationCertificate> own;
  private final ServerAccess access;
  private final String password;

  /** Keeps a ticket from being shown to another server, or on a channel without encryption. */
  private final String scope;

  /** {@code own} is empty for an endpoint without security. */
  Login(
      EndpointDescription endpoint,
      String fingerprint,
      Optional<ApplicationCertificate> own,
      ServerAccess access,
      String password) {
    this.endpoint = endpoint;
    this.fingerprint = fingerprint;
    this.own = own;
    this.access = access;
    this.password = password;
    this.scope =
        UUID.nameUUIDFromBytes(
                String.join(
                        "\n",
                        endpoint.getEndpointUrl(),
                        endpoint.getSecurityPolicyUri(),
                        fingerprint,
                        access.user())
                    .getBytes(UTF_8))
            .toString();
  }

  String scope() {
    return scope;
  }

  /** Continues a session of this login, if the server still has it. */
  Optional<MiloSession> resume(Ticket ticket) throws ServerException {
    // A broken link must not cost the session, but some servers refuse by closing the connection.
    for (int attempt = 0; attempt < RESUME_ATTEMPTS && ticket.scope().equals(scope); attempt++) {
      Connection connection = Connection.open(endpoint, own);
      try {
        return Optional.of(
            new MiloSession(
                connection,
                activate(connection, ticket.token(), ticket.nonce()),
                /* resumed= */ true,
                0,
                fingerprint));
      } catch (ServerException | RuntimeException e) {
        connection.close();
        LOG.debug("Cannot resume the session", e);
        if (e instanceof ServerException failure && Failures.isRefusal(failure)) {
          break;
        }
      }
    }
    return Optional.empty();
  }

  MiloSession create() throws ServerException {
    Connection connection = Connection.open(endpoint, own);
    try {
      ByteString nonce = NonceUtil.generateNonce(NonceUtil.MINIMUM_NONCE_LENGTH);
      ByteString certificate =
          own.isEmpty()
              ? ByteString.NULL_VALUE
              : ByteString.of(own.get().certificate().getEncoded());
      var client =
          new ApplicationDescription(
              own.map(ApplicationCertificate::uri).orElse(PRODUCT_URI),
              PRODUCT_URI,
              LocalizedText.english("Sluice"),
              ApplicationType.Client,
              null,
              null,
              null);
      CreateSessionResponse session =
          connection.call(
              new CreateSessionRequest(
                  connection.header(),
                  client,
                  null,
                  endpoint.getEndpointUrl(),
                  "Sluice " + UUID.randomUUID(),
                  nonce,
                  certificate,
                  SESSION_TIMEOUT_MS,
                  uint(Codecs.MESSAGE_BYTES_MAX)),
              CreateSessionResponse.class);
      if (own.isPresent()) {
        SignatureUtil.verify(
            algorithm(),
            Connection.certificateOf(endpoint),
            challenge(certificate.bytesOrEmpty(), nonce),
            session.getServerSignature().getSignature().bytesOrEmpty());
      }
      return new MiloSession(
          connection,
          activate(connection, session.getAuthenticationToken(), session.getServerNonce()),
          /* resumed= */ false,
          (long) (session.getRevisedSessionTimeout() * Ticks.MS),
          fingerprint);
    } catch (ServerException | UaException | GeneralSecurityException | RuntimeException e) {
      // A PLC allows few sessions.
      MiloSession.closeSession(connection);
      connection.close();
      throw e instanceof ServerException known ? known : Failures.of(endpoint.getEndpointUrl(), e);
    }
  }

  /** Returns the ticket for the next activation. */
  private String activate(Connection connection, NodeId token, ByteString nonce)
      throws ServerException {
    connection.useSession(token);
    ByteString next =
        connection
            .call(activation(connection, nonce), ActivateSessionResponse.class)
            .getServerNonce();
    return new Ticket(scope, Optional.of(access), next, token).text();
  }

  private ActivateSessionRequest activation(Connection connection, ByteString nonce)
      throws ServerException {
    IdentityProvider provider =
        access.user().isEmpty()
            ? new AnonymousProvider()
            : new UsernameProvider(access.user(), password, connection.getCertificateValidator());
    try {
      SignedIdentityToken identity = provider.getIdentityToken(endpoint, nonce);
      return new ActivateSessionRequest(
          connection.header(),
          own.isEmpty() ? new SignatureData(null, null) : sign(nonce),
          new SignedSoftwareCertificate[0],
          new String[0],
          ExtensionObject.encode(Codecs.CONTEXT, identity.getToken()),
          identity.getSignature());
    } catch (Exception e) {
      throw Failures.of(endpoint.getEndpointUrl(), e);
    }
  }

  private SignatureData sign(ByteString nonce) throws UaException, GeneralSecurityException {
    ByteBuffer challenge =
        ByteBuffer.wrap(challenge(Connection.certificateOf(endpoint).getEncoded(), nonce));
    return new SignatureData(
        algorithm().getUri(),
        ByteString.of(
            SignatureUtil.sign(algorithm(), own.orElseThrow().keys().getPrivate(), challenge)));
  }

  private SecurityAlgorithm algorithm() throws UaException {
    return SecurityPolicy.fromUri(endpoint.getSecurityPolicyUri())
        .getAsymmetricSignatureAlgorithm();
  }

  private static byte[] challenge(byte[] certificate, ByteString nonce) {
    return ByteBuffer.allocate(certificate.length + nonce.length())
        .put(certificate)
        .put(nonce.bytesOrEmpty())
        .array();
  }
}
