/**
 * Decides the timestamps, qualities and gaps of a collector. All times are {@link
 * io.sluice.datanode.collector.core.Ticks}. Pure.
 */
package io.sluice.datanode.collector.core;
