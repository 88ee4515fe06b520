/**
 * Publishes the problems while this ConfigNode leads: as the rows of SHOW PROBLEMS, as a metric,
 * and as requests to webhooks. {@link io.sluice.confignode.problems.ProblemMonitor} runs the rules
 * of {@code core.problem} and stores their state (ADR 95).
 */
package io.sluice.confignode.problems;
