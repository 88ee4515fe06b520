package io.sluice.datanode.replication.raft;

import io.sluice.storage.region.ApplyResult;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** What became of an entry, handed to its proposer in this process; it never travels as bytes. */
public record ResultMessage(ApplyResult result) implements Message {
  @Override
  public ByteString getContent() {
    return ByteString.EMPTY;
  }
}
