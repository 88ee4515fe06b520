/**
 * InfluxDB line protocol, independent of the transport that carries it.
 *
 * <p>Nouns: {@link io.sluice.datanode.lineprotocol.LineWriter} (one per node; writes a text through
 * a session), {@link io.sluice.datanode.lineprotocol.LinePaths} (the rule that maps names to
 * paths), {@link io.sluice.datanode.lineprotocol.LineReport} (what became of one text).
 *
 * <p>{@code LineParser} reads the text in batches of limited size. The lines of a batch are grouped
 * by device and written as tablets where they are regular, and as rows otherwise.
 *
 * <p>Invariants: a bad line rejects only itself. Of two values that were sent for one series and
 * time, the one that comes later in the text is kept. Of two that only {@linkplain
 * io.sluice.datanode.write.collision collide}, the later one is refused. Writing a text with
 * timestamps again changes nothing.
 *
 * <p>Never imports Netty or the types of HTTP or MQTT.
 */
package io.sluice.datanode.lineprotocol;
