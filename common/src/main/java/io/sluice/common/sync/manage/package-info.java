/**
 * What a receiver and a sender tell each other about the sender's management (ADR 80).
 *
 * <p>The receiver sends {@code Directive}s. The sender answers with its {@code SenderStatus}, whose
 * {@code Outcomes} tell both ends which directives are still open.
 */
package io.sluice.common.sync.manage;
