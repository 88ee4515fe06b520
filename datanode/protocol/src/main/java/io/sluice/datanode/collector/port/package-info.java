/** What a collector needs from an OPC UA client and from its DataNode. */
package io.sluice.datanode.collector.port;
