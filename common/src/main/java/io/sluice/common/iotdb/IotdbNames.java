package io.sluice.common.iotdb;

import io.sluice.common.path.PathPattern;
import java.util.stream.Collectors;
import org.apache.tsfile.common.constant.TsFileConstant;
import org.apache.tsfile.read.common.parser.PathVisitor;

/** Spells names for IoTDB, which needs back-quotes around more names than Sluice does. */
public final class IotdbNames {
  private IotdbNames() {}

  /** Returns the path of a database, a device or a series as IoTDB spells it. */
  public static String path(String path) {
    return PathPattern.split(path).stream().map(IotdbNames::node).collect(Collectors.joining("."));
  }

  /** Returns one node, such as a measurement, as IoTDB spells it. */
  public static String node(String node) {
    boolean legal =
        node.startsWith("`")
            || (TsFileConstant.IDENTIFIER_PATTERN.matcher(node).matches()
                && !PathVisitor.isRealNumber(node));
    return legal ? node : "`" + node + "`";
  }
}
