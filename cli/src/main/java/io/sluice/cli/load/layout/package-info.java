/**
 * What a CSV file holds, found by looking at it before anything is sent: where its table begins,
 * what its columns mean, and how times, numbers and texts are written.
 *
 * <p>Nouns: {@link io.sluice.cli.load.layout.TableStart} (where the table begins and what separates
 * its fields), {@link io.sluice.cli.load.layout.CsvLayout} (what the fields mean), {@link
 * io.sluice.cli.load.layout.FileSample} (how times and numbers are written, over the whole file),
 * {@link io.sluice.cli.load.layout.ImportOptions} (what the caller says instead).
 *
 * <p>{@link io.sluice.cli.load.layout.DataShape} finds the lines that look like data, and {@link
 * io.sluice.cli.load.layout.HeaderSearch} works upwards from them. Whatever is skipped or assumed
 * becomes a remark in the report.
 *
 * <p>Where two readings fit, a {@link io.sluice.cli.load.layout.BadLayoutException} asks the caller
 * which.
 *
 * <p>Never imports the server.
 */
package io.sluice.cli.load.layout;
