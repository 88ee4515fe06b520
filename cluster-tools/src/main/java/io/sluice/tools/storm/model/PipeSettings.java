package io.sluice.tools.storm.model;

import java.util.Optional;

/**
 * What a pipe sends, and where it is stored.
 *
 * @param syncDeletions the pipe's attribute SyncDelOp
 * @param syncProperties the pipe's attribute SyncProperties
 */
public record PipeSettings(
    Selection selection, Prefix prefix, boolean syncDeletions, boolean syncProperties) {
  PipeSettings with(Selection other) {
    return new PipeSettings(other, prefix, syncDeletions, syncProperties);
  }

  /** Returns the timestamps that the pipe sends of the series with this path at one side. */
  public Interval timesOf(Side side, String path) {
    Optional<String> edgePath = side == Side.EDGE ? Optional.of(path) : prefix.atEdge(path);
    return edgePath.map(selection::timesOf).orElse(Interval.NONE);
  }
}
