/**
 * The scheduler of a sink's link, which decides who may connect and who may send. It performs no
 * I/O and reads no clock.
 */
package io.sluice.sync.sender.core.link;
