package io.sluice.tools.local;

import io.sluice.common.net.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** An S3 bucket on the loopback interface, served by the program {@code weed} of SeaweedFS. */
public final class LocalBucket implements AutoCloseable {
  public static final String URL = "s3://acme";
  public static final String SECRET = "secret-of-the-local-bucket";

  private static final List<String> SERVICES = List.of("s3", "filer", "master", "volume");
  private static final int START_POLLS_MAX = 600;
  private static final Pattern KEY = Pattern.compile("<Key>([^<]+)</Key>");

  /** This class sends unsigned requests. A request with wrong credentials is still rejected. */
  private static final String IDENTITIES =
      """
      {"identities": [
        {"name": "anonymous", "actions": ["Admin", "Read", "List", "Write"]},
        {"name": "sluice", "actions": ["Read", "List", "Write"],
         "credentials": [{"accessKey": "sluice", "secretKey": "%s"}]}]}
      """
          .formatted(SECRET);

  private final Path folder;
  private final FreePorts claimed = new FreePorts();
  private final List<Integer> ports = claimed.take(2 * SERVICES.size());
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private Process server;

  /** Prepares a server that keeps its files in a directory. */
  public LocalBucket(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    Files.writeString(folder.resolve("s3.json"), IDENTITIES);
  }

  /** Returns variables with which the AWS SDK contacts this server and nothing else. */
  public Map<String, String> environment() {
    return Map.of(
        "AWS_ENDPOINT_URL_S3",
        endpoint(),
        "AWS_REGION",
        "us-east-1",
        "AWS_ACCESS_KEY_ID",
        "sluice",
        "AWS_SECRET_ACCESS_KEY",
        SECRET,
        "AWS_SESSION_TOKEN",
        "",
        "AWS_EC2_METADATA_DISABLED",
        "true");
  }

  /** Starts the server, and returns when the bucket accepts objects. */
  public void start() throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "weed",
                "-logtostderr",
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=100",
                "-s3",
                "-s3.config=s3.json",
                "-s3.port.iceberg=0"));
    Iterator<Integer> port = ports.iterator();
    for (String service : SERVICES) {
      command.add("-" + service + ".port=" + port.next());
      command.add("-" + service + ".port.grpc=" + port.next());
    }
    server =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    for (int polls = 0; !acceptsObjects(); polls++) {
      if (server.waitFor(200, TimeUnit.MILLISECONDS) || polls == START_POLLS_MAX) {
        throw new IOException(
            "SeaweedFS did not start: " + Files.readString(folder.resolve("log")));
      }
    }
  }

  private boolean acceptsObjects() throws InterruptedException {
    try {
      // SeaweedFS creates a bucket when an administrator first writes to it.
      put("ready", new byte[1 << 16]);
      return true;
    } catch (IOException starting) {
      return false;
    }
  }

  /** Returns the keys that begin with a prefix. */
  public List<String> list(String prefix) throws IOException, InterruptedException {
    List<String> keys = new ArrayList<>();
    String page;
    do {
      String after = keys.isEmpty() ? "" : keys.get(keys.size() - 1);
      page =
          send(
              request("?list-type=2&prefix=" + prefix + "&start-after=" + after),
              HttpResponse.BodyHandlers.ofString());
      KEY.matcher(page).results().forEach(key -> keys.add(key.group(1)));
    } while (page.contains("<IsTruncated>true"));
    return keys;
  }

  /** Returns the address from which an object can be downloaded. */
  public URI addressOf(String key) {
    return URI.create(endpoint() + "/acme/" + key);
  }

  public void put(String key, byte[] content) throws IOException, InterruptedException {
    send(
        request(key).PUT(HttpRequest.BodyPublishers.ofByteArray(content)),
        HttpResponse.BodyHandlers.discarding());
  }

  private HttpRequest.Builder request(String key) {
    return HttpRequest.newBuilder(addressOf(key)).timeout(Duration.ofMinutes(1));
  }

  private <T> T send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body)
      throws IOException, InterruptedException {
    HttpResponse<T> response = http.send(request.build(), body);
    if (response.statusCode() != 200) {
      throw new IOException(response.toString());
    }
    return response.body();
  }

  private String endpoint() {
    return "http://127.0.0.1:" + ports.get(0);
  }

  /** Ends the server at once. */
  public void kill() {
    if (server != null) {
      server.destroyForcibly().onExit().join();
    }
  }

  @Override
  public void close() throws IOException {
    kill();
    claimed.close();
  }
}
