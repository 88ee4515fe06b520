package io.sluice.common.sync;

/**
 * What a pipe sends, and where the receiver stores it.
 *
 * @param syncProperties whether tags, attributes and aliases are sent
 */
public record PipeScope(PipeSelection selection, PathPrefix prefix, boolean syncProperties) {
  /** Returns the scope that versions 0.1.0 and 0.2.0 support: all series from a start time. */
  public static PipeScope from(long startTimeMs) {
    return new PipeScope(PipeSelection.from(startTimeMs), PathPrefix.NONE, false);
  }

  /** Returns the first timestamp that is sent. */
  public long startTimeMs() {
    return selection.times().first();
  }

  /** Returns whether the start time describes this scope completely. */
  public boolean isStartTimeOnly() {
    return equals(from(startTimeMs()));
  }

  /** Returns this scope with another selection. */
  public PipeScope with(PipeSelection newSelection) {
    return new PipeScope(newSelection, prefix, syncProperties);
  }
}
