package io.sluice.common.sync;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What a receiving database remembers of a source across pipes (ADR 56). It is stored beside the
 * {@link SourceCheckpoint}, but DROP PIPE does not remove it.
 *
 * @param user the user to whom the source is bound; empty for none
 * @param database the database as that user's sender has named it, with its prefix
 * @param formerSenders those that fed the source before its present sender, the earliest first
 * @param sentUpTo the index up to which earlier pipes have delivered the present sender's log
 * @param lostAfter the last index after which the sender has lost entries that it had delivered; 0
 *     for none
 * @param coverages those of the last checkpoint, while the source has none
 */
public record SourceHistory(
    String user,
    String database,
    List<Claimant> formerSenders,
    long sentUpTo,
    long lostAfter,
    Coverages coverages) {
  /** Set in the number of former senders if coverages follow. */
  private static final int COVERAGES = 0x80;

  /** The history of a source of which nothing is remembered. */
  public static final SourceHistory NONE =
      new SourceHistory("", "", List.of(), 0, 0, Coverages.NONE);

  public SourceHistory {
    formerSenders = List.copyOf(formerSenders);
  }

  /** Returns this history with another user. */
  public SourceHistory boundTo(String newUser, String newDatabase) {
    return new SourceHistory(newUser, newDatabase, formerSenders, sentUpTo, lostAfter, coverages);
  }

  /** Returns this history with other former senders. */
  public SourceHistory withFormerSenders(List<Claimant> senders) {
    return new SourceHistory(user, database, senders, sentUpTo, lostAfter, coverages);
  }

  /** Returns this history with other log indexes. */
  public SourceHistory withIndexes(long newSentUpTo, long newLostAfter) {
    return new SourceHistory(user, database, formerSenders, newSentUpTo, newLostAfter, coverages);
  }

  /** Returns this history with other coverages. */
  public SourceHistory withCoverages(Coverages known) {
    return new SourceHistory(user, database, formerSenders, sentUpTo, lostAfter, known);
  }

  /** Writes the bytes that {@code docs/formats/sync-state.md} describes. */
  public void write(DataOutput out) throws IOException {
    out.writeUTF(user);
    out.writeUTF(database);
    boolean covers = !coverages.equals(Coverages.NONE);
    out.writeByte(formerSenders.size() | (covers ? COVERAGES : 0));
    for (Claimant sender : formerSenders) {
      out.writeLong(sender.pipe().number());
      out.writeLong(sender.pipe().createdAtMs());
      SyncBytes.write(out, sender.epochs());
      out.writeLong(sender.reach());
      out.writeUTF(sender.address());
    }
    out.writeLong(sentUpTo);
    out.writeLong(lostAfter);
    if (covers) {
      coverages.write(out);
    }
  }

  /** Reverses {@link #write}. */
  public static SourceHistory read(DataInput in) throws IOException {
    String user = in.readUTF();
    String database = in.readUTF();
    List<Claimant> senders = new ArrayList<>();
    int count = in.readUnsignedByte();
    for (int left = count & ~COVERAGES; left > 0; left--) {
      PipeId pipe = new PipeId(in.readLong(), in.readLong());
      senders.add(new Claimant(pipe, SyncBytes.readEpochHistory(in), in.readLong(), in.readUTF()));
    }
    return new SourceHistory(
        user,
        database,
        senders,
        in.readLong(),
        in.readLong(),
        (count & COVERAGES) == 0 ? Coverages.NONE : Coverages.read(in));
  }
}
