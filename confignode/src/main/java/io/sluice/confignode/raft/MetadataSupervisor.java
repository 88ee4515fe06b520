package io.sluice.confignode.raft;

import io.sluice.common.file.DiskReserve;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.raft.core.LogSupervisor;
import io.sluice.common.raft.core.RaftStatus;
import java.io.IOException;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the decisions of {@link LogSupervisor} for the metadata log. A ConfigNode hands over if
 * its log is stalled, or if the others cannot connect to it. Not thread-safe.
 */
public final class MetadataSupervisor {
  public static final long OBSERVE_EVERY_MS = 250;

  private static final Logger LOG = LoggerFactory.getLogger(MetadataSupervisor.class);

  private final Log log;
  private final DiskReserve reserve;
  private final LogSupervisor core;
  private String lastFailure;

  /** This node's member of the metadata group. */
  public interface Log {
    RaftStatus status();

    /** Closes the member, if it is not closed yet. */
    void stop() throws IOException;

    /** Starts a stopped member from what is on disk, as at the start of the process. */
    void reopen() throws IOException;

    Set<Integer> followers() throws IOException;

    void transferLeadership(int node) throws IOException;
  }

  /** See {@link LogSupervisor#LogSupervisor} for the timeout. */
  public MetadataSupervisor(Log log, DiskReserve reserve, long electionTimeoutMs) {
    this.log = log;
    this.reserve = reserve;
    this.core = new LogSupervisor(electionTimeoutMs);
    reserve.adjust();
  }

  /** Checks the log and blocks while it acts. Never throws. */
  public void observe(boolean cutOff, long nowMs) {
    try {
      reserve.adjust();
      switch (core.observe(log.status(), cutOff, nowMs)) {
        case REOPEN -> reopen();
        case HAND_OVER ->
            handOver(
                cutOff
                    ? "the others cannot connect to this ConfigNode"
                    : "the log of this ConfigNode is stalled");
        case NONE -> {}
      }
    } catch (IOException | RuntimeException | Error e) {
      String failure = FileTrouble.textOf(e);
      if (!failure.equals(lastFailure)) {
        LOG.error(
            "The metadata log is out of service: {}. This ConfigNode keeps trying.", failure, e);
      }
      lastFailure = failure;
    } finally {
      core.done();
    }
  }

  private void reopen() throws IOException {
    log.stop();
    reserve.probe();
    log.reopen();
    lastFailure = null;
  }

  private void handOver(String why) throws IOException {
    for (int node : log.followers()) {
      try {
        log.transferLeadership(node);
        LOG.warn("ConfigNode {} leads now, because {}", node, why);
        return;
      } catch (IOException e) {
        LOG.debug("ConfigNode {} did not take over", node, e);
      }
    }
  }
}
