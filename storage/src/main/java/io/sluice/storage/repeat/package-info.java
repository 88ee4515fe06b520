/** Keeps changesets that a pipe sends again from undoing changes at the receiver (ADR 74). */
package io.sluice.storage.repeat;
