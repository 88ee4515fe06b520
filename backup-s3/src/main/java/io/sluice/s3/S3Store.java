package io.sluice.s3;

import io.sluice.common.thread.Backoff;
import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.objects.StoreUnavailableException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.xml.stream.XMLStreamException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** The objects below a prefix in a bucket. The client repeats a failed request a few times. */
final class S3Store implements ObjectStore {
  private static final Set<Integer> CONDITION_FAILED = Set.of(409, 412);
  private static final Set<Integer> TOO_FAST = Set.of(429, 503);
  private static final String TAG_PROBE = "probe/tag";
  private static final int WRITE_ATTEMPTS_MAX = 3;

  /** Some stores allow one write per key and second. The client's own pauses can be shorter. */
  private static final long WRITE_PAUSE_MS = 1_100;

  /** How stores say that they need the name of the bucket in the host name. */
  private static final Set<String> PATH_STYLE_REFUSED =
      Set.of(
          "SecondLevelDomainForbidden",
          "PathStyleDomainForbidden",
          "VirtualHostDomainRequired",
          "InvalidPathAccess");

  private final S3Client client;
  private final AtomicBoolean pathStyle;
  private final String bucket;
  private final String prefix;

  /** Whether the store has shown that it needs the ETag in If-Match without its quotes. */
  private volatile boolean omitsQuotes;

  /** Creates a store whose client puts the bucket into the path while {@code pathStyle} is true. */
  S3Store(S3Client client, AtomicBoolean pathStyle, String bucket, String prefix) {
    this.pathStyle = pathStyle;
    this.client = client;
    this.bucket = bucket;
    this.prefix = prefix;
  }

  @Override
  public Optional<String> listPage(
      String names, Optional<String> page, ObjLongConsumer<String> visitor) throws IOException {
    try {
      ListObjectsV2Response answer =
          addressed(
              () ->
                  client.listObjectsV2(
                      request ->
                          request
                              .bucket(bucket)
                              .prefix(prefix + names)
                              .continuationToken(page.orElse(null))));
      Optional<String> next =
          Optional.ofNullable(answer.nextContinuationToken()).filter(token -> !token.isEmpty());
      // The client takes an answer without content for an empty listing.
      if (answer.isTruncated() == null
          ? answer.name() == null && !answer.hasContents()
          : answer.isTruncated() && next.isEmpty()) {
        throw new IOException(
            "Cannot list " + this + ": the store has ended the listing before its last object.");
      }
      // Consoles create an empty object for each folder.
      answer.contents().stream()
          .filter(object -> !object.key().endsWith("/"))
          .forEach(
              object -> visitor.accept(object.key().substring(prefix.length()), object.size()));
      return next;
    } catch (SdkException | UncheckedIOException e) {
      throw failure("list", e);
    }
  }

  @Override
  public Optional<Versioned> getVersioned(String name) throws IOException {
    try {
      return Optional.of(
          addressed(
              () ->
                  client.getObject(
                      request -> request.bucket(bucket).key(prefix + name), S3Store::download)));
    } catch (NoSuchKeyException e) {
      return Optional.empty();
    } catch (SdkException | UncheckedIOException e) {
      throw failure("read " + name + " from", e);
    }
  }

  /** A connection that ends early must not look like a truncated object. */
  private static Versioned download(GetObjectResponse response, InputStream body) {
    try {
      if (response.contentLength() == null) {
        return new Versioned(body.readAllBytes(), response.eTag());
      }
      byte[] content = new byte[Math.toIntExact(response.contentLength())];
      if (body.readNBytes(content, 0, content.length) < content.length) {
        throw new EOFException("the connection ended during a download");
      }
      return new Versioned(content, response.eTag());
    } catch (IOException e) {
      throw RetryableException.create("The download has failed", e);
    }
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    try {
      upload(PutObjectRequest.builder(), name, content);
    } catch (SdkException | UncheckedIOException e) {
      throw failure("write to", e);
    }
  }

  @Override
  public Optional<String> replace(String name, Optional<String> expected, byte[] content)
      throws IOException {
    if (expected.isEmpty()) {
      return writeIf(PutObjectRequest.builder().ifNoneMatch("*"), name, content);
    }
    if (!omitsQuotes) {
      Optional<String> version =
          writeIf(PutObjectRequest.builder().ifMatch(expected.get()), name, content);
      if (version.isPresent()
          || !getVersioned(name).map(Versioned::version).equals(expected)
          || !checksBareTags()) {
        return version;
      }
      omitsQuotes = true;
    }
    return writeIf(
        PutObjectRequest.builder().ifMatch(expected.get().replace("\"", "")), name, content);
  }

  /** Some stores ignore a condition without quotes. Others do so only if the object is absent. */
  private boolean checksBareTags() throws IOException {
    if (refusesWrongTag()) {
      return true;
    }
    boolean refuses = refusesWrongTag();
    delete(TAG_PROBE);
    return refuses;
  }

  private boolean refusesWrongTag() throws IOException {
    return writeIf(PutObjectRequest.builder().ifMatch("0".repeat(32)), TAG_PROBE, new byte[1])
        .isEmpty();
  }

  private Optional<String> writeIf(PutObjectRequest.Builder request, String name, byte[] content)
      throws IOException {
    try {
      return Optional.ofNullable(upload(request, name, content));
    } catch (SdkException | UncheckedIOException e) {
      if (e instanceof S3Exception answer
          && (CONDITION_FAILED.contains(answer.statusCode()) || isMissingKey(answer))) {
        return Optional.empty();
      }
      throw failure("make a conditional write to", e);
    }
  }

  private String upload(PutObjectRequest.Builder request, String name, byte[] content)
      throws InterruptedIOException {
    request.bucket(bucket).key(prefix + name).contentMD5(Md5Utils.md5AsBase64(content));
    RequestBody body =
        RequestBody.fromContentProvider(
            () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
    return paced(() -> client.putObject(request.build(), body)).eTag();
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      paced(() -> client.deleteObject(request -> request.bucket(bucket).key(prefix + name)));
    } catch (SdkException | UncheckedIOException e) {
      // Unlike AWS, Google reports that the object is already gone.
      if (!(e instanceof S3Exception answer && isMissingKey(answer))) {
        throw failure("delete from", e);
      }
    }
  }

  private static boolean isMissingKey(S3Exception answer) {
    return "NoSuchKey".equals(answer.awsErrorDetails().errorCode());
  }

  /** Makes a request. If the store refuses the bucket in its path, it moves to the host name. */
  private <T> T addressed(Supplier<T> request) {
    boolean inPath = pathStyle.get();
    try {
      return request.get();
    } catch (S3Exception e) {
      if (!inPath
          || !PATH_STYLE_REFUSED.contains(String.valueOf(e.awsErrorDetails().errorCode()))) {
        throw e;
      }
      pathStyle.set(false);
      return request.get();
    }
  }

  private <T> T paced(Supplier<T> write) throws InterruptedIOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return addressed(write);
      } catch (S3Exception e) {
        if (attempt == WRITE_ATTEMPTS_MAX || !TOO_FAST.contains(e.statusCode())) {
          throw e;
        }
      }
      Backoff.endless(4 * WRITE_PAUSE_MS)
          .pause(cause -> new InterruptedIOException("Interrupted while waiting for the store"));
    }
  }

  private IOException failure(String action, RuntimeException e) {
    String failed = "Cannot " + action + " " + this + ": ";
    if (!(e instanceof S3Exception answer)) {
      return new StoreUnavailableException(failed + explainSilence(e) + ".", false, e);
    }
    String message = failed + explain(answer) + ".";
    return answer.statusCode() >= 500
            || answer.isThrottlingException()
            || answer.statusCode() == 408
            || "RequestTimeout".equals(answer.awsErrorDetails().errorCode())
        ? new StoreUnavailableException(message, true, e)
        : new IOException(message, e);
  }

  /** Omits the store's own message, which can repeat the credentials of the request. */
  private String explain(S3Exception answer) {
    String code =
        Optional.ofNullable(answer.awsErrorDetails().errorCode())
            .filter(text -> text.matches("[A-Za-z]{1,50}"))
            .orElse("HTTP " + answer.statusCode());
    return switch (code) {
      case "NoSuchBucket" ->
          "the bucket " + bucket + " does not exist. Create it, or correct its name";
      case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
          "the store rejects the credentials ("
              + code
              + "). Check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
      case "AccessDenied" ->
          "access is denied. Allow these credentials to list, get, put and delete objects";
      case "PermanentRedirect", "AuthorizationHeaderMalformed" ->
          "the bucket is in another region. Check AWS_REGION";
      case "RequestTimeTooSkewed" -> "the clock of this machine differs too much from the store's";
      case "HTTP 407" -> "the proxy needs credentials. Put them into HTTP_PROXY";
      default -> "the store answers " + code;
    };
  }

  private static String explainSilence(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null && !(cause instanceof IOException)) {
      cause = cause.getCause();
    }
    if (cause instanceof XMLStreamException) {
      return "the answer of the store is incomplete or invalid";
    }
    String reason =
        cause.getClass().getSimpleName()
            + (cause instanceof IOException ? ": " + cause.getMessage() : "");
    if (cause instanceof SSLException && cause.getCause() instanceof CertificateException) {
      return "its certificate is not accepted (%s). For a private authority, set AWS_CA_BUNDLE"
          .formatted(reason);
    }
    return "the store cannot be reached (%s). Check the network, AWS_ENDPOINT_URL and HTTPS_PROXY"
        .formatted(reason);
  }

  @Override
  public String address() {
    return this
        + client
            .serviceClientConfiguration()
            .endpointOverride()
            .map(url -> " at " + url)
            .orElse("");
  }

  @Override
  public void close() {
    client.close();
  }

  @Override
  public String toString() {
    return ("s3://" + bucket + "/" + prefix).replaceFirst("/$", "");
  }
}
