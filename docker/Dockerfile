# One image, the role by command: standalone (default), confignode, datanode or cli.
# Build from the root of the checkout, after `./sluice build`:  docker build -f docker/Dockerfile -t sluice .
# Where no registry can be reached: docker/base-image.sh, then the same with --build-arg BASE_IMAGE=sluice-base.
ARG BASE_IMAGE=eclipse-temurin:25-jre
FROM ${BASE_IMAGE}
ENV LANG=C.UTF-8 PATH=/opt/sluice:$PATH
# The archive of classes belongs to the Java and the place it is made in: here. Any failure only makes starts slower.
COPY docker/target/dist /opt/sluice
RUN chmod 755 /opt/sluice/sluice \
 && (getent passwd sluice >/dev/null || useradd --system --uid 990 --home-dir /var/lib/sluice sluice) \
 && install -d -o sluice -m 700 /var/lib/sluice \
 && (/opt/sluice/sluice archive || echo "no class archive: starts take longer") \
 && rm -rf /tmp/sluice-* /tmp/hsperfdata_*
COPY docker/entrypoint.sh /opt/sluice/
USER sluice
WORKDIR /var/lib/sluice
VOLUME /var/lib/sluice
EXPOSE 6667 18080 1883 10710 10720 10730 10760 9091 9092
# SIGTERM reaches Java itself: it stops serving, seals what is in memory and ends.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=10s --start-period=60s --retries=3 CMD ["/opt/sluice/entrypoint.sh", "health"]
ENTRYPOINT ["/opt/sluice/entrypoint.sh"]
CMD ["standalone"]
