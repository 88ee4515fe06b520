package io.sluice.datanode.pipe;

import io.sluice.sync.receiver.SenderRules;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.port.TlsContexts;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Options of a node's pipes, outgoing and incoming.
 *
 * @param clusterId of this cluster
 * @param dataNode the ID of this node
 * @param folder this service's own, on the regions' file system: {@code outgoing/}, {@code
 *     staging/}, {@code parts/}, {@code pipes}
 * @param rules for senders of other clusters
 * @param contexts TLS settings for sinks
 * @param streaming whether pipes that have caught up send rows instead of files
 * @param rehearsal whether no pipe may connect to its sink
 */
public record PipeServiceOptions(
    UUID clusterId,
    int dataNode,
    Path folder,
    SyncSenderOptions sender,
    SyncReceiverOptions receiver,
    SenderRules rules,
    TlsContexts contexts,
    boolean streaming,
    boolean rehearsal) {}
