# One node that is a whole cluster: an edge, or a first look. The image: see docker/Dockerfile.
#   docker compose -f docker/compose-standalone.yml up -d
#   docker compose -f docker/compose-standalone.yml exec sluice sluice cli
#   docker compose -f docker/compose-standalone.yml exec sluice entrypoint.sh password
# Data is in the volume; `down` keeps it, `down -v` does not.
services:
  sluice:
    image: ${SLUICE_IMAGE:-sluice}
    command: standalone
    restart: unless-stopped
    stop_grace_period: 60s
    # The heap is half of it: see docs/operate/nodes.md, "Sizing".
    mem_limit: ${SLUICE_MEMORY:-1g}
    # Unlike the default driver, this one rotates the container's log.
    logging: {driver: local}
    environment:
      SLUICE_enable_rest_service: "true"
      SLUICE_enable_mqtt_service: "true"
      # The ports are published only on 127.0.0.1. Their clients arrive from the gateway.
      SLUICE_plain_login_networks: gateway
    ports:
      - 127.0.0.1:${SLUICE_PORT:-6667}:6667
      - 127.0.0.1:${SLUICE_HTTP_PORT:-18080}:18080
      - 127.0.0.1:${SLUICE_MQTT_PORT:-1883}:1883
    volumes: ["data:/var/lib/sluice"]
volumes:
  data:
