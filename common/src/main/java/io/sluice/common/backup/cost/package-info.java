/** What backups ask of their target. These values do no I/O, so the cores can use them. */
package io.sluice.common.backup.cost;
