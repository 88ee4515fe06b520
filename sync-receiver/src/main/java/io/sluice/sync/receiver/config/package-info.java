/** The settings of a receiver, as immutable values. */
package io.sluice.sync.receiver.config;
