/** Requests at the limits of each protocol. */
package io.sluice.it.input;
