package io.sluice.datanode.session;

import java.util.List;

/**
 * One row whose values are texts. A value is converted to the type of its series; the type of a new
 * series is inferred. Names are as the client sent them; the session validates them.
 *
 * @param aligned whether a new device is created aligned
 * @param values one for each measurement; null for no point
 */
public record TextRow(
    String device, boolean aligned, long time, List<String> measurements, List<String> values) {}
