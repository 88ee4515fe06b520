package io.sluice.common.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** A certificate authority for tests of all modules, made with the JDK's keytool. */
public final class TestAuthority {
  /** Of every store made here. */
  public static final String PASSWORD = "only-for-tests";

  private static final String CA = "ca";
  private static final int KEYTOOL_SECONDS_MAX = 60;

  private static final List<String> USUAL_KEYS =
      List.of("-keyalg", "EC", "-groupname", "secp256r1");

  private final Path folder;
  private final Path store;
  private final List<String> keys;
  private int certificates;

  private TestAuthority(Path folder, Path store, List<String> keys) {
    this.folder = folder;
    this.store = store;
    this.keys = keys;
  }

  /** Keeps its files in {@code folder}; the authority's subject is CN={@code name}. */
  public static TestAuthority create(Path folder, String name) throws Exception {
    return create(folder, name, USUAL_KEYS);
  }

  /**
   * @param keys of the authority and those it signs for, as keytool wants them
   */
  public static TestAuthority create(Path folder, String name, List<String> keys) throws Exception {
    Path store = folder.resolve(name + "-authority.p12");
    List<String> options = new ArrayList<>(keys);
    options.addAll(List.of("-validity", "3650", "-ext", "bc:c", "-ext", "ku:c=keyCertSign"));
    generate(store, CA, name, options);
    return new TestAuthority(folder, store, keys);
  }

  /**
   * A PKCS12 store with a certificate that is valid from yesterday, for a month.
   *
   * @param hosts as keytool writes them, such as {@code dns:localhost} and {@code ip:127.0.0.1}
   */
  public Path issue(String name, String... hosts) throws Exception {
    return issue(name, -1, 31, hosts);
  }

  /**
   * @param fromDay the first day of validity, from today on: -30 was a month ago
   */
  public Path issue(String name, int fromDay, int days, String... hosts) throws Exception {
    List<String> options = new ArrayList<>(keys);
    options.addAll(List.of("-signer", CA));
    options.addAll(validity(fromDay, days));
    if (hosts.length > 0) {
      options.addAll(List.of("-ext", "san=" + String.join(",", hosts)));
    }
    String alias = "issued-" + certificates++;
    generate(store, alias, name, options);
    KeyStore all = opened();
    KeyStore one = empty();
    char[] password = PASSWORD.toCharArray();
    one.setKeyEntry("own", all.getKey(alias, password), password, all.getCertificateChain(alias));
    return written(one, folder.resolve(name + "-" + alias + ".p12"));
  }

  /**
   * This authority's certificate as another one signed it, for those who know only that one.
   *
   * @param fromDay see {@link #issue}
   */
  public Certificate signedBy(TestAuthority other, int fromDay, int days) throws Exception {
    Path request = folder.resolve("request.pem");
    Path signed = folder.resolve("signed.der");
    keytool(store, List.of("-certreq", "-alias", CA, "-file", request.toString()));
    List<String> options = new ArrayList<>(List.of("-gencert", "-alias", CA, "-ext", "bc:c"));
    options.addAll(List.of("-infile", request.toString(), "-outfile", signed.toString()));
    options.addAll(validity(fromDay, days));
    keytool(other.store, options);
    try (InputStream in = Files.newInputStream(signed)) {
      return CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  private static List<String> validity(int fromDay, int days) {
    String start = (fromDay < 0 ? "" : "+") + fromDay + "d";
    return List.of("-validity", String.valueOf(days), "-startdate", start);
  }

  /** A PKCS12 store with the authority's certificate alone, for those who are to believe it. */
  public Path trustStore() throws Exception {
    KeyStore trusted = empty();
    trusted.setCertificateEntry(CA, certificate());
    return written(trusted, folder.resolve("trust-" + store.getFileName()));
  }

  /** The authority's certificate as a PEM file. */
  public Path pem() throws Exception {
    String base64 =
        Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate().getEncoded());
    return Files.writeString(
        folder.resolve(store.getFileName() + ".pem"),
        "-----BEGIN CERTIFICATE-----\n" + base64 + "\n-----END CERTIFICATE-----\n");
  }

  /** For sockets of the JDK's that show and believe what {@code identity} does. */
  public static SSLContext sockets(TlsIdentity identity) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {identity.keyManager()},
        new TrustManager[] {identity.trustManager()},
        null);
    return context;
  }

  private Certificate certificate() throws Exception {
    return opened().getCertificate(CA);
  }

  private KeyStore opened() throws IOException, GeneralSecurityException {
    return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
  }

  private static KeyStore empty() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static Path written(KeyStore content, Path file) throws Exception {
    try (OutputStream out = Files.newOutputStream(file)) {
      content.store(out, PASSWORD.toCharArray());
    }
    return file;
  }

  private static void generate(Path store, String alias, String name, List<String> options)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("-genkeypair", "-alias", alias));
    all.addAll(List.of("-dname", "CN=" + name));
    all.addAll(options);
    keytool(store, all);
  }

  private static void keytool(Path store, List<String> options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    // Most of keytool's time would go into compiling, and into protecting a password that is
    // public.
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
    for (String count : List.of("keyPbe", "certPbe", "mac")) {
      command.add("-J-Dkeystore.pkcs12." + count + "IterationCount=1");
    }
    command.addAll(options);
    command.addAll(List.of("-keystore", store.toString(), "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass:env", "TEST_STORE_PASSWORD"));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("TEST_STORE_PASSWORD", PASSWORD);
    Process process = builder.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes());
    if (!process.waitFor(KEYTOOL_SECONDS_MAX, TimeUnit.SECONDS) || process.exitValue() != 0) {
      process.destroyForcibly();
      throw new IOException("keytool: " + said);
    }
  }
}
