/**
 * {@code ./sluice demo}: an edge and a cloud cluster as separate processes, the reference page's
 * usage example statement by statement, a CSV of real readings if one is given, and a comparison of
 * every row on both sides.
 *
 * <p>Nouns: {@link io.sluice.tools.demo.Demo} (the whole run), {@link
 * io.sluice.tools.demo.Walkthrough} (statements shown with their answers), {@link
 * io.sluice.tools.demo.AllRows} (everything one cluster holds, read through a published client),
 * {@link io.sluice.tools.demo.CsvOracle} (what the CSV says should be there, read apart from the
 * importer).
 *
 * <p>With {@code --live}, {@link io.sluice.tools.demo.LiveDemo} instead keeps a {@link
 * io.sluice.tools.demo.LiveFleet} running for the web console.
 */
package io.sluice.tools.demo;
