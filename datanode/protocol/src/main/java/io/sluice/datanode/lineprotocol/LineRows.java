package io.sluice.datanode.lineprotocol;

import io.sluice.datanode.session.TypedRow;
import java.util.List;

/**
 * The valid lines of a text, in order.
 *
 * @param problem names the first malformed line; null if there is none
 */
public record LineRows(List<TypedRow> rows, String problem) {}
