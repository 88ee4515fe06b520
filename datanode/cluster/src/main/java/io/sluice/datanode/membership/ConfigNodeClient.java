package io.sluice.datanode.membership;

import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.status.StatusException;
import org.apache.thrift.TException;

/** Calls the leading ConfigNode. Thread-safe. */
public interface ConfigNodeClient extends AutoCloseable {
  /**
   * Runs {@code call} against the leader, following redirections and trying other ConfigNodes for a
   * bounded time.
   *
   * @throws StatusException code 305 with a text when no ConfigNode answers in time
   */
  <T> T call(Call<T> call) throws StatusException;

  /**
   * Like {@link #call}, for a call that only reads: it may be repeated, and has a shorter time-out,
   * since a query waits for it.
   */
  default <T> T read(Call<T> call) throws StatusException {
    return call(call);
  }

  /**
   * Like {@link #read}, for a caller that can continue without an answer. It tries the next
   * ConfigNode sooner, and fails at once if every ConfigNode refuses the connection.
   */
  default <T> T probe(Call<T> call) throws StatusException {
    return read(call);
  }

  /**
   * One remote call. The caller checks the status of the answer, except NOT_LEADER, after which the
   * leader is called.
   */
  @FunctionalInterface
  interface Call<T> {
    T run(ConfigNodeService.Iface configNode) throws TException;
  }

  @Override
  void close();
}
