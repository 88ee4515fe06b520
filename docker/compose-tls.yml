# TLS for the clients and pipes of docker/compose-edge-cloud.yml, over which it is laid:
#
#   read -rs STORE_PASSWORD; export STORE_PASSWORD    # of the files that the next line makes in docker/certificates
#   docker/certificates.sh
#   docker compose -f docker/compose-edge-cloud.yml -f docker/compose-tls.yml up -d
#   docker compose -f docker/compose-edge-cloud.yml -f docker/compose-tls.yml exec edge sluice cli -usessl -ts /certificates/clients-trust.p12
#
# At the edge: CREATE PIPESINK cloud AS IoTDB (ip='172.30.0.31', port=6667, ssl='true').

x-environment: &environment
  SLUICE_enable_thrift_ssl: "true"
  SLUICE_trust_store_path: /certificates/authority.pem
  SLUICE_key_store_pwd: ${STORE_PASSWORD:?is to be set, see docker/compose-tls.yml}
  SLUICE_TRUST_STORE_PASSWORD: ${STORE_PASSWORD}
x-plant: &plant
  environment:
    <<: *environment
    SLUICE_key_store_path: /certificates/plant.p12
  volumes: ["./certificates:/certificates:ro"]
x-cloud: &cloud
  environment:
    SLUICE_key_store_pwd: ${STORE_PASSWORD}
    SLUICE_TRUST_STORE_PASSWORD: ${STORE_PASSWORD}
  volumes: ["./certificates:/certificates:ro", "./cloud-conf-tls:/conf:ro"]

services:
  edge:
    environment:
      <<: *environment
      SLUICE_key_store_path: /certificates/edge.p12
    volumes: ["./certificates:/certificates:ro"]
  plant-data-1: *plant
  plant-data-2: *plant
  cloud-data-1: *cloud
  cloud-data-2: *cloud
  cloud-data-3: *cloud
