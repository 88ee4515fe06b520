package io.sluice.common.config;

import java.util.Optional;

/** The reasons for which a receiver refuses senders that name no user (ADR 122). */
public enum UserRequirement {
  CONFIGURED("The receiver has sync_require_credentials=true."),
  UNLISTED_ADDRESS(
      "A cloud with an authority trusts no address by default. Alternatively, run ./sluice join at"
          + " the sender, or run SET CONFIGURATION 'ip_white_list'='127.0.0.1' at the cloud.");

  private final String explanation;

  UserRequirement(String explanation) {
    this.explanation = explanation;
  }

  /** Returns why senders need a user, or empty if they do not. */
  public static Optional<UserRequirement> of(Settings settings, boolean hasAuthorityForEdges) {
    if (settings.get(Parameters.SYNC_REQUIRE_CREDENTIALS)) {
      return Optional.of(CONFIGURED);
    }
    // With a list of certificates, an address alone admits nobody.
    boolean listed =
        settings.isChosen(Parameters.IP_WHITE_LIST)
            || !settings.get(ClientTlsParameters.SYNC_SUBJECTS).replace(',', ' ').isBlank();
    return hasAuthorityForEdges && !listed ? Optional.of(UNLISTED_ADDRESS) : Optional.empty();
  }

  /** Returns the sentences that end the refusal of a sender. */
  public String explanation() {
    return explanation;
  }
}
