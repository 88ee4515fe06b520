/**
 * Decides whether the devices of an edge still deliver readings (ADR 109). No class here performs
 * I/O, and only {@link io.sluice.common.device.NodeReadings} is given clocks.
 *
 * <p>A <em>reading</em> is a stored value that has a new timestamp and no bad quality. A series is
 * <em>held</em> if its source sends only changes and says when it is connected. A held series has a
 * reading at every moment at which its source is connected and its quality is not bad.
 *
 * <p>{@link io.sluice.common.device.Cadence} learns the longest normal pause between readings, the
 * <em>limit</em>. A device or series that has a limit is <em>watched</em>, and is <em>quiet</em>
 * from the end of the limit until its next reading. The edge tells its receiver which ones are
 * watched and which are quiet. The receiver stores this list, applies the operator's working hours,
 * and returns the list to an edge that has restarted or has replaced another.
 *
 * <p>The invariant is that a watched device leaves the list only if the operator retires it or the
 * pipe no longer concerns it, and that only a reading ends its quiet state. It holds because the
 * edge reports only differences from the list that the receiver has returned, and because the
 * receiver returns its list again whenever the serial number of a report shows a gap.
 */
package io.sluice.common.device;
