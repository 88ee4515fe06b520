package io.sluice.datanode.result;

import org.apache.tsfile.enums.TSDataType;

/**
 * A column as the client sees it.
 *
 * @param block which value column of the blocks holds it; several may share one
 * @param series the only one that it reads: its path, or its measurement where rows are by device;
 *     null for everything else
 * @param unnamed its name without the alias
 */
public record ResultColumn(String name, TSDataType type, int block, String series, String unnamed) {
  /** A column without a series and an alias. */
  public ResultColumn(String name, TSDataType type, int block) {
    this(name, type, block, null, name);
  }
}
