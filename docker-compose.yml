# A demo cluster of five nodes in three regions; n5 is a backup node. Start it with: docker compose up
# The nodes answer DNS queries on host ports 5301 to 5305, and serve the web page on ports 5391 to 5395 of the host's
# loopback address. Set PORT_N1 to PORT_N5 and WEB_N1 to WEB_N5 to change the ports. See docs/compose.md for examples.
x-cluster: &cluster
  # The nodes create a cluster once all of them are running with empty volumes. A node that loses its volume
  # rejoins automatically.
  SWARMDNS_SWARM_BOOTSTRAP_PEERS: n1,n2,n3,n4,n5/backup
  SWARMDNS_SWARM_BOOTSTRAP_SECRET_FILE: /bootstrap/secret
  # The number of placement groups over which the zones are spread. With 0, every node holds every zone.
  ZONE_GROUPS: ${ZONE_GROUPS:-3}
  # Plain HTTP is acceptable only because the web page is published on the host's loopback address.
  SWARMDNS_API_ENABLED: "true"
  SWARMDNS_API_ADDRESSES: 0.0.0.0
  SWARMDNS_API_TLS: never

x-image: &image
  image: swarmdns:0.5.0
  # The image is in no registry; the service n1 builds it.
  pull_policy: never

x-node: &node
  <<: *image
  # Creates the shared secret, runs the node, and loads the demo zones into a new cluster.
  entrypoint: [bash, /opt/swarmdns/config/compose/node.sh]
  init: true
  networks: [swarm]
  restart: unless-stopped
  stop_grace_period: 30s
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Allows a non-root user to bind to port 53. Not all container engines allow this by default.
  sysctls:
    net.ipv4.ip_unprivileged_port_start: 0
  healthcheck:
    test: [CMD, bash, /opt/swarmdns/config/compose/healthy.sh]
    interval: 5s
    timeout: 5s
    retries: 6
    start_period: 60s

services:
  n1:
    <<: *node
    # Only one service builds the image, because concurrent builds of a tag can fail with "image already exists".
    # It must be the first service, because docker-compose 1.29 ignores pull_policy and proceeds in order.
    build:
      context: .
      args:
        BASE_IMAGE: ${BASE_IMAGE:-docker.io/library/debian:12-slim}
        BUILD_IMAGE: ${BUILD_IMAGE:-docker.io/library/maven:3-eclipse-temurin-25}
        ARCHIVE: ${ARCHIVE:-}
    hostname: n1
    environment:
      <<: *cluster
      SWARMDNS_NODE_NAME: n1
      SWARMDNS_ANSWERS_NSID: n1
      SWARMDNS_SWARM_ADDRESS: n1
      SWARMDNS_SWARM_REGION: europe
      SWARMDNS_API_URL: http://127.0.0.1:${WEB_N1:-5391}
    ports: ["${PORT_N1:-5301}:53/udp", "${PORT_N1:-5301}:53/tcp", "127.0.0.1:${WEB_N1:-5391}:8081"]
    volumes: ["n1:/var/lib/swarmdns", "bootstrap:/bootstrap"]

  n2:
    <<: *node
    hostname: n2
    environment:
      <<: *cluster
      SWARMDNS_NODE_NAME: n2
      SWARMDNS_ANSWERS_NSID: n2
      SWARMDNS_SWARM_ADDRESS: n2
      SWARMDNS_SWARM_REGION: america
      SWARMDNS_API_URL: http://127.0.0.1:${WEB_N2:-5392}
    ports: ["${PORT_N2:-5302}:53/udp", "${PORT_N2:-5302}:53/tcp", "127.0.0.1:${WEB_N2:-5392}:8081"]
    volumes: ["n2:/var/lib/swarmdns", "bootstrap:/bootstrap"]

  n3:
    <<: *node
    hostname: n3
    environment:
      <<: *cluster
      SWARMDNS_NODE_NAME: n3
      SWARMDNS_ANSWERS_NSID: n3
      SWARMDNS_SWARM_ADDRESS: n3
      SWARMDNS_SWARM_REGION: asia
      SWARMDNS_API_URL: http://127.0.0.1:${WEB_N3:-5393}
    ports: ["${PORT_N3:-5303}:53/udp", "${PORT_N3:-5303}:53/tcp", "127.0.0.1:${WEB_N3:-5393}:8081"]
    volumes: ["n3:/var/lib/swarmdns", "bootstrap:/bootstrap"]

  n4:
    <<: *node
    hostname: n4
    environment:
      <<: *cluster
      SWARMDNS_NODE_NAME: n4
      SWARMDNS_ANSWERS_NSID: n4
      SWARMDNS_SWARM_ADDRESS: n4
      SWARMDNS_SWARM_REGION: europe
      SWARMDNS_API_URL: http://127.0.0.1:${WEB_N4:-5394}
    ports: ["${PORT_N4:-5304}:53/udp", "${PORT_N4:-5304}:53/tcp", "127.0.0.1:${WEB_N4:-5394}:8081"]
    volumes: ["n4:/var/lib/swarmdns", "bootstrap:/bootstrap"]

  n5:
    <<: *node
    hostname: n5
    environment:
      <<: *cluster
      SWARMDNS_NODE_NAME: n5
      SWARMDNS_ANSWERS_NSID: n5
      SWARMDNS_SWARM_ADDRESS: n5
      SWARMDNS_SWARM_REGION: america
      SWARMDNS_API_URL: http://127.0.0.1:${WEB_N5:-5395}
    ports: ["${PORT_N5:-5305}:53/udp", "${PORT_N5:-5305}:53/tcp", "127.0.0.1:${WEB_N5:-5395}:8081"]
    volumes: ["n5:/var/lib/swarmdns", "bootstrap:/bootstrap"]

  # Sends light traffic for five minutes. Start it with: docker compose run --rm traffic
  traffic:
    <<: *image
    profiles: [traffic]
    entrypoint: [bash, /opt/swarmdns/config/demo/traffic.sh, "${TRAFFIC_SECONDS:-300}", "n1:53", "n2:53", "n3:53", "n4:53", "n5:53"]
    init: true
    networks: [swarm]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

networks:
  swarm:

volumes:
  n1:
  n2:
  n3:
  n4:
  n5:
  # The bootstrap secret.
  bootstrap:
