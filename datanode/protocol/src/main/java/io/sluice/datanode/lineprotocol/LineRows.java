package io.sluice.datanode.lineprotocol;

import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.write.collision.SentRow;
import java.util.List;

/**
 * The valid lines of a text, in order.
 *
 * @param sent one for each row
 * @param problem names the first malformed line; null if there is none
 */
public record LineRows(List<TypedRow> rows, List<SentRow> sent, String problem) {}
