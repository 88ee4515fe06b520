/**
 * The receiving end of {@code pipeTransfer}, the pipe protocol of IoTDB 1.2 and later.
 *
 * <p>{@link io.sluice.datanode.iotdb.pipe.PipeTransfers} answers the calls of one connection. It
 * has {@code Envelopes} join slices and decompress, and passes the request on by its type:
 *
 * <ul>
 *   <li>rows and tablets to {@code InsertDecoder}, which feeds a {@code WriteBuffer};
 *   <li>pieces of files and their seals to {@code FileRequests};
 *   <li>deletions and schema changes to {@code DataNodePlans}, {@code ConfigNodePlans} and {@code
 *       SchemaSnapshot}, which all end in {@code SchemaChanges}.
 * </ul>
 *
 * <p>All decoders read through {@code WireReader}, so a length is checked before memory is
 * allocated for it. Every request can be applied twice with the same result. The layouts are
 * described in {@code docs/formats/iotdb-pipe.md}.
 */
package io.sluice.datanode.iotdb.pipe;
