package io.sluice.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("security")
@Tag("essential")
class PemCertificatesTest {
  private static final String BYTE_ORDER_MARK = "\ufeff";
  private static final String KEY =
      "-----BEGIN PRIVATE KEY-----\nMC4CAQAw\n-----END PRIVATE KEY-----\n";

  @TempDir private static Path folder;
  private static String pem;

  @BeforeAll
  static void issue() throws Exception {
    pem = Files.readString(TestAuthority.create(folder, "plant").pem());
  }

  private static int read(String text) throws CertificateException {
    return PemCertificates.read(text.getBytes(StandardCharsets.UTF_8)).size();
  }

  @Test
  void readsCertificatesWhateverStandsAroundThem() throws Exception {
    assertThat(read(pem)).isEqualTo(1);
    assertThat(read(pem + pem)).isEqualTo(2);
    assertThat(read(BYTE_ORDER_MARK + pem)).isEqualTo(1);
    assertThat(read(BYTE_ORDER_MARK + "café - 1\n" + pem + "next\n" + pem)).isEqualTo(2);
    assertThat(read(pem.replace("\n", "\r\n"))).isEqualTo(1);
    assertThat(read(KEY + pem)).isEqualTo(1);
    assertThat(read(KEY)).isZero();
    assertThat(PemCertificates.read((BYTE_ORDER_MARK + pem).getBytes(StandardCharsets.UTF_16LE)))
        .hasSize(1);
  }

  @Test
  void readsChainsInOneBlock() throws Exception {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> chain = new ArrayList<>();
    for (String name : List.of("old", "new")) {
      byte[] one = Files.readAllBytes(TestAuthority.create(folder, name).pem());
      chain.add(factory.generateCertificate(new ByteArrayInputStream(one)));
    }
    String base64 =
        Base64.getMimeEncoder().encodeToString(factory.generateCertPath(chain).getEncoded("PKCS7"));
    for (String label : List.of("PKCS7", "CMS", "CERTIFICATE")) {
      String block = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(label, base64);
      assertThat(PemCertificates.read(block.getBytes(StandardCharsets.UTF_8)))
          .as(label)
          .containsExactlyInAnyOrderElementsOf(chain);
      assertThat(read(pem + block + pem)).isEqualTo(4);
    }
  }

  @Test
  void namesTheCertificateThatCannotBeRead() {
    assertThatThrownBy(() -> read(pem + pem.substring(0, 100)))
        .hasMessageContaining("certificate 2 in it has no END line");
    assertThatThrownBy(() -> read(pem.replace("MII", "AAA")))
        .hasMessageContaining("certificate 1 in it is damaged");
    assertThatThrownBy(() -> read(pem + pem.replaceAll("\n[^-]+\n", "\n")))
        .hasMessageContaining("certificate 2 in it is damaged");
  }
}
