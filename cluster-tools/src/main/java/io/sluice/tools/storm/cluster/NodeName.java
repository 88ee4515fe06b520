package io.sluice.tools.storm.cluster;

import io.sluice.tools.storm.model.Side;

/**
 * Identifies a process of a {@link Deployment}.
 *
 * @param folder the node's directory, such as {@code datanode-2}
 */
public record NodeName(Side side, String folder) {
  @Override
  public String toString() {
    return side + " " + folder;
  }
}
