/**
 * The regions of this cluster, wherever they are led, as the receiver's ports want them.
 *
 * <p>Nouns: {@link io.sluice.datanode.pipe.incoming.CatalogTargets} (databases and their regions),
 * {@link io.sluice.datanode.pipe.incoming.RoutedTarget} (one region, and what it remembers of a
 * source), {@link io.sluice.datanode.pipe.incoming.TsFileSplitter} (a file's part for each region).
 *
 * <p>Path of a file: {@code staging/} → split into {@code parts/} where several regions share it →
 * staged at each region's leader → LoadFile entry.
 *
 * <p>Invariants: a region is reached at its leader only; a part is loaded by compare-and-set on
 * what the region remembers of the source, so that twice is as good as once.
 *
 * <p>Never imports sync-sender, statements or SQL; of {@code outgoing} only the form of a deletion.
 */
package io.sluice.datanode.pipe.incoming;
