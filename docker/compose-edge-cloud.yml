# Two edges and a cloud on one machine, on networks of their own:
#
#   edge (standalone) ─────────────────┐
#                                      │ uplink 172.30.0.0/24
#   plant (1 ConfigNode, 2 DataNodes) ─┼──────────── cloud (3 ConfigNodes, 3 DataNodes,
#      │ plant 172.30.1.0/24           │               │    three replicas of each region)
#                                                      │ cloud 172.30.2.0/24
#
# Only DataNodes are on the uplink, where pipes pass. The service `secrets` generates the secret of each cluster and the
# token for the metrics. Addresses are fixed: sinks and the white list name them. What the cloud lets in is in
# docker/cloud-conf/iotdb-common.properties; after a change, LOAD CONFIGURATION on each of its DataNodes re-reads it.
#
#   docker compose -f docker/compose-edge-cloud.yml up -d
#   docker compose -f docker/compose-edge-cloud.yml exec cloud-data-1 entrypoint.sh authority --host 172.30.0.31,172.30.0.32,172.30.0.33
#   docker compose -f docker/compose-edge-cloud.yml exec cloud-data-1 sluice cli -h 172.30.0.31 -e "CREATE JOIN TOKEN"
#   docker compose -f docker/compose-edge-cloud.yml exec edge entrypoint.sh join 172.30.0.31:6667 TOKEN --name edge
#
# The edge serves MQTT on 127.0.0.1:1883 and HTTP with the console on 127.0.0.1:18080; the cloud's console is on
# 127.0.0.1:28080. `exec SERVICE entrypoint.sh password` prints the password of root there.
# `--profile monitoring` adds Prometheus on 127.0.0.1:9090 and Grafana on 127.0.0.1:3000.
#
# About 3 GB of memory. Data is in volumes; `down` keeps them, `down -v` does not.

x-logging: &logging
  driver: local
x-confignode: &confignode
  logging: *logging
  image: ${SLUICE_IMAGE:-sluice}
  command: confignode
  restart: unless-stopped
  stop_grace_period: 60s
  mem_limit: 256m
x-metrics: &metrics
  SLUICE_metrics_token_file: /run/secrets/metrics/token
  # Prometheus scrapes without TLS, because its traffic stays on the internal networks of this machine.
  SLUICE_plain_login_networks: 172.30.1.90,172.30.2.90
x-confignode-settings: &confignode-settings
  <<: *metrics
  SLUICE_HEAP: 64m
  SLUICE_DIRECT: 48m
x-datanode: &datanode
  logging: *logging
  image: ${SLUICE_IMAGE:-sluice}
  command: datanode
  restart: unless-stopped
  stop_grace_period: 60s
  mem_limit: 512m
x-datanode-settings: &datanode-settings
  <<: *metrics
  # The ports are published only on 127.0.0.1. Their clients arrive from the gateway. The other addresses are those of Prometheus.
  SLUICE_plain_login_networks: gateway,172.30.1.90,172.30.2.90,172.30.3.90
  SLUICE_HEAP: 192m
  SLUICE_DIRECT: 96m
x-generated: &generated
  secrets: {condition: service_completed_successfully}

services:
  # Only the containers that mount a volume can read its file.
  secrets:
    image: ${SLUICE_IMAGE:-sluice}
    logging: *logging
    user: root
    network_mode: none
    healthcheck: {disable: true}
    working_dir: /secrets
    command:
      - sh
      - -ec
      - for file in plant/secret cloud/secret metrics/token; do [ -s $$file ] || head -c 24 /dev/urandom | base64 >$$file; done; sync */*
    volumes: ["plant-secret:/secrets/plant", "cloud-secret:/secrets/cloud", "metrics-token:/secrets/metrics"]

  edge:
    <<: *datanode
    command: standalone
    hostname: edge
    depends_on: *generated
    environment:
      <<: *datanode-settings
      SLUICE_dn_internal_address: 172.30.3.11
      SLUICE_enable_rest_service: "true"
      SLUICE_enable_mqtt_service: "true"
    networks:
      edge: {ipv4_address: 172.30.3.11}
      uplink: {ipv4_address: 172.30.0.11}
    ports:
      - 127.0.0.1:${SLUICE_EDGE_PORT:-6667}:6667
      - 127.0.0.1:${SLUICE_EDGE_HTTP_PORT:-18080}:18080
      - 127.0.0.1:${SLUICE_EDGE_MQTT_PORT:-1883}:1883
    volumes:
      - edge:/var/lib/sluice
      - metrics-token:/run/secrets/metrics:ro

  plant-config:
    <<: *confignode
    hostname: plant-config
    depends_on: *generated
    environment:
      <<: *confignode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_cn_internal_address: 172.30.1.10
      SLUICE_cn_target_config_node_list: 172.30.1.10:10710
    networks:
      plant: {ipv4_address: 172.30.1.10}
    volumes:
      - plant-config:/var/lib/sluice
      - plant-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro
  plant-data-1:
    <<: *datanode
    hostname: plant-data-1
    depends_on: [plant-config]
    environment:
      <<: *datanode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_dn_internal_address: 172.30.1.21
      SLUICE_dn_rpc_address: 172.30.0.21
      SLUICE_dn_target_config_node_list: 172.30.1.10:10710
    networks:
      plant: {ipv4_address: 172.30.1.21}
      uplink: {ipv4_address: 172.30.0.21}
    ports: ["127.0.0.1:${SLUICE_PLANT_PORT:-7667}:6667"]
    volumes:
      - plant-data-1:/var/lib/sluice
      - plant-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro
  plant-data-2:
    <<: *datanode
    hostname: plant-data-2
    depends_on: [plant-config]
    environment:
      <<: *datanode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_dn_internal_address: 172.30.1.22
      SLUICE_dn_rpc_address: 172.30.0.22
      SLUICE_dn_target_config_node_list: 172.30.1.10:10710
    networks:
      plant: {ipv4_address: 172.30.1.22}
      uplink: {ipv4_address: 172.30.0.22}
    volumes:
      - plant-data-2:/var/lib/sluice
      - plant-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro

  cloud-config-1:
    <<: *confignode
    hostname: cloud-config-1
    depends_on: *generated
    environment:
      <<: *confignode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_cn_internal_address: 172.30.2.11
      SLUICE_cn_target_config_node_list: 172.30.2.11:10710
    networks:
      cloud: {ipv4_address: 172.30.2.11}
    volumes:
      - cloud-config-1:/var/lib/sluice
      - ./cloud-conf:/conf:ro
      - cloud-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro
  cloud-config-2:
    <<: *confignode
    hostname: cloud-config-2
    depends_on: [cloud-config-1]
    environment:
      <<: *confignode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_cn_internal_address: 172.30.2.12
      SLUICE_cn_target_config_node_list: 172.30.2.11:10710
    networks:
      cloud: {ipv4_address: 172.30.2.12}
    volumes:
      - cloud-config-2:/var/lib/sluice
      - ./cloud-conf:/conf:ro
      - cloud-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro
  cloud-config-3:
    <<: *confignode
    hostname: cloud-config-3
    depends_on: [cloud-config-1]
    environment:
      <<: *confignode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_cn_internal_address: 172.30.2.13
      SLUICE_cn_target_config_node_list: 172.30.2.11:10710
    networks:
      cloud: {ipv4_address: 172.30.2.13}
    volumes:
      - cloud-config-3:/var/lib/sluice
      - ./cloud-conf:/conf:ro
      - cloud-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro
  cloud-data-1:
    <<: *datanode
    hostname: cloud-data-1
    depends_on: [cloud-config-1, cloud-config-2, cloud-config-3]
    environment:
      <<: *datanode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_dn_internal_address: 172.30.2.31
      SLUICE_dn_rpc_address: 172.30.0.31
      SLUICE_enable_rest_service: "true"
      SLUICE_dn_target_config_node_list: 172.30.2.11:10710,172.30.2.12:10710,172.30.2.13:10710
    networks:
      cloud: {ipv4_address: 172.30.2.31}
      uplink: {ipv4_address: 172.30.0.31}
    ports:
      - 127.0.0.1:${SLUICE_CLOUD_PORT:-8667}:6667
      - 127.0.0.1:${SLUICE_CLOUD_HTTP_PORT:-28080}:18080
    volumes:
      - cloud-data-1:/var/lib/sluice
      - ./cloud-conf:/conf:ro
      - cloud-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro
  cloud-data-2:
    <<: *datanode
    hostname: cloud-data-2
    depends_on: [cloud-config-1, cloud-config-2, cloud-config-3]
    environment:
      <<: *datanode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_dn_internal_address: 172.30.2.32
      SLUICE_dn_rpc_address: 172.30.0.32
      SLUICE_dn_target_config_node_list: 172.30.2.11:10710,172.30.2.12:10710,172.30.2.13:10710
    networks:
      cloud: {ipv4_address: 172.30.2.32}
      uplink: {ipv4_address: 172.30.0.32}
    volumes:
      - cloud-data-2:/var/lib/sluice
      - ./cloud-conf:/conf:ro
      - cloud-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro
  cloud-data-3:
    <<: *datanode
    hostname: cloud-data-3
    depends_on: [cloud-config-1, cloud-config-2, cloud-config-3]
    environment:
      <<: *datanode-settings
      SLUICE_cluster_secret_file: /run/secrets/cluster/secret
      SLUICE_dn_internal_address: 172.30.2.33
      SLUICE_dn_rpc_address: 172.30.0.33
      SLUICE_dn_target_config_node_list: 172.30.2.11:10710,172.30.2.12:10710,172.30.2.13:10710
    networks:
      cloud: {ipv4_address: 172.30.2.33}
      uplink: {ipv4_address: 172.30.0.33}
    volumes:
      - cloud-data-3:/var/lib/sluice
      - ./cloud-conf:/conf:ro
      - cloud-secret:/run/secrets/cluster:ro
      - metrics-token:/run/secrets/metrics:ro

  prometheus:
    profiles: [monitoring]
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v2.53.4}
    depends_on: *generated
    restart: unless-stopped
    logging: *logging
    networks:
      monitoring: {}
      edge: {ipv4_address: 172.30.3.90}
      plant: {ipv4_address: 172.30.1.90}
      cloud: {ipv4_address: 172.30.2.90}
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]
    volumes:
      - ./monitoring/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../monitoring:/etc/sluice-monitoring:ro
      - prometheus:/prometheus
      - metrics-token:/run/secrets/metrics:ro
  grafana:
    profiles: [monitoring]
    image: ${GRAFANA_IMAGE:-grafana/grafana:11.6.0}
    restart: unless-stopped
    logging: *logging
    environment:
      # Viewing needs no login. To edit, log in as admin with the password admin.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/sluice-dashboards/fleet.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
    networks: [monitoring]
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]
    volumes:
      - ./monitoring/grafana-datasource.yml:/etc/grafana/provisioning/datasources/sluice.yml:ro
      - ./monitoring/grafana-dashboards.yml:/etc/grafana/provisioning/dashboards/sluice.yml:ro
      - ../monitoring/grafana:/etc/sluice-dashboards:ro

networks:
  monitoring:
  edge:
    internal: true
    ipam: {config: [{subnet: 172.30.3.0/24}]}
  uplink:
    ipam: {config: [{subnet: 172.30.0.0/24}]}
  plant:
    internal: true
    ipam: {config: [{subnet: 172.30.1.0/24}]}
  cloud:
    internal: true
    ipam: {config: [{subnet: 172.30.2.0/24}]}

volumes:
  plant-secret:
  cloud-secret:
  metrics-token:
  prometheus:
  edge:
  plant-config:
  plant-data-1:
  plant-data-2:
  cloud-config-1:
  cloud-config-2:
  cloud-config-3:
  cloud-data-1:
  cloud-data-2:
  cloud-data-3:
