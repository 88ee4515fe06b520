/** Runs the decisions about placement on a model of nodes and disks that fail. */
package io.sluice.sim.placement;
