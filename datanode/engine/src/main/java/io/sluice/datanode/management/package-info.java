/**
 * A sender's side of its management by a receiver (ADR 80).
 *
 * <p>{@code ManagementAgent} takes directives from the heartbeat connections and reports each
 * pipe's status. A pipe's {@code Agenda} decides without I/O what to do next, and {@code
 * AgendasFile} keeps the agendas across restarts. {@code DirectiveExecutor} checks and executes.
 */
package io.sluice.datanode.management;
