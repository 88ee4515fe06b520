/**
 * An in-memory disk, as a JDK file system on which production code runs unchanged. In a crash, data
 * that was not synced may be lost, torn or zeroed, and names may be lost or reappear.
 */
package io.sluice.sim.disk;
