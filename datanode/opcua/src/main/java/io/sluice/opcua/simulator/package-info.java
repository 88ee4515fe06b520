/** An OPC UA server for the demo, the benchmark and first trials. */
package io.sluice.opcua.simulator;
