package io.sluice.common.authority;

import io.netty.util.NetUtil;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.sync.BoxName;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Signs certificates with the key of an authority. All are valid from 1970, so that a clock that is
 * behind does not reject them.
 */
public record Issuer(PrivateKey key, X509Certificate certificate) {
  public static final Duration SERVER_VALIDITY = Duration.ofDays(90);
  public static final Duration BOX_VALIDITY = Duration.ofDays(365);

  /** RFC 5280 reserves this time for a certificate that does not expire. */
  private static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

  private static final SecureRandom RANDOM = new SecureRandom();

  /** Creates a key with a self-signed certificate. */
  public static Issuer create(String commonName) throws IOException {
    KeyPair keys = newKey();
    var name = new X500Principal("CN=" + commonName);
    X509v3CertificateBuilder builder =
        builder(name, name, keys.getPublic(), Instant.EPOCH, NEVER)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
            .addExtension(
                Extension.keyUsage,
                true,
                new KeyUsage(KeyUsage.keyCertSign | KeyUsage.digitalSignature));
    return new Issuer(
        keys.getPrivate(), sign(builder, keys.getPublic(), keys.getPrivate(), keys.getPublic()));
  }

  /** Reads the authority of the catalog. */
  public static Issuer of(AuthorityInfo stored) throws IOException {
    try {
      return new Issuer(
          KeyFactory.getInstance("EC")
              .generatePrivate(new PKCS8EncodedKeySpec(stored.getPrivateKey())),
          Pem.parse(stored.getCertificate()));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read the key of the authority", e);
    }
  }

  /** Creates a P-256 key. */
  public static KeyPair newKey() throws IOException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot create a key: " + e.getMessage(), e);
    }
  }

  /** Certifies a node for the given names and addresses. */
  public X509Certificate server(PublicKey owner, Collection<String> hosts, Instant now)
      throws IOException {
    GeneralName[] names = hosts.stream().map(Issuer::nameOf).toArray(GeneralName[]::new);
    X509v3CertificateBuilder builder =
        leaf(
                "CN=Sluice node",
                owner,
                Instant.EPOCH,
                now.plus(SERVER_VALIDITY),
                KeyPurposeId.id_kp_serverAuth)
            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    return sign(builder, owner, key, certificate.getPublicKey());
  }

  /** Returns the names and addresses for which a server's certificate is valid. */
  public static List<String> hostsOf(X509Certificate server) throws IOException {
    try {
      return Stream.ofNullable(server.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(
              name ->
                  name.get(0).equals(GeneralName.dNSName)
                      || name.get(0).equals(GeneralName.iPAddress))
          .map(name -> name.get(1).toString())
          .toList();
    } catch (CertificateParsingException e) {
      throw new IOException("cannot read the hosts of a certificate: " + e.getMessage(), e);
    }
  }

  private static GeneralName nameOf(String host) {
    byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
    return address == null
        ? new GeneralName(GeneralName.dNSName, host)
        : new GeneralName(GeneralName.iPAddress, new DEROctetString(address));
  }

  /** Certifies a box. No client accepts this certificate from a server. */
  public X509Certificate box(PublicKey owner, String name, Instant now) throws IOException {
    return sign(
        leaf(
            BoxName.subject(name),
            owner,
            Instant.EPOCH,
            now.plus(BOX_VALIDITY),
            KeyPurposeId.id_kp_clientAuth),
        owner,
        key,
        certificate.getPublicKey());
  }

  private X509v3CertificateBuilder leaf(
      String subject, PublicKey owner, Instant from, Instant to, KeyPurposeId purpose)
      throws IOException {
    return builder(
            certificate.getSubjectX500Principal(), new X500Principal(subject), owner, from, to)
        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
        .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose));
  }

  private static X509v3CertificateBuilder builder(
      X500Principal issuer, X500Principal subject, PublicKey owner, Instant from, Instant to) {
    return new JcaX509v3CertificateBuilder(
        issuer,
        new BigInteger(127, RANDOM).setBit(126),
        Date.from(from),
        Date.from(to),
        subject,
        owner);
  }

  private static X509Certificate sign(
      X509v3CertificateBuilder builder, PublicKey owner, PrivateKey signer, PublicKey authority)
      throws IOException {
    try {
      var identifiers = new JcaX509ExtensionUtils();
      builder
          .addExtension(
              Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(owner))
          .addExtension(
              Extension.authorityKeyIdentifier,
              false,
              identifiers.createAuthorityKeyIdentifier(authority));
      return new JcaX509CertificateConverter()
          .getCertificate(
              builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new IOException("cannot sign a certificate: " + e.getMessage(), e);
    }
  }

  @Override
  public String toString() {
    return certificate.getSubjectX500Principal().getName();
  }
}
