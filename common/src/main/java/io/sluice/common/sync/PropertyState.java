package io.sluice.common.sync;

/**
 * What a receiving region knows about the tags, attributes and aliases of a source.
 *
 * @param warning names a property that was received but cannot be shown; empty if there is none
 */
public record PropertyState(PropertyPosition position, String warning) {
  public static final PropertyState NONE = new PropertyState(PropertyPosition.NONE, "");
}
