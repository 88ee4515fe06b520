package io.sluice.datanode.replication;

import io.sluice.common.net.NodeTls;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * What TLS between three replicas costs: tablets of 10,000 points through plain Raft logs and
 * protected ones in turn, in one process. Run its main with a folder on the disk to measure.
 */
public final class TlsThroughput {
  private static final int ROUNDS = 12;
  private static final int TABLETS = 400;
  private static final int IN_FLIGHT = 8;

  private TlsThroughput() {}

  public static void main(String[] args) throws Exception {
    Path folder = Files.createTempDirectory(Path.of(args[0]), "tls-throughput");
    TestAuthority authority = TestAuthority.create(folder, "cluster");
    TlsIdentity identity =
        TlsIdentity.load(
            StoreFile.of("keys", authority.issue("node"), TestAuthority.PASSWORD),
            StoreFile.of("trust", authority.pem(), ""));
    try (var plainCluster = start(folder.resolve("plain"), NodeTls.OFF);
        var securedCluster =
            start(folder.resolve("tls"), NodeTls.of(NodeTls.Use.REQUIRED, identity))) {
      RegionGroups plain = new RegionGroups(plainCluster);
      RegionGroups secured = new RegionGroups(securedCluster);
      UUID id = UUID.randomUUID();
      plain.create(id, 1, 2, 3);
      secured.create(id, 1, 2, 3);
      for (int round = 0; round < ROUNDS; round++) {
        measure("plain", plain, id, round);
        measure("TLS", secured, id, round);
      }
    }
  }

  private static HostCluster start(Path folder, NodeTls tls) throws Exception {
    FileTools files = FileTools.writing(new TsFileSealer(SealOptions.DEFAULT));
    return HostCluster.start(
        folder, 3, new HostNode.Setup(RegionOptions.DEFAULT, new DirectPeers(), files, tls));
  }

  private static void measure(String name, RegionGroups groups, UUID id, int round)
      throws Exception {
    LocalRegion leader = groups.leading(id);
    var process =
        (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long startMs = MonotonicClock.SYSTEM.nowMs();
    long cpuNs = process.getProcessCpuTime();
    List<CompletableFuture<?>> open = new ArrayList<>();
    for (int i = 0; i < TABLETS; i++) {
      long firstTime = ((long) round * TABLETS + i) * 1_000;
      open.add(leader.propose(Writes.tablet("root.x.d" + i % 50, firstTime, 1_000, 10)));
      if (open.size() >= IN_FLIGHT) {
        open.remove(0).join();
      }
    }
    open.forEach(CompletableFuture::join);
    long ms = MonotonicClock.SYSTEM.nowMs() - startMs;
    double cpuSeconds = (process.getProcessCpuTime() - cpuNs) / 1e9;
    System.out.printf(
        "%s: %.2f million points/s, %.2f CPU s%n", name, TABLETS * 10.0 / ms, cpuSeconds);
  }
}
