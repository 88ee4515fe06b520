/** Decides what a pipe sends next of a region. Nothing here performs I/O or reads a clock. */
package io.sluice.datanode.pipe.plan;
