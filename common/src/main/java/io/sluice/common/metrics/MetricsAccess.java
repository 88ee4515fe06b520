package io.sluice.common.metrics;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.net.LocalAddresses;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who may read the metrics, whose labels name databases, pipes and edges: this machine, and
 * any client that sends the token in {@code metrics_token_file} over TLS (ADR 122). Immutable.
 */
public final class MetricsAccess {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsAccess.class);
  private static final int TOKEN_CHARS_MIN = 16;
  private static final int FILE_BYTES_MAX = 4_096;
  private static final Pattern TOKEN = Pattern.compile("[!-~]{" + TOKEN_CHARS_MIN + ",}");
  private static final Pattern BEARER = Pattern.compile("(?i)\\s*+Bearer\\s++(\\S++)\\s*+");

  /** A reverse proxy names its client in one of these headers. */
  private static final List<String> FORWARDED =
      List.of("forwarded", "x-forwarded-for", "x-real-ip");

  private static final String NEEDS_TOKEN =
      "Other hosts and the clients of a proxy need a token to read the metrics. Send"
          + " the content of this node's metrics_token_file in the header"
          + " Authorization: Bearer TOKEN.\n";

  private final Predicate<InetAddress> isLocal;
  private final Predicate<InetAddress> needsNoTls;

  /** Null if only this machine has access. */
  private final byte[] token;

  private MetricsAccess(
      Predicate<InetAddress> isLocal, Predicate<InetAddress> needsNoTls, byte[] token) {
    this.isLocal = isLocal;
    this.needsNoTls = needsNoTls;
    this.token = token;
  }

  /**
   * Reads the token, if the settings name a file.
   *
   * @param needsNoTls whether another host may send the token without TLS
   * @throws IOException if the file exists, and cannot be read or has no usable token
   */
  public static MetricsAccess of(Settings settings, Predicate<InetAddress> needsNoTls)
      throws IOException {
    return of(settings, needsNoTls, LocalAddresses::contains);
  }

  static MetricsAccess of(
      Settings settings, Predicate<InetAddress> needsNoTls, Predicate<InetAddress> isLocal)
      throws IOException {
    String file = settings.get(Parameters.METRICS_TOKEN_FILE);
    return new MetricsAccess(
        isLocal, needsNoTls, file.isEmpty() ? null : read(settings.belowHome(file)));
  }

  private static byte[] read(Path file) throws IOException {
    byte[] content;
    try (InputStream in = Files.newInputStream(file)) {
      content = in.readNBytes(FILE_BYTES_MAX + 1);
    } catch (NoSuchFileException e) {
      // A restored node has the setting but not the file, and must still store its data.
      LOG.warn(
          "Other hosts cannot read the metrics, because metrics_token_file {} is missing", file);
      return null;
    } catch (IOException e) {
      throw new IOException("metrics_token_file cannot be read: " + FileTrouble.textOf(e), e);
    }
    String text = new String(content, ISO_8859_1).strip();
    if (content.length > FILE_BYTES_MAX || !TOKEN.matcher(text).matches()) {
      throw new IOException(
          ("metrics_token_file %s must contain one token of %d to %d ASCII characters without"
                  + " spaces. Create one with: head -c 24 /dev/urandom | base64")
              .formatted(file, TOKEN_CHARS_MIN, FILE_BYTES_MAX));
    }
    return text.getBytes(ISO_8859_1);
  }

  /** Returns the answer to a request that must not read the metrics. */
  Optional<MetricsResponse> refusal(MetricsRequest request) {
    InetAddress client = request.client();
    boolean local = isLocal.test(client);
    if (local && FORWARDED.stream().noneMatch(request.headers()::containsKey)) {
      return Optional.empty();
    } else if (token != null && !(local || request.encrypted() || needsNoTls.test(client))) {
      // Comes before the token is checked, so the answer does not tell whether it is right.
      return Optional.of(
          new MetricsResponse(
              403,
              ("This node serves its metrics to other hosts only over TLS. Use https and trust the"
                      + " authority.pem of a DataNode, or add %s to plain_login_networks.\n")
                  .formatted(client.getHostAddress())));
    }
    return hasToken(request)
        ? Optional.empty()
        : Optional.of(new MetricsResponse(MetricsResponse.UNAUTHORIZED, NEEDS_TOKEN));
  }

  private boolean hasToken(MetricsRequest request) {
    Matcher bearer = BEARER.matcher(request.headers().getOrDefault("authorization", ""));
    // The time of this comparison depends only on the length of its first argument.
    return token != null
        && bearer.matches()
        && MessageDigest.isEqual(bearer.group(1).getBytes(ISO_8859_1), token);
  }
}
