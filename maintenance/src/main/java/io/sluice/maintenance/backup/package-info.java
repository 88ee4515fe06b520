/**
 * Copies the files of a node that may be running, without its help and without changing them.
 *
 * <p>The order of the reads makes the copy a state from which the node can recover: first the
 * manifests, then the log that continues them, and last the metadata. If the node removes something
 * that the copy needs, that part is read again. See ADR 52.
 */
package io.sluice.maintenance.backup;
