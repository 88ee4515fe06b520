/** The syntax of opcua.conf. */
package io.sluice.datanode.collector.config;
