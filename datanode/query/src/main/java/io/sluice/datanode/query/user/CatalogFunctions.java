package io.sluice.datanode.query.user;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.status.StatusException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.iotdb.udf.api.UDAF;

/** Finds user-defined functions: names in the catalog, classes in this node's jars. */
public record CatalogFunctions(Supplier<Catalog> catalog, JarFolder jars) implements UserFunctions {
  /** Classes by name in upper case. */
  public Map<String, String> all() {
    Catalog now = catalog.get();
    return now.isSetFunctions() ? now.getFunctions() : Map.of();
  }

  @Override
  public Optional<Instance> named(String name) throws StatusException {
    String className = all().get(name.toUpperCase(Locale.ROOT));
    return className == null ? Optional.empty() : Optional.of(jars.instance(className));
  }

  @Override
  public boolean isAggregate(String name) throws StatusException {
    String className = all().get(name.toUpperCase(Locale.ROOT));
    return className != null && UDAF.class.isAssignableFrom(jars.type(className));
  }

  @Override
  public boolean exists(String name) {
    return all().containsKey(name.toUpperCase(Locale.ROOT));
  }
}
