/**
 * Decides when problems begin and end, and what each webhook receives (ADR 95). A {@link
 * io.sluice.confignode.core.problem.Survey} is what the leader sees at one moment. The {@link
 * io.sluice.confignode.core.problem.ProblemTracker} follows the surveys, and one {@link
 * io.sluice.confignode.core.problem.Outbox} for each webhook follows the tracker. Intervals are
 * measured on a monotonic clock. Nothing here is thread-safe.
 */
package io.sluice.confignode.core.problem;
