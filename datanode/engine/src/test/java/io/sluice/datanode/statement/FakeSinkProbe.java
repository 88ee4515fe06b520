package io.sluice.datanode.statement;

import io.sluice.common.config.HostPort;
import io.sluice.datanode.pipe.SinkProbe;
import io.sluice.sync.sender.config.SinkTarget;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Receiving clusters by port. */
final class FakeSinkProbe implements SinkProbe {
  final Map<Integer, UUID> remembered = new HashMap<>();
  final Map<Integer, UUID> answering = new HashMap<>();
  final Set<Integer> iotdb = new HashSet<>();

  @Override
  public Optional<UUID> lastClusterAt(HostPort sink) {
    return Optional.ofNullable(remembered.get(sink.port()));
  }

  @Override
  public UUID clusterAt(SinkTarget target) throws IOException {
    return Optional.ofNullable(answering.get(target.address().port()))
        .orElseThrow(() -> new IOException("Connection refused"));
  }

  @Override
  public boolean isIotdb(SinkTarget target) {
    return iotdb.contains(target.address().port());
  }

  @Override
  public Optional<String> joinedTrustStore(String name) {
    return Optional.empty();
  }
}
