package io.sluice.datanode.replication;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.sluice.datanode.replication.raft.LogBuffers;
import java.lang.management.ManagementFactory;

/**
 * How many region replicas a process has memory for. Each keeps the buffer of its log in direct
 * memory, and threads, metrics and Raft's books in the heap.
 *
 * @param directBytes most direct memory of the process
 * @param heapBytes its largest heap
 */
record ReplicaRoom(long directBytes, long heapBytes) {
  /** Heap that a replica takes without any rows, and as much again for rows and files. */
  static final long HEAP_BYTES = 1 << 20;

  static ReplicaRoom ofThisProcess() {
    long heapBytes = Runtime.getRuntime().maxMemory();
    var machine = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long directBytes =
        machine == null ? 0 : Long.parseLong(machine.getVMOption("MaxDirectMemorySize").getValue());
    // Without a limit of its own it is as large as the heap.
    return new ReplicaRoom(directBytes == 0 ? heapBytes : directBytes, heapBytes);
  }

  /**
   * A quarter of the direct memory is for reading and copying files.
   *
   * @param largeBuffers logs whose buffer is a large one
   */
  int replicasMax(int largeBuffers) {
    long moreBytes = (long) largeBuffers * (LogBuffers.LARGE_BYTES - LogBuffers.SMALL_BYTES);
    long byDirect = (directBytes - directBytes / 4 - moreBytes) / LogBuffers.SMALL_BYTES;
    return (int) Math.max(0, Math.min(byDirect, heapBytes / HEAP_BYTES));
  }
}
