/** Tests of collectors against the OPC UA servers of other projects. */
package io.sluice.it.opcua;
