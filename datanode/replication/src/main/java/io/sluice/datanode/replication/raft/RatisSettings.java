package io.sluice.datanode.replication.raft;

import io.sluice.common.config.SmallBox;
import io.sluice.common.raft.log.LogRecovery;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Ratis's settings for data regions: every append fsynced, little memory, slow elections. */
final class RatisSettings {
  /** What Ratis puts around an entry of ours, generously. */
  private static final int ENTRY_WRAPPING_BYTES = 4 << 10;

  /** Largest encoded entry; writes are cut by rows to fit, what else is larger into parts. */
  static final int ENTRY_BYTES_MAX = LogBuffers.SMALL_ENTRY_BYTES_MAX - ENTRY_WRAPPING_BYTES;

  /** Ratis keeps the open segment and the cached ones in the heap. */
  private static final int SEGMENT_BYTES = SmallBox.ENABLED ? 1 << 20 : 8 << 20;

  private static final int PREALLOCATED_BYTES = 64 << 10;
  private static final int CACHED_SEGMENTS_MAX = SmallBox.ENABLED ? 1 : 2;
  private static final int CLIENT_THREADS_MAX = 4;
  private static final int OUTSTANDING_APPENDS_MAX = 8;

  /**
   * A member that is down is tried again so often, for as long as it takes: by default it is waited
   * for 5 s after half a minute, and after an hour it would be tried without a pause.
   */
  private static final String RETRIES_OF_A_LOST_MEMBER = "1ms,10, 500ms,1000000000";

  private RatisSettings() {}

  /**
   * @param logFolder where every group's log is, and {@code removed} beside it
   * @param port 0 for any free one
   */
  static LogBuffers of(Path logFolder, String host, int port) {
    LogBuffers properties = new LogBuffers();
    logsIn(properties, logFolder);
    File removed = logFolder.resolveSibling("raft-removed").toFile();
    RaftServerConfigKeys.setRemovedGroupsDir(properties, removed);
    GrpcConfigKeys.Server.setHost(properties, host);
    GrpcConfigKeys.Server.setPort(properties, port);
    log(properties);
    elections(properties);
    limits(properties);
    return properties;
  }

  static void logsIn(RaftProperties properties, Path logFolder) {
    RaftServerConfigKeys.setStorageDir(properties, List.of(logFolder.toFile()));
  }

  private static void log(RaftProperties properties) {
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(SEGMENT_BYTES));
    RaftServerConfigKeys.Log.setPreallocatedSize(
        properties, SizeInBytes.valueOf(PREALLOCATED_BYTES));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, CACHED_SEGMENTS_MAX);
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(
        properties, SizeInBytes.valueOf(CACHED_SEGMENTS_MAX * (long) SEGMENT_BYTES));
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setForceSyncNum(properties, LogRecovery.UNSYNCED_ENTRIES_MAX);
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    // Without it the commit index is not written after every answered write: one fsync less for
    // each; a restart learns it from the election.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    // What is purged and when is LogRetention's to say.
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, RETRIES_OF_A_LOST_MEMBER);
  }

  private static void elections(RaftProperties properties) {
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, ms(1_000));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, ms(RaftGroup.ELECTION_TIMEOUT_MS));
    // A deposed leader may be the only member that can be elected.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, ms(RaftGroup.ELECTION_TIMEOUT_MS));
    firstElections(properties, 50, 150);
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
    // A member that says nothing for this long is not taken in.
    RaftServerConfigKeys.setStagingTimeout(properties, ms(10_000));
    RaftServerConfigKeys.Read.setTimeout(properties, ms(10_000));
    // A machine that was suspended goes on afterwards.
    RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(3650, TimeUnit.DAYS));
  }

  /**
   * Who stands for election asks again after this time. Others that have yet to connect, on a busy
   * machine, answer later than a member without others needs to wait: asked again and again, they
   * elected nobody for half a minute. Ratis reads this anew each time.
   */
  static void electAmongOthers(RaftProperties properties) {
    firstElections(properties, 300, 1_000);
  }

  private static void firstElections(RaftProperties properties, int msMin, int msMax) {
    // In this order: somebody may read them between, and they only grow.
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, ms(msMax));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, ms(msMin));
  }

  private static void limits(RaftProperties properties) {
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, ms(5_000));
    // Per follower and region, of entries up to the largest each.
    GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, OUTSTANDING_APPENDS_MAX);
    // The budget of bytes in flight is ours; these only must not be lower.
    RaftServerConfigKeys.Write.setElementLimit(properties, 1 << 17);
    RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("1GB"));
    // Behind a disk that hangs, a full queue would block the log's lock and thus its supervisor.
    RaftServerConfigKeys.Log.setQueueElementLimit(properties, 1 << 18);
    RaftServerConfigKeys.Log.setQueueByteLimit(properties, SizeInBytes.valueOf("1536MB"));
    RaftServerConfigKeys.ThreadPool.setClientCached(properties, true);
    RaftServerConfigKeys.ThreadPool.setClientSize(properties, CLIENT_THREADS_MAX);
    RaftServerConfigKeys.ThreadPool.setServerCached(properties, true);
    RaftServerConfigKeys.ThreadPool.setServerSize(properties, CLIENT_THREADS_MAX);
  }

  private static TimeDuration ms(long milliseconds) {
    return TimeDuration.valueOf(milliseconds, TimeUnit.MILLISECONDS);
  }
}
