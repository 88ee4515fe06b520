package io.sluice.confignode.core.settings;

import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderScope;
import java.util.Optional;
import java.util.stream.Stream;

/** One pipe of a sender with its latest status, if it has reported one. */
public record Edge(Sender.Profile profile, long firstContactMs, Optional<SenderStatus> status) {
  boolean isIn(SenderScope scope) {
    return firstContactMs <= scope.knownAtMs() && scope.includes(profile);
  }

  /** Returns the texts by which a scope can name it. */
  Stream<String> keys() {
    return Stream.of(profile.clusterName(), profile.clusterId().toString()).distinct();
  }

  Outcomes outcomes() {
    return status.map(SenderStatus::outcomes).orElse(Outcomes.NONE);
  }

  /** Returns the reported value of an attribute, if it is known. */
  public Optional<String> valueOf(String attribute) {
    return status.flatMap(reported -> reported.valueOf(attribute));
  }

  boolean isManaged() {
    return status.filter(SenderStatus::isManaged).isPresent();
  }

  boolean has(Directive.Setting setting) {
    return status.filter(reported -> reported.has(setting)).isPresent();
  }

  /** Returns the name for a message. */
  String name() {
    return profile.clusterName().isEmpty() ? profile.clusterId().toString() : profile.clusterName();
  }
}
