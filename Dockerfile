# A container image for one SwarmDNS node, including a Java runtime. By default, the archive is built from
# this directory. If no Maven repository is reachable, pass an archive from scripts/package instead:
#   docker build --build-arg BUILD_IMAGE=docker.io/library/debian:12-slim \
#     --build-arg ARCHIVE=swarmdns-dist/target/packages/swarmdns-0.5.0-linux-x86_64.tar.gz .
# BASE_IMAGE can be any image with bash and glibc. If the archive has no Java runtime, the JDK of BUILD_IMAGE
# is copied. The names include the registry, because Podman has no default registry.
ARG BASE_IMAGE=docker.io/library/debian:12-slim
ARG BUILD_IMAGE=docker.io/library/maven:3-eclipse-temurin-25
# Set FAST_START to any non-empty value to include AOT caches. They halve the startup time and add 120 MB.
ARG FAST_START=

FROM ${BUILD_IMAGE} AS build
ARG ARCHIVE=
ARG FAST_START
WORKDIR /source
COPY . .
# swarmdns-dist/target may contain archives of earlier builds, which a build from source must not use.
RUN set -eu; \
    archive=$ARCHIVE; \
    if [ -z "$archive" ]; then \
      rm -rf swarmdns-dist/target; \
      if [ -n "$FAST_START" ]; then scripts/package --draft; else scripts/package --quick; fi; \
      archive=$(find swarmdns-dist/target/packages -name 'swarmdns-*.tar.gz'); \
    fi; \
    mkdir /swarmdns; \
    tar -xzf "$archive" -C /swarmdns --strip-components=1; \
    [ -n "$FAST_START" ] || rm -rf /swarmdns/cache; \
    if [ ! -e /swarmdns/runtime ] && [ -n "${JAVA_HOME:-}" ]; then \
      cp -a "$JAVA_HOME" /swarmdns/runtime; \
    fi

FROM ${BASE_IMAGE}
ARG FAST_START
# The user and group IDs are fixed, so that the ownership of volumes stays valid when the image changes.
RUN groupadd --system --gid 5353 swarmdns && \
    useradd --system --key SYS_UID_MAX=5353 --uid 5353 --gid 5353 \
      --no-create-home --shell /usr/sbin/nologin swarmdns && \
    install -d -o swarmdns -g swarmdns -m 0700 /var/lib/swarmdns /bootstrap && \
    install -d -o swarmdns -g swarmdns -m 0755 /etc/swarmdns /etc/swarmdns/zones /run/swarmdns
# Debian's slim images have no CA store. If none can be installed, the node uses the CAs in its Java runtime.
RUN if [ ! -e /etc/ssl/certs/ca-certificates.crt ] && command -v apt-get; then \
      { apt-get update && apt-get install -y --no-install-recommends ca-certificates; } || \
        echo "cannot install ca-certificates; the image has no CA store" >&2; \
      rm -rf /var/lib/apt/lists/*; \
    fi
COPY --from=build /swarmdns /opt/swarmdns
COPY --from=build --chown=5353:5353 /swarmdns/config/swarmdns.yaml /etc/swarmdns/
# An archive without a Java runtime has no AOT caches either, so create them here.
RUN [ -z "$FAST_START" ] || [ -e /opt/swarmdns/cache ] || /opt/swarmdns/bin/swarmdnsd prepare
ENV PATH=/opt/swarmdns/bin:$PATH \
    SWARMDNS_NODE_DATA_DIRECTORY=/var/lib/swarmdns/data
# Kubernetes can verify runAsNonRoot only for a numeric user.
USER 5353:5353
VOLUME /var/lib/swarmdns
EXPOSE 53/udp 53/tcp 7530 7531 7532
ENTRYPOINT ["swarmdnsd"]
CMD ["run"]
