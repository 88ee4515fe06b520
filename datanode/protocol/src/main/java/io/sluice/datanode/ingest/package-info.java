/**
 * What MQTT and the collectors share: batches, syncs, retries, qualities and the syntax of their
 * files.
 */
package io.sluice.datanode.ingest;
