package io.sluice.cli.load.layout;

import io.sluice.cli.value.TimeUnit;

/**
 * What the user says about the times of a file. The file decides whatever is null.
 *
 * @param zoneGiven whether the user chose a zone, which overrides one that the file names
 * @param column the column with the times, by title or number
 * @param format a valid pattern for {@link io.sluice.cli.value.DateForm#ofPattern}
 * @param unit the unit of times that are numbers
 * @param start the date and time from which the times of the file are counted
 */
public record TimeOptions(
    boolean zoneGiven, String column, String format, TimeUnit unit, String start) {}
