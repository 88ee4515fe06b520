/**
 * Copying a part of a TsFile ({@link io.sluice.storage.tsfile.cut.TsFileCutter}): some devices,
 * from some time on, without what is hidden. Whole chunks stay compressed; only one at an edge is
 * decoded and written anew.
 *
 * <p>{@link io.sluice.storage.tsfile.cut.ImportedFile} does the same for files that other programs
 * wrote, page by page.
 */
package io.sluice.storage.tsfile.cut;
