package io.sluice.datanode;

import io.sluice.common.config.ClientTlsParameters;
import io.sluice.common.config.HostPort;
import io.sluice.common.config.MqttParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.RestParameters;
import io.sluice.common.config.Settings;
import io.sluice.common.net.MalformedWhiteListException;
import io.sluice.common.net.NodeTls;
import io.sluice.common.net.PortCheck;
import io.sluice.common.net.WhiteList;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.membership.ClockWatch;
import io.sluice.datanode.membership.ClusterMembership;
import io.sluice.datanode.pipe.PipeBacklog;
import io.sluice.datanode.pipe.PipeServiceOptions;
import io.sluice.datanode.replication.RegionHostOptions;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.datanode.rpc.ClientServerOptions;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.region.compact.CompactionPlan;
import io.sluice.storage.region.scrub.ScrubOptions;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.sync.receiver.CertificateList;
import io.sluice.sync.receiver.SenderRules;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.sender.config.SyncSenderOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;

/** The settings of a DataNode as its components' options. Values only. */
record NodeOptions(Settings settings) {
  private static final long REGISTER_PAUSE_MS = 200;

  /** Entries in flight may take this fraction of the memory for writes. */
  private static final int IN_FLIGHT_PART = 4;

  private static final long WRITE_BYTES_MIN = 1 << 20;

  /** Logs can reach twice their limit, so by default they take at most 4% of the disk. */
  private static final int LOG_DISK_PART = 50;

  /** On a small disk, the regions of a log seal when it has grown by this fraction of the disk. */
  private static final int ONE_LOG_DISK_PART = 25;

  private static final int OPEN_FILES_MAX = 500;

  /**
   * @throws IOException naming the first port that is taken
   */
  void checkPorts(PortCheck.Rule rule) throws IOException {
    rule.require(settings, Parameters.DN_RPC_ADDRESS, Parameters.DN_RPC_PORT);
    if (settings.get(RestParameters.ENABLED)) {
      rule.require(settings, Parameters.DN_RPC_ADDRESS, RestParameters.PORT);
    }
    if (settings.get(MqttParameters.ENABLED)) {
      rule.require(settings, MqttParameters.HOST, MqttParameters.PORT);
    }
    for (Parameter<Integer> port :
        List.of(
            Parameters.DN_INTERNAL_PORT,
            Parameters.DN_CONSENSUS_PORT,
            Parameters.DN_METRICS_PORT)) {
      rule.require(settings, Parameters.DN_INTERNAL_ADDRESS, port);
    }
  }

  List<Endpoint> configNodes() {
    return settings.get(Parameters.DN_TARGETS).stream().map(NodeOptions::endpoint).toList();
  }

  private static Endpoint endpoint(HostPort address) {
    return new Endpoint(address.host(), address.port());
  }

  /**
   * @param processId drawn at the start of this process
   */
  ClusterMembership.Options membership(long processId) {
    String internal = settings.get(Parameters.DN_INTERNAL_ADDRESS);
    return new ClusterMembership.Options(
        settings.folder(Parameters.DN_SYSTEM_DIR),
        settings.get(Parameters.CLUSTER_NAME),
        settings.precision(),
        advertised(),
        new Endpoint(internal, settings.get(Parameters.DN_INTERNAL_PORT)),
        new Endpoint(internal, settings.get(Parameters.DN_CONSENSUS_PORT)),
        processId,
        REGISTER_PAUSE_MS);
  }

  private Endpoint advertised() {
    String host = settings.get(Parameters.DN_ADVERTISED_RPC_ADDRESS);
    int port = settings.get(Parameters.DN_ADVERTISED_RPC_PORT);
    return new Endpoint(
        host.isEmpty() ? settings.get(Parameters.DN_RPC_ADDRESS) : host,
        port == 0 ? settings.get(Parameters.DN_RPC_PORT) : port);
  }

  RegionHostOptions regions(ClusterMembership.Joined joined, NodeTls tls) {
    return new RegionHostOptions(
        joined.clusterId(),
        joined.nodeId(),
        settings.folders(Parameters.DN_DATA_DIR),
        settings.folder(Parameters.DN_SYSTEM_DIR).resolve("incarnations"),
        settings.get(Parameters.DN_INTERNAL_ADDRESS),
        settings.get(Parameters.DN_CONSENSUS_PORT),
        region(Runtime.getRuntime().maxMemory(), diskBytes()),
        tls);
  }

  RegionOptions region(long heapBytes, long diskBytes) {
    RegionOptions usual = RegionOptions.DEFAULT;
    long configured = settings.get(Parameters.DN_WRITE_BYTES_MAX);
    long writeBytesMax =
        configured == 0
            ? heapBytes / 2
            : Math.min(Math.max(WRITE_BYTES_MIN, configured), heapBytes / 2);
    long logBytesMax = settings.get(Parameters.DN_UNSEALED_LOG_BYTES_MAX);
    return new RegionOptions(
        Math.min(sealBytes(heapBytes), Math.max(1 << 20, diskBytes / CompactionPlan.DISK_PART)),
        settings.get(Parameters.MEMTABLE_AGE_MS),
        settings.get(Parameters.PIPE_SEAL_DELAY_MS),
        writeBytesMax,
        writeBytesMax / IN_FLIGHT_PART,
        usual.writeWaitMs(),
        Math.min(usual.retiredLogBytes(), diskBytes / ONE_LOG_DISK_PART),
        usual.keptLogBytesMax(),
        logBytesMax == 0 ? Math.min(writeBytesMax, diskBytes / LOG_DISK_PART) : logBytesMax);
  }

  /** Returns the size of the smallest data disk that works. */
  private long diskBytes() {
    return settings.folders(Parameters.DN_DATA_DIR).stream()
        .mapToLong(NodeOptions::diskBytes)
        .filter(bytes -> bytes > 0)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private static long diskBytes(Path directory) {
    return Files.exists(directory)
        ? directory.toFile().getTotalSpace()
        : diskBytes(directory.getParent());
  }

  static ScrubOptions scrub(Settings settings) {
    return new ScrubOptions(
        settings.get(Parameters.DN_SCRUB_INTERVAL_MS),
        settings.get(Parameters.DN_SCRUB_BYTES_PER_SECOND));
  }

  static PipeBacklog.Limit backlog(Settings settings) {
    return new PipeBacklog.Limit(
        settings.get(Parameters.DN_SYNC_BACKLOG_BYTES_MAX),
        settings.get(Parameters.DN_SYNC_BACKLOG_POLICY).equals(Parameters.DROP_OLDEST));
  }

  ClockWatch clockWatch(MonotonicClock clock, long aheadMs) throws IOException {
    return ClockWatch.open(
        settings.folder(Parameters.DN_SYSTEM_DIR),
        WallClock.SYSTEM,
        clock,
        settings.get(Parameters.DN_CLOCK_STEADY_MS),
        aheadMs);
  }

  /** The node as a whole is read-only once the disk with the most room is nearly full. */
  DiskSpace diskSpace(MonotonicClock clock) {
    List<File> disks = settings.folders(Parameters.DN_DATA_DIR).stream().map(Path::toFile).toList();
    ToLongFunction<File> keptBytes =
        disk -> (long) (disk.getTotalSpace() * settings.get(Parameters.DISK_FREE_MIN));
    long bytesMin = disks.stream().mapToLong(keptBytes).max().orElseThrow();
    if (disks.size() == 1) {
      return new DiskSpace(settings.folders(Parameters.DN_DATA_DIR).get(0), bytesMin, clock);
    }
    return new DiskSpace(
        () ->
            bytesMin
                + disks.stream()
                    .mapToLong(disk -> disk.getUsableSpace() - keptBytes.applyAsLong(disk))
                    .max()
                    .orElseThrow(),
        bytesMin,
        clock);
  }

  ReadCacheOptions caches() {
    ReadCacheOptions usual = ReadCacheOptions.DEFAULT;
    long heapBytes = Runtime.getRuntime().maxMemory();
    return new ReadCacheOptions(
        Math.max(usual.indexBytesMax(), heapBytes / 32),
        Math.max(usual.layoutBytesMax(), heapBytes / 64),
        settings.get(Parameters.DN_CHUNK_CACHE_BYTES),
        OPEN_FILES_MAX,
        usual.verify());
  }

  QueryMemory.Options queries() {
    QueryMemory.Options usual = QueryMemory.Options.ofHeap();
    long bytesMax = settings.get(Parameters.DN_QUERY_BYTES_MAX);
    return bytesMax == 0
        ? usual
        : new QueryMemory.Options(bytesMax, usual.waitMsMax(), usual.waitingMax());
  }

  ConnectionLimits connections() {
    return ConnectionLimits.of(
        settings.get(Parameters.DN_CLIENTS_MAX),
        settings.get(Parameters.DN_SENDERS_MAX),
        ConnectionLimits.openFilesMax());
  }

  ClientServerOptions clients() {
    ClientServerOptions usual =
        ClientServerOptions.defaults(
            settings.get(Parameters.DN_RPC_ADDRESS), settings.get(Parameters.DN_RPC_PORT));
    int frameBytesMax = settings.get(Parameters.DN_FRAME_BYTES_MAX);
    return new ClientServerOptions(
        usual.host(),
        usual.port(),
        connections().clients(),
        connections().senders(),
        usual.workers(),
        Math.min(usual.loginFrameBytesMax(), frameBytesMax),
        frameBytesMax,
        Math.max(usual.inFlightBytesMax(), frameBytesMax),
        usual.loginWaitMs(),
        usual.frameStallMs(),
        usual.queryIdleMs(),
        usual.sessionIdleMs());
  }

  /**
   * @throws IOException as {@link #senderRules}
   */
  PipeServiceOptions pipes(ClusterMembership.Joined joined, NodeCertificates certificates)
      throws IOException {
    return new PipeServiceOptions(
        joined.clusterId(),
        joined.nodeId(),
        settings.folder(Parameters.DN_SYNC_DIR),
        sender(),
        receiver(),
        senderRules(settings, certificates.identity()),
        certificates,
        settings.get(Parameters.PIPE_STREAMING),
        settings.isRehearsal());
  }

  /**
   * The rules for senders of other clusters.
   *
   * @throws IOException naming the invalid entry of the white list, or settings that contradict
   *     each other
   */
  static SenderRules senderRules(Settings settings, TlsIdentity identity) throws IOException {
    boolean tls = settings.get(ClientTlsParameters.CLIENT_TLS);
    CertificateList certificates =
        CertificateList.parse(settings.get(ClientTlsParameters.SYNC_SUBJECTS));
    if (!tls && !certificates.isEmpty()) {
      throw new IOException("sync_certificate_white_list needs enable_thrift_ssl=true");
    }
    if (!certificates.isEmpty() && settings.get(ClientTlsParameters.TRUST_STORE_PATH).isEmpty()) {
      // Otherwise any public authority could issue a certificate with a name on the list.
      throw new IOException("sync_certificate_white_list needs trust_store_path");
    }
    CertificateList denied =
        CertificateList.parse(settings.get(ClientTlsParameters.SYNC_DENIED_SUBJECTS));
    if (!tls && !denied.isEmpty()) {
      throw new IOException("sync_certificate_deny_list needs enable_thrift_ssl=true");
    }
    try {
      return new SenderRules(
          WhiteList.parse(settings.get(Parameters.IP_WHITE_LIST)),
          !tls || settings.get(ClientTlsParameters.PLAIN_SENDERS),
          certificates,
          denied,
          identity,
          settings.get(Parameters.SYNC_CLOSED));
    } catch (MalformedWhiteListException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private SyncSenderOptions sender() {
    return SyncSenderOptions.DEFAULT.withRetriesMax(settings.get(Parameters.SYNC_RETRIES_MAX));
  }

  private SyncReceiverOptions receiver() {
    SyncReceiverOptions usual = SyncReceiverOptions.DEFAULT;
    return new SyncReceiverOptions(
        connections().senders(),
        settings.get(Parameters.DN_STAGING_BYTES_MAX),
        usual.workers(),
        usual.silenceMsMax(),
        usual.checkpointDelayMsMax(),
        usual.loadMsMax());
  }

  /**
   * A flush and each query copy a series of a memtable whole, for which a small heap needs room.
   */
  private long sealBytes(long heapBytes) {
    long configured = settings.get(Parameters.MEMTABLE_BYTES);
    return heapBytes < 384L << 20 ? Math.min(configured, heapBytes / 16) : configured;
  }
}
