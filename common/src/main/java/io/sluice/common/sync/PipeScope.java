package io.sluice.common.sync;

import java.util.ArrayList;
import java.util.List;

/**
 * What a pipe sends, and where the receiver stores it.
 *
 * @param syncProperties whether tags, attributes and aliases are sent
 * @param formerSelections the selections that ALTER PIPE has replaced, oldest first
 */
public record PipeScope(
    PipeSelection selection,
    PathPrefix prefix,
    boolean syncProperties,
    List<PipeSelection> formerSelections) {
  public PipeScope {
    formerSelections = List.copyOf(formerSelections);
  }

  /** Creates the scope of a new pipe. */
  public PipeScope(PipeSelection selection, PathPrefix prefix, boolean syncProperties) {
    this(selection, prefix, syncProperties, List.of());
  }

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

  /** Returns how often the selection has been changed. */
  public int revision() {
    return formerSelections.size();
  }

  /** Returns the selection of this revision or an earlier one. */
  public PipeSelection selectionOf(int revision) {
    return revision == revision() ? selection : formerSelections.get(revision);
  }

  /** Returns whether any revision adds the series that record gaps. */
  public boolean addsGaps() {
    return selection.addsGaps() || formerSelections.stream().anyMatch(PipeSelection::addsGaps);
  }

  /** Returns the next revision of this scope. */
  public PipeScope alteredTo(PipeSelection newSelection) {
    List<PipeSelection> former = new ArrayList<>(formerSelections);
    former.add(selection);
    return new PipeScope(newSelection, prefix, syncProperties, former);
  }

  /** Returns this scope with another selection. */
  public PipeScope with(PipeSelection newSelection) {
    return new PipeScope(newSelection, prefix, syncProperties);
  }
}
