/**
 * What IoTDB requires of the names and files that Sluice gives it.
 *
 * <p>The command line uses this package too. It must therefore work with the TsFile library of the
 * published IoTDB client, and must need no other library.
 */
package io.sluice.common.iotdb;
