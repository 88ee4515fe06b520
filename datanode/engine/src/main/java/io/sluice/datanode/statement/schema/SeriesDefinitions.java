package io.sluice.datanode.statement.schema;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.write.DefaultStorage;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import java.util.Arrays;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** Validates definitions of series and adds defaults. */
public final class SeriesDefinitions {
  private final DefaultStorage storage;

  public SeriesDefinitions(DefaultStorage storage) {
    this.storage = storage;
  }

  /** Converts a definition with the names of SQL. */
  public SeriesSpec spec(SeriesStatement.Definition one) throws StatusException {
    return spec(
        one.measurement(),
        type(one.dataType()),
        one.encoding() == null ? null : named(TSEncoding.values(), one.encoding(), "encoding"),
        one.compressor() == null
            ? null
            : named(CompressionType.values(), one.compressor(), "compression"));
  }

  /**
   * Converts the alias, tags and attributes of a client call; each null or empty for none.
   *
   * @param path of the series
   * @param settings see {@link LossSettings}
   * @throws StatusException 509 when the alias is no node of a path
   */
  public SeriesProperties properties(
      String path,
      String alias,
      Map<String, String> tags,
      Map<String, String> attributes,
      Map<String, String> settings)
      throws StatusException {
    return new SeriesProperties(
        alias == null || alias.isEmpty() ? null : LegalPath.measurement(alias),
        tags == null ? Map.of() : tags,
        attributes == null ? Map.of() : attributes,
        settings == null ? Map.of() : LossSettings.deadband(path, settings));
  }

  /** Converts a definition with the numbers of client calls. */
  public SeriesInfo ofNumbers(
      String device,
      boolean aligned,
      String measurement,
      int dataType,
      int encoding,
      int compression)
      throws StatusException {
    return new SeriesInfo(
        LegalPath.of(device), aligned, spec(measurement, dataType, encoding, compression));
  }

  /** The same without a device. */
  public SeriesSpec spec(String measurement, int dataType, int encoding, int compression)
      throws StatusException {
    return spec(
        LegalPath.measurement(measurement),
        type(dataType),
        Arrays.stream(TSEncoding.values())
            .filter(one -> one.serialize() == encoding)
            .findFirst()
            .orElseThrow(() -> unknown("encoding", String.valueOf(encoding))),
        Arrays.stream(CompressionType.values())
            .filter(one -> one.serialize() == compression)
            .findFirst()
            .orElseThrow(() -> unknown("compression", String.valueOf(compression))));
  }

  /**
   * The type with this number in the client protocol.
   *
   * @throws StatusException when no points of it can be stored
   */
  public TSDataType type(int number) throws StatusException {
    for (TSDataType type : TSDataType.values()) {
      if (type.getType() == number && storage.stores(type)) {
        return type;
      }
    }
    throw unknown("datatype", String.valueOf(number));
  }

  private TSDataType type(String name) throws StatusException {
    TSDataType[] stored =
        Arrays.stream(TSDataType.values()).filter(storage::stores).toArray(TSDataType[]::new);
    try {
      return named(stored, name, "datatype");
    } catch (StatusException e) {
      throw new StatusException(
          e.code(), e.getMessage() + "; there are " + Arrays.toString(stored));
    }
  }

  /** Null encoding or compression for the default. */
  private SeriesSpec spec(
      String measurement, TSDataType type, TSEncoding encoding, CompressionType compression)
      throws StatusException {
    SeriesSpec byDefault = storage.spec(measurement, type);
    TSEncoding used = encoding == null ? byDefault.encoding() : encoding;
    if (!TSEncoding.isSupported(type, used)) {
      throw new StatusException(
          StatusCode.METADATA_ERROR, "encoding %s does not support %s".formatted(used, type));
    }
    CompressionType packed = compression == null ? byDefault.compression() : compression;
    return new SeriesSpec(measurement, type, used, packed);
  }

  private static <E extends Enum<E>> E named(E[] all, String name, String what)
      throws StatusException {
    for (E one : all) {
      if (one.name().equalsIgnoreCase(name)) {
        return one;
      }
    }
    throw unknown(what, name);
  }

  private static StatusException unknown(String what, String name) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, "Unsupported " + what + ": " + name);
  }
}
