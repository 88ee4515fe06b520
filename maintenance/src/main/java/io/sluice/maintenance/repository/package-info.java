/** Encrypted backups in an object store, as docs/formats/backup.md specifies them. */
package io.sluice.maintenance.repository;
