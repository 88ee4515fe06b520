/**
 * {@code backup-read}: takes single files and series out of a backup for a running node (ADR 114).
 */
package io.sluice.maintenance.extract;
