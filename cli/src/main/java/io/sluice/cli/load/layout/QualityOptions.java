package io.sluice.cli.load.layout;

import java.util.List;

/**
 * What the user says about the qualities of a file.
 *
 * @param columns each is a column of qualities, or {@code QUALITIES=VALUES} with two columns
 * @param good the number or word that means good, or null
 */
public record QualityOptions(List<String> columns, String good) {
  /** Leaves everything to the file. */
  public static final QualityOptions NONE = new QualityOptions(List.of(), null);
}
