/**
 * Decides which settings a sender is to have, which it runs, and what a statement changes about
 * them (ADR 112).
 */
package io.sluice.confignode.core.settings;
