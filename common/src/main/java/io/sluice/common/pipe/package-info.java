/** Converts the settings of a pipe to and from the structs that nodes exchange. */
package io.sluice.common.pipe;
