package io.sluice.s3;

import io.sluice.maintenance.objects.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;

/** Creates clients from the standard AWS environment variables and files. */
public final class S3Buckets implements ObjectStore.Buckets {
  /** Ends an upload that a store has stopped reading, which no socket timeout does. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(5);

  @Override
  public ObjectStore open(String bucket, String prefix) throws IOException {
    // Lets Java log in to a proxy for HTTPS. It must precede any request, also for credentials.
    System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    return open(bucket, prefix, new Variables(System.getenv()), credentials());
  }

  static ObjectStore open(
      String bucket, String prefix, Variables variables, AwsCredentialsProvider credentials)
      throws IOException {
    Optional<String> endpoint = variables.first("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
    URI address = parse(endpoint.orElse("https://s3.amazonaws.com"));
    // Other stores than AWS's often reject its newer checksums and the chunked encoding.
    S3ClientBuilder client =
        S3Client.builder()
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(
                service -> service.chunkedEncodingEnabled(false).expectContinueEnabled(false))
            .httpClient(UrlConnectionHttpClient.create(StoreConnections.of(variables, address)))
            .overrideConfiguration(calls -> calls.apiCallAttemptTimeout(ATTEMPT_TIMEOUT));
    var pathStyle = new AtomicBoolean(endpoint.isPresent());
    if (endpoint.isPresent()) {
      S3EndpointProvider standard = S3EndpointProvider.defaultProvider();
      client
          .endpointOverride(address)
          .endpointProvider(
              request ->
                  standard.resolveEndpoint(
                      request.toBuilder().forcePathStyle(pathStyle.get()).build()))
          .region(Region.US_EAST_1);
    }
    variables.first("AWS_REGION", "AWS_DEFAULT_REGION").map(Region::of).ifPresent(client::region);
    client.credentialsProvider(credentials);
    try {
      return new S3Store(client.build(), pathStyle, bucket, prefix);
    } catch (SdkException e) {
      throw new IOException(
          "The region of the bucket is unknown. Set AWS_REGION, or AWS_ENDPOINT_URL for another store than AWS.",
          e);
    }
  }

  /** The provider renews temporary credentials before they expire. */
  private static DefaultCredentialsProvider credentials() throws IOException {
    DefaultCredentialsProvider provider = DefaultCredentialsProvider.builder().build();
    try {
      provider.resolveCredentials();
      return provider;
    } catch (SdkException e) {
      throw new IOException(
          "No credentials for S3 were found. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; a running node needs a restart to see them.",
          e);
    }
  }

  /** The error omits the text, which may contain credentials. */
  private static URI parse(String endpoint) throws IOException {
    if (!endpoint.matches(
        "https?://([A-Za-z0-9.-]+|\\[[\\p{XDigit}:]+])(:\\d{1,5})?(/[\\w./-]*)?")) {
      throw new IOException(
          "AWS_ENDPOINT_URL must have the form https://HOST or http://HOST:PORT, without credentials.");
    }
    return URI.create(endpoint);
  }
}
