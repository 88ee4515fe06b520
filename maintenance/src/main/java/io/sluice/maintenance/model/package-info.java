/** Builds the scale model of an aged cloud for {@code ./sluice bench --years}. */
package io.sluice.maintenance.model;
