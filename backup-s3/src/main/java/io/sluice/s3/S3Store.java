package io.sluice.s3;

import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.objects.StoreUnavailableException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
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
record S3Store(S3Client client, String bucket, String prefix) implements ObjectStore {
  private static final Set<Integer> CONDITION_FAILED = Set.of(409, 412);

  @Override
  public Optional<String> listPage(Optional<String> page, ObjLongConsumer<String> visitor)
      throws IOException {
    try {
      ListObjectsV2Response answer =
          client.listObjectsV2(
              request ->
                  request.bucket(bucket).prefix(prefix).continuationToken(page.orElse(null)));
      // Consoles create an empty object for each folder.
      answer.contents().stream()
          .filter(object -> !object.key().endsWith("/"))
          .forEach(
              object -> visitor.accept(object.key().substring(prefix.length()), object.size()));
      Optional<String> next =
          Optional.ofNullable(answer.nextContinuationToken()).filter(token -> !token.isEmpty());
      if (next.isEmpty() && Boolean.TRUE.equals(answer.isTruncated())) {
        throw new IOException(
            "Cannot list " + this + ": the store has ended the listing before its last object.");
      }
      return next;
    } catch (SdkException | UncheckedIOException e) {
      throw failure("list", e);
    }
  }

  @Override
  public Optional<Versioned> getVersioned(String name) throws IOException {
    try {
      return Optional.of(
          client.getObject(
              request -> request.bucket(bucket).key(prefix + name), S3Store::download));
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
    PutObjectRequest.Builder request = PutObjectRequest.builder();
    expected.ifPresentOrElse(request::ifMatch, () -> request.ifNoneMatch("*"));
    try {
      return Optional.ofNullable(upload(request, name, content));
    } catch (SdkException | UncheckedIOException e) {
      if (e instanceof S3Exception answer && CONDITION_FAILED.contains(answer.statusCode())) {
        return Optional.empty();
      }
      throw failure("make a conditional write to", e);
    }
  }

  private String upload(PutObjectRequest.Builder request, String name, byte[] content) {
    return client
        .putObject(
            request
                .bucket(bucket)
                .key(prefix + name)
                .contentMD5(Md5Utils.md5AsBase64(content))
                .build(),
            RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(content),
                content.length,
                "application/octet-stream"))
        .eTag();
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      client.deleteObject(request -> request.bucket(bucket).key(prefix + name));
    } catch (SdkException | UncheckedIOException e) {
      throw failure("delete from", e);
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
      default -> "the store answers " + code;
    };
  }

  private static String explainSilence(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null && !(cause instanceof IOException)) {
      cause = cause.getCause();
    }
    return "the store cannot be reached (%s). Check the network and AWS_ENDPOINT_URL"
        .formatted(
            cause.getClass().getSimpleName()
                + (cause instanceof IOException ? ": " + cause.getMessage() : ""));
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
