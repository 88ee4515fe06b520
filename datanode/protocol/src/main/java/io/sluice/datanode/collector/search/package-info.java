/**
 * Finds the variables that the settings of a collector select, and gives each series to one of
 * them.
 *
 * <p>An address space is a graph whose names are ambiguous and whose IDs can change. A series is
 * named after a path, and these rules keep it with one variable:
 *
 * <ul>
 *   <li>A variable has one <em>own path</em>: the name that the settings give its ID, or else the
 *       path under which it is already collected, or else its shortest one. An exclusion of that
 *       path excludes the variable ({@code Claims}).
 *   <li>Of several variables with one name, the previous owner keeps the series. The others are
 *       remembered as <em>rivals</em>, and do not get it when the owner disappears ({@code
 *       Claims}).
 *   <li>A node ID of the settings is <em>bound</em> to the namespace and the browse name that it
 *       had when it was first found ({@code NodeBindings}).
 * </ul>
 */
package io.sluice.datanode.collector.search;
