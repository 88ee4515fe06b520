/**
 * {@code ./sluice storm}: a black-box check of an edge, a cloud and their pipe against a model. The
 * nodes are real processes with the shipped configuration (ADR 47).
 *
 * <p>A {@link io.sluice.tools.storm.StormPlan} holds the options of one seed. {@link
 * io.sluice.tools.storm.StormRun} starts the clusters (package {@code cluster}) and performs the
 * steps that the seed draws (package {@code operation}). The steps update the model (package {@code
 * model}) and compare both sides with it. The first violation ends the run.
 *
 * <p>Meanwhile {@link io.sluice.tools.storm.BackgroundClients} keep the clusters busy. A {@link
 * io.sluice.tools.storm.BackgroundWriter} appends rows, a {@link
 * io.sluice.tools.storm.StatementClient} compares the answers to pipe statements with what SHOW
 * says, and a {@link io.sluice.tools.storm.RegionMover} moves replicas.
 */
package io.sluice.tools.storm;
