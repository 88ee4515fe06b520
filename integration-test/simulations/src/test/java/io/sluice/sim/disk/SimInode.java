package io.sluice.sim.disk;

/** A file or a directory, independent of its names. */
abstract class SimInode {
  int links;

  abstract long size();
}
