/**
 * The launcher's commands that work on the directories of a node: {@code backup}, {@code
 * check-backup}, {@code restore} and {@code new-identity}. They run in their own process with the
 * operator's permissions and never connect to a node, so a client cannot reach them.
 *
 * <p>{@link io.sluice.maintenance.Maintenance} parses the arguments and starts the command. See
 * {@code docs/operate/backup.md} and ADR 52.
 */
package io.sluice.maintenance;
