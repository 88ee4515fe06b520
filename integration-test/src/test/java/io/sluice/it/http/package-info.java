/** The HTTP port of a real node, with curl and InfluxDB's Java client. */
package io.sluice.it.http;
