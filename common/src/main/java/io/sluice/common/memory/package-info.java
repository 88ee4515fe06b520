/** Accounts of the heap that requests use. */
package io.sluice.common.memory;
