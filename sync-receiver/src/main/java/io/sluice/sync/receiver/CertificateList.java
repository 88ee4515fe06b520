package io.sluice.sync.receiver;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** A set of certificates, described by their common names. Immutable. */
public final class CertificateList {
  /** Asks for none. */
  public static final CertificateList NONE = parse("");

  private final List<Pattern> names;

  private CertificateList(List<Pattern> names) {
    this.names = List.copyOf(names);
  }

  /**
   * @param text names separated by commas; {@code *} stands for any characters
   */
  public static CertificateList parse(String text) {
    List<Pattern> names = new ArrayList<>();
    for (String entry : text.split(",")) {
      if (!entry.isBlank()) {
        String regex =
            List.of(entry.strip().split("\\*", -1)).stream()
                .map(Pattern::quote)
                .collect(Collectors.joining(".*"));
        names.add(Pattern.compile(regex));
      }
    }
    return new CertificateList(names);
  }

  /** Whether the list has no names. */
  public boolean isEmpty() {
    return names.isEmpty();
  }

  /**
   * Whether a name on the list matches this certificate.
   *
   * @param subject a distinguished name, such as {@code CN=edge-1,O=Plant}
   */
  public boolean matches(String subject) {
    return commonNames(subject).stream()
        .anyMatch(name -> names.stream().anyMatch(each -> each.matcher(name).matches()));
  }

  private static List<String> commonNames(String subject) {
    try {
      return new LdapName(subject)
          .getRdns().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .map(Rdn::getValue)
              .map(String::valueOf)
              .toList();
    } catch (InvalidNameException e) {
      return List.of();
    }
  }
}
