package io.sluice.common.config;

import static io.sluice.common.config.Parameter.ConfFile.DATANODE;
import static io.sluice.common.config.Parameter.Reload.AT_RESTART;

import java.util.List;

/** The HTTP port of a DataNode. */
public final class RestParameters {
  public static final Parameter<Boolean> ENABLED =
      parameter(
          "enable_rest_service",
          Parameter.flag(),
          "false",
          "Whether the DataNode serves HTTP: the REST API, InfluxDB line protocol and the web"
              + " console. It listens on dn_rpc_address, with TLS if enable_thrift_ssl is true.");
  public static final Parameter<Integer> PORT =
      parameter("rest_service_port", Parameter.integer(1, 65_535), "18080", "The port for HTTP.");
  public static final Parameter<Boolean> HTTPS =
      parameter(
          "enable_https",
          Parameter.flag(),
          "false",
          "Whether the HTTP port requires TLS even if the client port does not. It needs"
              + " key_store_path.");
  public static final Parameter<Integer> ROW_LIMIT =
      parameter(
          "rest_query_default_row_size_limit",
          Parameter.integer(0, Integer.MAX_VALUE),
          "10000",
          "A query over HTTP that returns more rows than this fails, unless the request sets its"
              + " own limit. 0 means that only the size of the response is limited.");
  public static final Parameter<Integer> BODY_BYTES_MAX =
      parameter(
          "rest_max_request_body_size_in_bytes",
          Parameter.integer(1 << 10, 256 << 20),
          "16777216",
          "The largest body of an HTTP request, both before and after decompression.");

  static final List<Parameter<?>> ALL = List.of(ENABLED, PORT, HTTPS, ROW_LIMIT, BODY_BYTES_MAX);

  private RestParameters() {}

  private static <T> Parameter<T> parameter(
      String key, Parameter.ValueType<T> type, String defaultText, String meaning) {
    return new Parameter<>(key, DATANODE, type, defaultText, AT_RESTART, meaning);
  }
}
