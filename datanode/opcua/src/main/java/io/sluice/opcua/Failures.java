package io.sluice.opcua;

import io.sluice.datanode.collector.port.ServerException;
import java.net.UnknownHostException;
import java.util.Set;
import org.eclipse.milo.opcua.stack.core.StatusCodes;
import org.eclipse.milo.opcua.stack.core.UaException;
import org.eclipse.milo.opcua.stack.core.UaServiceFaultException;

/** Turns the status codes of failed requests into causes for an operator. */
final class Failures {
  private static final Set<Long> TOO_LARGE =
      Set.of(
          StatusCodes.Bad_TcpMessageTooLarge,
          StatusCodes.Bad_ResponseTooLarge,
          StatusCodes.Bad_EncodingLimitsExceeded);
  private static final Set<Long> LOGIN =
      Set.of(
          StatusCodes.Bad_UserAccessDenied,
          StatusCodes.Bad_IdentityTokenInvalid,
          StatusCodes.Bad_IdentityTokenRejected);
  private static final Set<Long> SUBSCRIPTION =
      Set.of(StatusCodes.Bad_NoSubscription, StatusCodes.Bad_SubscriptionIdInvalid);
  private static final Set<Long> CERTIFICATE =
      Set.of(
          StatusCodes.Bad_SecurityChecksFailed,
          StatusCodes.Bad_CertificateUntrusted,
          StatusCodes.Bad_CertificateInvalid,
          StatusCodes.Bad_CertificateTimeInvalid,
          StatusCodes.Bad_CertificateUriInvalid,
          StatusCodes.Bad_CertificateUseNotAllowed,
          StatusCodes.Bad_CertificateRevoked,
          StatusCodes.Bad_CertificateChainIncomplete);

  private Failures() {}

  static ServerException of(String url, Throwable cause) {
    long code = code(cause);
    if (TOO_LARGE.contains(code)) {
      return new ServerException(
          ServerException.Kind.TOO_LARGE,
          "a message of %s is too large. The limit is %d MiB"
              .formatted(url, Codecs.MESSAGE_BYTES_MAX >> 20),
          cause);
    } else if (LOGIN.contains(code)) {
      return new ServerException(
          ServerException.Kind.REFUSED,
          "%s has refused the login with %s. Check the user and the password file"
              .formatted(url, name(code)),
          cause);
    } else if (SUBSCRIPTION.contains(code)) {
      return new ServerException(
          ServerException.Kind.SUBSCRIPTION_LOST, url + " no longer has the subscription", cause);
    }
    return new ServerException(
        ServerException.Kind.CONNECTION, url + " " + describe(code, cause), cause);
  }

  private static String describe(long code, Throwable cause) {
    if (code == StatusCodes.Bad_Timeout) {
      return "does not answer";
    } else if (code == StatusCodes.Bad_ConnectionRejected) {
      return "refuses the connection";
    } else if (code == StatusCodes.Bad_ConnectionClosed) {
      return "has closed the connection";
    } else if (cause instanceof UnknownHostException) {
      return "has an unknown host name";
    }
    return code == 0 ? "is not reachable: " + cause.getMessage() : "has failed with " + name(code);
  }

  /** Returns 0 if the failure has no status code. */
  static long code(Throwable failure) {
    return UaException.extract(failure).map(e -> e.getStatusCode().value()).orElse(0L);
  }

  static String name(long code) {
    return StatusCodes.lookup(code)
        .map(texts -> texts[0])
        .orElseGet(() -> "0x%08X".formatted(code));
  }

  /** Returns whether the server has answered, so that the connection is still usable. */
  static boolean isRefusal(ServerException failure) {
    return failure.getCause() instanceof UaServiceFaultException;
  }

  static boolean asksForLess(ServerException failure) {
    long code = code(failure);
    return TOO_LARGE.contains(code)
        || code == StatusCodes.Bad_TooManyOperations
        || code == StatusCodes.Bad_RequestTooLarge;
  }

  static boolean concernsCertificate(ServerException failure) {
    return CERTIFICATE.contains(code(failure));
  }
}
