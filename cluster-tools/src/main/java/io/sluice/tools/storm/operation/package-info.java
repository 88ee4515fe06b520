/**
 * The steps of a storm, and how a seed draws them.
 *
 * <p>An {@link io.sluice.tools.storm.operation.Operation} sends its requests through the {@link
 * io.sluice.tools.storm.operation.Driver} and tells the model what was acknowledged. An {@link
 * io.sluice.tools.storm.operation.Activity} draws a few operations that belong together. The {@link
 * io.sluice.tools.storm.operation.Mix} of a seed weights the activities and draws their paths,
 * timestamps and sizes. Drawing never looks at a cluster, so a seed always gives the same steps.
 *
 * <p>To cover a new feature, add a record that implements {@code Operation} with a static {@code
 * draw} method, and a constant in {@code Activity}. If the feature changes which points a side must
 * have, add that rule to the model too.
 */
package io.sluice.tools.storm.operation;
