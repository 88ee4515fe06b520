/** The settings of a sender, of its pipes and of their sinks, as immutable values. */
package io.sluice.sync.sender.config;
