package io.sluice.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.repository.RepositorySetup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/** Uses a mock store on the loopback interface, with the peculiarities of real ones. */
class S3StoreTest {
  private static final String EMPTY =
      "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";

  @TempDir Path folder;

  private final Map<String, byte[]> objects = new HashMap<>();
  private final Map<String, Long> writtenAtNs = new HashMap<>();
  private final Map<String, String> variables = new HashMap<>();
  private HttpServer server;
  private volatile String listing = EMPTY;
  private volatile boolean rejectsQuotes;
  private volatile boolean ignoresBareTags;
  private volatile boolean limitsWrites;
  private volatile boolean refusesPathStyle;
  private volatile boolean reportsMissingKeys;
  private volatile String proxyLogin = "";

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    variables.put("AWS_REGION", "eu-central-1");
    variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getAddress().getPort());
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aStoreThatRejectsQuotedTagsIsAccepted() throws IOException {
    rejectsQuotes = true;
    prepare();
    try (ObjectStore store = open()) {
      Optional<String> first = store.getVersioned("catalog").map(ObjectStore.Versioned::version);
      assertThat(store.replace("catalog", first, new byte[] {1})).isPresent();
      assertThat(store.replace("catalog", first, new byte[] {2})).isEmpty();
    }
  }

  @Test
  void aConditionIsNeverWeakenedByOmittingTheQuotes() throws IOException {
    ignoresBareTags = true;
    prepare();
    rejectsQuotes = true;
    try (ObjectStore store = open()) {
      Optional<String> current = store.getVersioned("catalog").map(ObjectStore.Versioned::version);
      assertThat(store.replace("catalog", current, new byte[] {1})).isEmpty();
    }
    assertThatThrownBy(this::prepare).hasMessageContaining("does not support conditional writes");
  }

  @Test
  void theDeletionOfAMissingObjectSucceeds() throws IOException {
    reportsMissingKeys = true;
    try (ObjectStore store = open()) {
      store.put("a", new byte[1]);
      store.delete("a");
      store.delete("a");
    }
    assertThat(objects).isEmpty();
  }

  /** The mock is also the proxy, so that no host name is resolved. */
  @ParameterizedTest
  @CsvSource({"false, /s3/acme/cloud/catalog", "true, /s3/cloud/catalog"})
  void theBucketMovesToTheHostNameIfTheStoreNeedsThat(boolean refuses, String path)
      throws IOException {
    refusesPathStyle = refuses;
    variables.put("HTTP_PROXY", "127.0.0.1:" + server.getAddress().getPort());
    variables.put("AWS_ENDPOINT_URL", "http://store.invalid/s3");

    prepare();

    assertThat(objects).containsKey(path);
  }

  @Test
  void oneWritePerKeyAndSecondSuffices() throws IOException {
    limitsWrites = true;
    try (ObjectStore store = open()) {
      Optional<String> version = Optional.empty();
      for (byte content = 0; content < 3; content++) {
        version = store.replace("catalog", version, new byte[] {content});
        assertThat(version).isPresent();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<html>Please log in</html>",
        "<ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>a",
        "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>",
        "<ListBucketResult><IsTruncated>true</IsTruncated>"
            + "<NextContinuationToken>a</NextContinuationToken></ListBucketResult>"
      })
  void aTruncatedListingIsAnError(String answer) {
    listing = answer;
    assertThatThrownBy(this::prepare).hasMessageStartingWith("Cannot list s3://acme/cloud");
  }

  @Test
  void requestsGoThroughTheProxyUnlessTheStoreIsExempt() throws IOException {
    proxyLogin = "user:p@ss+%";
    variables.put("HTTP_PROXY", "user:p%40ss+%25@127.0.0.1:" + server.getAddress().getPort());
    variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:1");
    prepare();
    assertThat(objects).containsKey("/acme/cloud/catalog");

    variables.put("NO_PROXY", "localhost, .example.com,10.0.0.1:9000");
    StoreProxy proxy =
        StoreProxy.of(new Variables(variables), URI.create("https://store")).orElseThrow();
    assertThat(List.of("s3.example.com", "example.com", "10.0.0.1:9000", "notexample.com"))
        .filteredOn(host -> proxy.serves(URI.create("https://" + host)))
        .containsExactly("notexample.com");

    variables.put("HTTP_PROXY", "socks5://user:secret@proxy:1080");
    assertThatThrownBy(this::open)
        .hasMessageContaining("must have the form")
        .hasMessageNotContaining("secret");
    variables.put("NO_PROXY", "*");
    open().close();
  }

  private ObjectStore open() throws IOException {
    return S3Buckets.open(
        "acme",
        "cloud/",
        new Variables(variables),
        StaticCredentialsProvider.create(AwsBasicCredentials.create("user", "secret")));
  }

  private void prepare() throws IOException {
    try (ObjectStore store = open()) {
      RepositorySetup.run(store, folder.resolve("key"));
    }
  }

  private void answer(HttpExchange request) throws IOException {
    String key = request.getRequestURI().getPath();
    byte[] sent = request.getRequestBody().readAllBytes();
    byte[] body = {};
    int status = 200;
    if (!isLoggedIn(request)) {
      request.getResponseHeaders().set("Proxy-Authenticate", "Basic realm=\"proxy\"");
      status = 407;
    } else if (refusesPathStyle && key.contains("/acme")) {
      status = 403;
      body = error("SecondLevelDomainForbidden");
    } else if (request.getRequestMethod().equals("PUT")) {
      status = write(request, key, sent);
    } else if (request.getRequestMethod().equals("DELETE")) {
      if (objects.remove(key) == null && reportsMissingKeys) {
        status = 404;
        body = error("NoSuchKey");
      }
    } else {
      body = objects.getOrDefault(key, listing.getBytes(StandardCharsets.UTF_8));
    }
    request.getResponseHeaders().set("ETag", '"' + tagOf(key) + '"');
    request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    try (request) {
      request.getResponseBody().write(body);
    }
  }

  private static byte[] error(String code) {
    return ("<Error><Code>" + code + "</Code></Error>").getBytes(StandardCharsets.UTF_8);
  }

  private boolean isLoggedIn(HttpExchange request) {
    String login = Base64.getEncoder().encodeToString(proxyLogin.getBytes(StandardCharsets.UTF_8));
    return proxyLogin.isEmpty()
        || ("Basic " + login).equals(request.getRequestHeaders().getFirst("Proxy-Authorization"));
  }

  /** A rejected write counts against the limit too. */
  private int write(HttpExchange request, String key, byte[] content) {
    Long previousNs = writtenAtNs.put(key, System.nanoTime());
    if (limitsWrites && previousNs != null && System.nanoTime() - previousNs < 1e9) {
      return 429;
    }
    String expected = request.getRequestHeaders().getFirst("If-Match");
    boolean holds =
        expected == null
            ? !request.getRequestHeaders().containsKey("If-None-Match") || !objects.containsKey(key)
            : expected.startsWith("\"")
                ? !rejectsQuotes && expected.equals('"' + tagOf(key) + '"')
                : ignoresBareTags || expected.equals(tagOf(key));
    if (holds) {
      objects.put(key, content);
    }
    return holds ? 200 : 412;
  }

  private String tagOf(String key) {
    return UUID.nameUUIDFromBytes(objects.getOrDefault(key, new byte[0])).toString();
  }
}
