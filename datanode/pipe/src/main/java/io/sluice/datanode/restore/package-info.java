/** RESTORE: adds series from a backup to the running cluster (ADR 114). */
package io.sluice.datanode.restore;
