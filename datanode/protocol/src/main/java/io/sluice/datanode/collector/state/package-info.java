/** The files of a collector, which {@code docs/formats/collectors.md} describes. */
package io.sluice.datanode.collector.state;
