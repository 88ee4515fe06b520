package io.sluice.datanode.write.collision;

/** The permission to write admitted points. Close it when the write has succeeded or failed. */
public interface Permit extends AutoCloseable {
  @Override
  void close();
}
