package io.sluice.datanode.session;

import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * One row whose values have types. The three lists have the same length. Names are as the client
 * sent them; the session validates them.
 *
 * @param aligned whether a new device is created aligned
 * @param types null where the value is null
 * @param values Boolean, Integer, Long, Float, Double or Binary, according to the type; null for no
 *     point
 */
public record TypedRow(
    String device,
    boolean aligned,
    long time,
    List<String> measurements,
    List<TSDataType> types,
    List<Object> values) {}
