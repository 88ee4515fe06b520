/**
 * Decides which settings a sender is to have, which it runs, and what a statement changes about
 * them (ADR 112). Begin with {@code SettingsPlan}.
 *
 * <p><b>Terms.</b> A <em>setting</em> is a value of one attribute for a <em>scope</em>, which is
 * one sender or a pattern of names. It reaches a sender as a <em>directive</em> with an ID. Each
 * {@code ALTER SENDERS} is a numbered <em>version</em>. A setting is <em>stored</em> until a
 * version ends it, and is then a <em>former</em> setting in a bounded history. A <em>found
 * value</em> is one that a sender ran without any stored setting.
 *
 * <p><b>Invariant.</b> For each sender and attribute, the newest stored setting that covers the
 * sender wins. The values at any version in the history can be derived, so that it can be restored.
 *
 * <p><b>Why it holds.</b> Senders ignore a directive whose ID is below one that they have tried. A
 * change and a {@code REVERT} therefore store their values under a new ID, and end the settings
 * that their scope covers. Only {@code RESET} stores a setting again under its old ID, and {@code
 * Resumption} permits that only if none of its senders has applied a successor.
 *
 * <p>A former setting keeps its ID and the number of the version that ended it, which together say
 * when it was in force. Before a version replaces a found value, {@code FoundValues} records that
 * as a former setting. {@code Reversion} thus also finds a value for the first change of an
 * attribute.
 */
package io.sluice.confignode.core.settings;
