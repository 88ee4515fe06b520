/**
 * Decides what the messages of a Sparkplug edge node mean.
 *
 * <p>{@link io.sluice.datanode.mqtt.sparkplug.core.Transition} takes an immutable {@link
 * io.sluice.datanode.mqtt.sparkplug.core.EdgeNode} and a message, and returns the next state and
 * the points to store.
 *
 * <p>Invariants: an alias is resolved at once only if no birth can have been missed since the one
 * that defined it. Every other value is held until a birth confirms its alias, or else stored under
 * the number of the alias.
 */
package io.sluice.datanode.mqtt.sparkplug.core;
