/** A minimal MQTT client for the benchmark, the storm and the tests with real processes. */
package io.sluice.tools.mqtt;
