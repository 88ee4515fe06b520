package io.sluice.confignode.problems;

import io.sluice.common.problem.WebhookFormat;
import io.sluice.confignode.core.metadata.Webhook;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Sends the requests of webhooks. It follows no redirect and shows nothing of an answer but its
 * status, so that a webhook cannot be used to read from the network. Thread-safe.
 */
final class WebhookClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Null until the first request, because most clusters have no webhook. */
  private HttpClient http;

  /** Sends one request for each body, and returns why the first one has failed, if any. Blocks. */
  Optional<String> send(Webhook webhook, List<String> bodies) {
    try {
      for (String body : bodies) {
        HttpResponse<InputStream> answer =
            http().send(request(webhook, body), HttpResponse.BodyHandlers.ofInputStream());
        answer.body().close();
        if (answer.statusCode() / 100 != 2) {
          return Optional.of("the server answered with HTTP status " + answer.statusCode());
        }
      }
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.of(describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("this ConfigNode no longer leads");
    }
  }

  private synchronized HttpClient http() {
    if (http == null) {
      http =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .connectTimeout(TIMEOUT)
              .build();
    }
    return http;
  }

  private static HttpRequest request(Webhook webhook, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(webhook.url()))
            .timeout(TIMEOUT)
            .header("User-Agent", "Sluice");
    if (!webhook.authorization().isEmpty()) {
      request.header("Authorization", webhook.authorization());
    }
    if (webhook.format() != WebhookFormat.PING) {
      request
          .header("Content-Type", "application/json")
          .POST(HttpRequest.BodyPublishers.ofString(body));
    }
    return request.build();
  }

  /** Most messages of exceptions are omitted, because they can quote the URL or the answer. */
  private static String describe(Exception failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof HttpTimeoutException) {
        return "the server did not answer within " + TIMEOUT.toSeconds() + " seconds";
      } else if (cause instanceof UnresolvedAddressException) {
        return "the host name cannot be resolved";
      } else if (cause instanceof SSLException) {
        return "TLS failed: " + cause.getMessage();
      }
    }
    return failure instanceof ConnectException
        ? "the server cannot be reached"
        : "the server did not send a valid HTTP response";
  }
}
