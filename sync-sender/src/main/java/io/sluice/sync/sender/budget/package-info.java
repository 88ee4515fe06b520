/**
 * Decides from a sink's byte budget and rate schedule what its pipes may send. {@link
 * io.sluice.sync.sender.budget.SinkMeters} counts and stores the bytes, and {@link
 * io.sluice.sync.sender.budget.Restriction} is the result.
 */
package io.sluice.sync.sender.budget;
