/**
 * Decides the timestamps, qualities and gaps of a collector (ADR 101 and 111). It is pure, and all
 * times are {@link io.sluice.datanode.collector.core.Ticks}. Begin with {@code Recorder}.
 *
 * <p><b>Terms.</b> A server samples variables, queues their changes, and sends them in numbered
 * <em>messages</em>. A <em>round</em> is a run of messages that empties the queues. Its end
 * <em>confirms</em> the time of its start, because everything that was sampled before then has
 * arrived. Timestamps lag behind sampling, so values are expected only after the somewhat earlier
 * <em>settled</em> time. A <em>gap</em> is a time in which values of any variable may be missing,
 * and a <em>hole</em> is such a time of one variable. {@code Progress} is the saved state from
 * which every connection begins.
 *
 * <p><b>Invariant.</b> Every value that the server had sampled by the confirmed time is stored, or
 * lies in a gap or a hole.
 *
 * <p><b>Why it holds.</b> A value can be lost in four ways:
 *
 * <ul>
 *   <li><em>Its message does not arrive.</em> Every interruption opens a gap at the settled time.
 *       The gap is withdrawn only if the messages continue in sequence. After a missing number, the
 *       subscription is replaced.
 *   <li><em>Its queue overflows.</em> An overflow makes a hole ({@code Loss}). Not every overflow
 *       can be recognized, so a pause that is longer than the queues is a gap.
 *   <li><em>The node crashes.</em> The values become durable before the progress, and the progress
 *       before the acknowledgement. The server therefore repeats what may be missing, or the number
 *       is missing as above.
 *   <li><em>A later value replaces it.</em> {@code Track} gives each reading a later timestamp than
 *       its predecessor. If the clock goes back, the repeated time is a gap.
 * </ul>
 *
 * <p>{@code CollectorSimulationTest} checks the invariant.
 */
package io.sluice.datanode.collector.core;
