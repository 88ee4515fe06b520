package io.sluice.cli.server;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PemFileTest {
  private static final String KEY =
      "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";

  private static Certificate certificate;
  private static String block;

  @BeforeAll
  static void takeACertificateOfTheJdk() throws Exception {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init((KeyStore) null);
    certificate = ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()[0];
    block =
        "-----BEGIN CERTIFICATE-----\r\n"
            + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
            + "\r\n-----END CERTIFICATE-----\r\n";
  }

  @Test
  void skipsKeysCommentsAndByteOrderMarks() throws Exception {
    String text = "\uFEFF" + block + "# comment\n" + KEY + block;
    assertThat(PemFile.of(text.getBytes(UTF_8)).certificates())
        .containsExactly(certificate, certificate);
    assertThat(PemFile.of(text.getBytes(UTF_16)).certificates()).hasSize(2);
    assertThat(PemFile.of(certificate.getEncoded())).isNull();
  }

  @Test
  void namesWhatIsWrong() {
    assertThatThrownBy(new PemFile(KEY)::certificates).hasMessageContaining("no certificate");
    assertThatThrownBy(new PemFile(block + block.substring(0, 200))::certificates)
        .hasMessage("certificate 2 is damaged or incomplete");
  }
}
