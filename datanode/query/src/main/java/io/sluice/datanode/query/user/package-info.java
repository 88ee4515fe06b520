/**
 * User-defined functions, written for IoTDB's published interface {@code udf-api}. {@link
 * io.sluice.datanode.query.user.UserFunctions} finds one by the name it was created with; {@link
 * io.sluice.datanode.query.user.UserTransform} gives it the rows of a query, one by one or in
 * {@link io.sluice.datanode.query.user.RowWindows}, and takes its points.
 *
 * <p>Their code runs in this process, with all its permissions. It comes from {@link
 * io.sluice.datanode.query.user.JarFolder}, never from a client.
 */
package io.sluice.datanode.query.user;
