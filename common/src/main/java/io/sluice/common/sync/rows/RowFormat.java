package io.sluice.common.sync.rows;

/** The encodings of rows, by the version of the sync protocol that has introduced them. */
public enum RowFormat {
  /** The dictionary holds about 20,000 series with paths of 25 characters, which take 6 MB. */
  VERSION_4(4 << 20),

  /** Suits sources that report only changes, and give each series a second one for its quality. */
  VERSION_6(8 << 20);

  final int dictionaryWeightMax;

  RowFormat(int dictionaryWeightMax) {
    this.dictionaryWeightMax = dictionaryWeightMax;
  }

  public static RowFormat ofProtocol(int version) {
    return version >= 6 ? VERSION_6 : VERSION_4;
  }
}
