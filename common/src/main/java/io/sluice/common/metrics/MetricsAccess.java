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
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who may read the metrics, whose labels name databases, pipes and edges: this machine, and
 * whoever has the token in {@code metrics_token_file}. Immutable.
 */
public final class MetricsAccess {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsAccess.class);
  private static final int TOKEN_CHARS_MIN = 16;
  private static final int FILE_BYTES_MAX = 4_096;
  private static final Pattern TOKEN = Pattern.compile("[!-~]{" + TOKEN_CHARS_MIN + ",}");
  private static final Pattern BEARER = Pattern.compile("(?i)\\s*+Bearer\\s++(\\S++)\\s*+");

  private final Predicate<InetAddress> isLocal;

  /** Null if only this machine has access. */
  private final byte[] token;

  private MetricsAccess(Predicate<InetAddress> isLocal, byte[] token) {
    this.isLocal = isLocal;
    this.token = token;
  }

  /**
   * Reads the token, if the settings name a file.
   *
   * @throws IOException if the file exists, and cannot be read or has no usable token
   */
  public static MetricsAccess of(Settings settings) throws IOException {
    return of(settings, LocalAddresses::contains);
  }

  static MetricsAccess of(Settings settings, Predicate<InetAddress> isLocal) throws IOException {
    String file = settings.get(Parameters.METRICS_TOKEN_FILE);
    return new MetricsAccess(isLocal, file.isEmpty() ? null : read(settings.belowHome(file)));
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

  /**
   * Returns whether a request may read the metrics.
   *
   * @param authorization its header, or null
   */
  boolean admits(InetAddress client, String authorization) {
    if (token != null && authorization != null) {
      Matcher bearer = BEARER.matcher(authorization);
      // The time of this comparison depends only on the length of its first argument.
      if (bearer.matches() && MessageDigest.isEqual(bearer.group(1).getBytes(ISO_8859_1), token)) {
        return true;
      }
    }
    return isLocal.test(client);
  }
}
