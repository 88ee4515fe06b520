/** Checks backups, and writes the files of one node from a backup into a home directory. */
package io.sluice.maintenance.restore;
