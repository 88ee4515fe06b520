package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The authority, the join tokens and the enrolled boxes. Immutable.
 *
 * @param tokens by ID
 * @param enrolments by name
 */
public record JoinsImage(
    Optional<Authority> authority,
    PersistentMap<String, JoinToken> tokens,
    PersistentMap<String, Enrolment> enrolments) {
  static final JoinsImage EMPTY =
      new JoinsImage(Optional.empty(), PersistentMap.empty(), PersistentMap.empty());

  /** An authority without hosts only certifies the DataNodes for their clients. */
  public boolean hasAuthorityForEdges() {
    return authority.filter(own -> !own.hosts().isEmpty()).isPresent();
  }

  JoinsImage with(Authority changed) {
    return new JoinsImage(Optional.of(changed), tokens, enrolments);
  }

  JoinsImage with(JoinToken token) {
    return new JoinsImage(authority, tokens.with(token.id(), token), enrolments);
  }

  JoinsImage with(Enrolment box) {
    return new JoinsImage(authority, tokens, enrolments.with(box.name(), box));
  }

  JoinsImage withoutToken(String id) {
    return new JoinsImage(authority, tokens.without(id), enrolments);
  }

  JoinsImage withoutEnrolment(String name) {
    return new JoinsImage(authority, tokens, enrolments.without(name));
  }

  /**
   * Returns the records that make this image of an earlier one. An enrolment that has ended is not
   * among them, because it goes with its user.
   */
  public List<MetadataRecord> changesSince(JoinsImage earlier) {
    List<MetadataRecord> records = new ArrayList<>();
    authority
        .filter(own -> !authority.equals(earlier.authority))
        .ifPresent(own -> records.add(new MetadataRecord.AuthoritySet(own)));
    earlier.tokens.keySet().stream()
        .filter(id -> !tokens.containsKey(id))
        .forEach(id -> records.add(new MetadataRecord.JoinTokenGone(id)));
    tokens.values().stream()
        .filter(token -> !token.equals(earlier.tokens.get(token.id())))
        .forEach(token -> records.add(new MetadataRecord.JoinTokenSet(token)));
    enrolments.values().stream()
        .filter(box -> !box.equals(earlier.enrolments.get(box.name())))
        .forEach(box -> records.add(new MetadataRecord.EnrolmentSet(box)));
    return records;
  }
}
