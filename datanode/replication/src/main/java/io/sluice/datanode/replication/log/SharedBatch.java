package io.sluice.datanode.replication.log;

import io.sluice.datanode.replication.raft.EncodedEntry;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.EntryBatch;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/** One entry of a shared log on its way through this process's Raft server. */
public final class SharedBatch implements Message {
  private final List<Entry> entries;
  private final ByteString bytes;

  /**
   * @param proposed what this process made the item of; null for another's, and after a restart
   */
  public record Entry(EntryBatch.Item item, EncodedEntry proposed) {}

  /** What became of each, handed to the proposer in this process; it never travels as bytes. */
  public record Results(List<ApplyResult> all) implements Message {
    @Override
    public ByteString getContent() {
      return ByteString.EMPTY;
    }
  }

  SharedBatch(List<Entry> entries, boolean compressed) {
    this.entries = entries;
    byte[] plain = EntryBatch.encode(entries.stream().map(Entry::item).toList());
    this.bytes = UnsafeByteOperations.unsafeWrap(compressed ? EntryBatch.compress(plain) : plain);
  }

  public List<Entry> entries() {
    return entries;
  }

  @Override
  public ByteString getContent() {
    return bytes;
  }

  @Override
  public String toString() {
    return entries.size() + " entries of " + bytes.size() + " bytes";
  }
}
