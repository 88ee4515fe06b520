package io.sluice.datanode.rpc.call;

import io.sluice.common.memory.HeapBudget;
import io.sluice.common.status.StatusException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TList;
import org.apache.thrift.protocol.TMap;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.protocol.TProtocolDecorator;
import org.apache.thrift.protocol.TProtocolUtil;
import org.apache.thrift.protocol.TSet;

/**
 * Reserves memory for the strings and lists of a call before Thrift creates them.
 *
 * <p>After a refusal, it skips all further strings and lists and presents them as empty. The call
 * thus reaches its handler, which answers with the refusal. An exception from here would look like
 * a broken connection to the client, which would then repeat the call.
 */
final class MeteredProtocol extends TProtocolDecorator {
  /** A slot, and a boxed number, a buffer or an empty list. */
  private static final int ELEMENT_BYTES = 32;

  private static final int OBJECT_BYTES = 32;

  private final TProtocol in;
  private final HeapBudget.Lease lease;
  private StatusException refusal;

  MeteredProtocol(TProtocol in, HeapBudget.Lease lease) {
    super(in);
    this.in = in;
    this.lease = lease;
  }

  /** Throws if a part of the call was skipped. */
  void requireComplete() throws StatusException {
    if (refusal != null) {
      throw refusal;
    }
  }

  private boolean reserve(long bytes) {
    if (refusal == null) {
      try {
        lease.add(bytes);
      } catch (StatusException e) {
        refusal = e;
      }
    }
    return refusal == null;
  }

  @Override
  public String readString() throws TException {
    ByteBuffer view = in.readBinary();
    return reserve((long) OBJECT_BYTES + view.remaining())
        ? new String(
            view.array(),
            view.arrayOffset() + view.position(),
            view.remaining(),
            StandardCharsets.UTF_8)
        : "";
  }

  @Override
  public TList readListBegin() throws TException {
    TList list = in.readListBegin();
    return new TList(list.elemType, admit(list.size, list.elemType));
  }

  @Override
  public TSet readSetBegin() throws TException {
    TSet set = in.readSetBegin();
    return new TSet(set.elemType, admit(set.size, set.elemType));
  }

  @Override
  public TMap readMapBegin() throws TException {
    TMap map = in.readMapBegin();
    return new TMap(map.keyType, map.valueType, admit(map.size, map.keyType, map.valueType));
  }

  /** Returns the number of elements that are left to read: all or none. */
  private int admit(int size, byte... types) throws TException {
    if (reserve((long) size * types.length * ELEMENT_BYTES)) {
      return size;
    }
    for (int i = 0; i < size; i++) {
      for (byte type : types) {
        TProtocolUtil.skip(in, type);
      }
    }
    return 0;
  }
}
