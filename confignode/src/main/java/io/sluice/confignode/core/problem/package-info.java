/**
 * Decides when problems begin and end, and what each webhook receives (ADR 95). Intervals are
 * measured on a monotonic clock. Nothing here is thread-safe.
 *
 * <p><b>Terms.</b> A {@code Survey} is what the leader sees at one moment: the problems that it
 * <em>finds</em>, and the subjects that are <em>unknown</em> to it. {@code ProblemTracker} follows
 * the surveys. A problem is <em>listed</em> while they find it, and <em>confirmed</em> from the end
 * of its hold time until it has stayed away for a while. One {@code Outbox} for each webhook
 * follows the tracker, and keeps one <em>notice</em> for each problem. The remaining classes derive
 * the problems of senders for a survey; the package {@code io.sluice.common.device} explains those
 * of devices.
 *
 * <p><b>Invariant.</b> A reachable webhook learns at least once that a confirmed problem has begun,
 * and later that it has ended. The exceptions are problems that are silenced, that it has not
 * selected, or whose cause it learns of instead. A lack of information ends no problem.
 *
 * <p><b>Why it holds.</b> The tracker ends a problem only after a survey has neither found it nor
 * called it unknown, and the recovery time has passed. An outbox keeps a notice until its delivery
 * is recorded. Confirmed problems and notices are stored in the metadata, and the next leader
 * continues with them. They are stored after the fact, so a change of leader can repeat a message.
 */
package io.sluice.confignode.core.problem;
