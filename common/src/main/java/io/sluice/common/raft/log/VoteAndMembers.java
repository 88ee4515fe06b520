package io.sluice.common.raft.log;

import io.sluice.common.file.DurableFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import java.util.concurrent.atomic.LongAccumulator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects the files in which Ratis keeps a member's vote and its group's members. If a write of
 * one fails, Ratis still renames the empty file into place. Each therefore has a copy, from which
 * it is restored before the log is opened.
 */
public final class VoteAndMembers {
  private static final Logger LOG = LoggerFactory.getLogger(VoteAndMembers.class);
  private static final String VOTE = "raft-meta";
  private static final String MEMBERS = "raft-meta.conf";

  private final Path groupFolder;

  public VoteAndMembers(Path groupFolder) {
    this.groupFolder = groupFolder;
  }

  private Path file(String name) {
    return Segment.folder(groupFolder).resolve(name);
  }

  private Path copy(String name) {
    return file(name + ".copy");
  }

  /** Copies the vote that Ratis has stored. It may leave the node when this returns. */
  public void keepVote() throws IOException {
    byte[] vote = Files.readAllBytes(file(VOTE));
    if (vote.length == 0) {
      throw new IOException(file(VOTE) + " could not be written");
    }
    store(copy(VOTE), vote);
  }

  /** Stores a change of members. Its entry may be purged from the log when this returns. */
  public void keepMembers(long term, long index, RaftConfigurationProto members)
      throws IOException {
    byte[] entry =
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(index)
            .setConfigurationEntry(members)
            .build()
            .toByteArray();
    // Ratis only logs a failure to write its own file.
    store(file(MEMBERS), entry);
    store(copy(MEMBERS), entry);
  }

  private static void store(Path file, byte[] content) throws IOException {
    if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) {
      DurableFiles.syncFolder(file.getParent());
    } else {
      DurableFiles.replace(file, content);
    }
  }

  /**
   * Restores each file that is empty. No server may have the group open.
   *
   * @param durableTerm the term of the last entry whose effect is durable without the log
   */
  public void restore(long durableTerm) throws IOException {
    if (isEmpty(file(VOTE))) {
      restoreVote(durableTerm);
    }
    if (isEmpty(file(MEMBERS))) {
      if (Files.exists(copy(MEMBERS))) {
        replaceEmpty(MEMBERS, Files.readAllBytes(copy(MEMBERS)));
      }
    } else if (Files.exists(file(MEMBERS)) && !Files.exists(copy(MEMBERS))) {
      DurableFiles.replace(copy(MEMBERS), Files.readAllBytes(file(MEMBERS)));
    }
  }

  private static boolean isEmpty(Path file) throws IOException {
    return Files.exists(file) && Files.size(file) == 0;
  }

  /** The member returns to the last term in which it has voted or accepted an entry. */
  private void restoreVote(long durableTerm) throws IOException {
    LongAccumulator lastTerm = new LongAccumulator(Math::max, Math.max(0, durableTerm));
    LogEntries.forEach(groupFolder, (term, index, proto) -> lastTerm.accumulate(term));
    byte[] vote = Files.exists(copy(VOTE)) ? Files.readAllBytes(copy(VOTE)) : new byte[0];
    Properties voted = new Properties();
    voted.load(new ByteArrayInputStream(vote));
    if (Long.parseLong(voted.getProperty("term", "-1")) < lastTerm.get()) {
      vote = ("term=" + lastTerm.get() + "\nvotedFor=\n").getBytes(StandardCharsets.UTF_8);
    }
    replaceEmpty(VOTE, vote);
  }

  private void replaceEmpty(String name, byte[] content) throws IOException {
    DurableFiles.replace(file(name), content);
    LOG.warn("{} was empty after a failed write, and has been restored", file(name));
  }
}
