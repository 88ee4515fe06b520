/** Collects the values of OPC UA servers (ADR 101). The module opcua implements the protocol. */
package io.sluice.datanode.collector;
