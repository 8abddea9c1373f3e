# SwarmDNS configuration.
#
# This file lists every key, commented out, with its default. Relative paths are resolved
# against this file's directory. The environment variable shown with each key overrides the
# key; separate list elements with commas. After editing, run: swarmdnsd check-config FILE

# Name, data directory and shutdown of this node.
node:
  # Name of this node in logs and metrics. Empty: the host name.
  # [text of at most 255 characters] SWARMDNS_NODE_NAME
  #name: ""

  # Directory for all state of the node: its identity, the replicated log with the zones,
  # backups and the zone image cache. Each node needs its own directory; a second node on the
  # same directory does not start. If this file is in /etc/swarmdns, the default is
  # /var/lib/swarmdns/data.
  # [path] SWARMDNS_NODE_DATA_DIRECTORY
  #data-directory: data

  # How long the node keeps working after SIGTERM while /ready and /serving return 503, so that
  # load balancers stop sending queries first. The service manager must wait 30 seconds longer
  # than this.
  # [duration in ms, s, m, h or d, from 0s to 600s] SWARMDNS_NODE_SHUTDOWN_DELAY
  #shutdown-delay: 0s

# Unencrypted DNS over UDP and TCP.
listen:
  # Addresses to listen on. A response is always sent from the address that received the query,
  # even with the wildcards 0.0.0.0 and ::.
  # [list of: IP address with optional :port, default port 53] SWARMDNS_LISTEN_ADDRESSES
  #addresses: [0.0.0.0, "::"]

  # Network I/O implementation for UDP and TCP. native uses direct system calls (Linux), netty
  # uses Netty's epoll channels (Linux), and nio works on every system. auto selects the first
  # of these that is available.
  # [auto or native or netty or nio] SWARMDNS_LISTEN_TRANSPORT
  #transport: auto

  # Number of threads that answer queries. Each has its own UDP socket for every address. 0: one
  # thread per core.
  # [whole number from 0 to 1024] SWARMDNS_LISTEN_EVENT_LOOPS
  #event-loops: 0

  # Kernel receive buffer of each UDP socket. Limited to net.core.rmem_max unless the node has
  # CAP_NET_ADMIN.
  # [size in bytes, KiB, MiB or GiB, from 4KiB to 1024MiB] SWARMDNS_LISTEN_RECEIVE_BUFFER
  #receive-buffer: 16MiB

  # Kernel send buffer of each UDP socket. Limited to net.core.wmem_max unless the node has
  # CAP_NET_ADMIN.
  # [size in bytes, KiB, MiB or GiB, from 4KiB to 1024MiB] SWARMDNS_LISTEN_SEND_BUFFER
  #send-buffer: 4MiB

  # Whether to use UDP segmentation offload (GSO): responses of equal length to the same client
  # port, such as a load balancer's, are sent as one message that the kernel or network card
  # splits. Disable this if the network card does not handle GSO correctly.
  # [true or false] SWARMDNS_LISTEN_SEGMENTATION
  #segmentation: true

  # PROXY protocol version 2 for UDP, TCP and TLS, with which a proxy such as dnsdist or HAProxy
  # passes on the address of its client.
  proxy-protocol:
    # Entries of listen.addresses and tls.addresses on which the proxies must send a header.
    # Empty: the PROXY protocol is disabled.
    # [list of: IP address with optional :port, default port 53]
    # SWARMDNS_LISTEN_PROXY_PROTOCOL_ADDRESSES
    #addresses: []

    # Source addresses of the proxies. These hosts can claim any client address. Messages from
    # other sources are treated as ordinary DNS.
    # [list of: network such as 192.0.2.0/24 or 2001:db8::/32]
    # SWARMDNS_LISTEN_PROXY_PROTOCOL_PROXIES
    #proxies: []

  # AF_XDP (Linux): faster UDP that bypasses the kernel's network stack. See docs/xdp.md.
  xdp:
    # Network interfaces on which UDP queries for listen.addresses are answered through XDP.
    # Firewalls and tcpdump do not see these packets. Empty: XDP is disabled.
    # [list of: text of at most 15 characters] SWARMDNS_LISTEN_XDP_INTERFACES
    #interfaces: []

    # Whether to use zero-copy mode if the driver supports it. false forces copy mode, which is
    # slower but avoids faults in the zero-copy code of a driver.
    # [true or false] SWARMDNS_LISTEN_XDP_ZERO_COPY
    #zero-copy: true

# DNS over TCP (RFC 7766, RFC 9210). These limits also apply to TLS connections.
tcp:
  # Maximum concurrent connections from all clients. At the limit, the longest-idle connection
  # is closed to make room for a new one.
  # [whole number from 1 to 1000000] SWARMDNS_TCP_CONNECTIONS_MAX
  #connections-max: 10000

  # Maximum concurrent connections from one client network. Further connections are closed
  # immediately.
  # [whole number from 1 to 1000000] SWARMDNS_TCP_CONNECTIONS_PER_CLIENT_MAX
  #connections-per-client-max: 100

  # Prefix length that groups IPv4 clients into one network for connections-per-client-max.
  # [whole number from 1 to 32] SWARMDNS_TCP_IPV4_PREFIX_LENGTH
  #ipv4-prefix-length: 32

  # Prefix length that groups IPv6 clients into one network for connections-per-client-max.
  # [whole number from 1 to 128] SWARMDNS_TCP_IPV6_PREFIX_LENGTH
  #ipv6-prefix-length: 64

  # A connection is closed if no complete query arrives for this long, or if the client does not
  # read its responses for this long. Announced to clients with EDNS TCP keepalive (RFC 7828).
  # [duration in ms, s, m, h or d, from 100ms to 3600s] SWARMDNS_TCP_IDLE_TIMEOUT
  #idle-timeout: 10s

  # Number of queries after which a connection is closed. 0: no limit.
  # [whole number from 0 to 1000000000] SWARMDNS_TCP_QUERIES_PER_CONNECTION_MAX
  #queries-per-connection-max: 0

  # Maximum size of the unsent responses of one connection. Above this size, the node stops
  # reading queries from that connection.
  # [size in bytes, KiB, MiB or GiB, from 1KiB to 16MiB] SWARMDNS_TCP_WRITE_BUFFER
  #write-buffer: 64KiB

  # Total memory for partial messages and unsent responses of all connections. At the limit,
  # connections that use more than an equal share are closed. Keep this below half of the JVM's
  # -Xmx.
  # [size in bytes, KiB, MiB or GiB, from 1MiB to 1024MiB] SWARMDNS_TCP_BUFFERS_MAX
  #buffers-max: 128MiB

# DNS over TLS (RFC 7858).
tls:
  # Whether DNS over TLS is enabled.
  # [true or false] SWARMDNS_TLS_ENABLED
  #enabled: false

  # Addresses to listen on.
  # [list of: IP address with optional :port, default port 853] SWARMDNS_TLS_ADDRESSES
  #addresses: [0.0.0.0, "::"]

  # Certificate chain in PEM format, starting with the server's certificate. Reloaded within
  # seconds when the file changes. Empty: a self-signed certificate is generated at each start,
  # which is suitable only for testing.
  # [path, or empty for none] SWARMDNS_TLS_CERTIFICATE
  #certificate: ""

  # Private key of the certificate in PEM format (PKCS #8). Only the node's user should be able
  # to read it. Required if a certificate is set.
  # [path, or empty for none] SWARMDNS_TLS_PRIVATE_KEY
  #private-key: ""

  # TLS implementation. openssl completes handshakes in half the time, and jdk works on every
  # system. auto selects openssl if its library can be loaded and the key is an elliptic-curve
  # key.
  # [auto or openssl or jdk] SWARMDNS_TLS_ENGINE
  #engine: auto

  # Time that a client has to complete the TLS handshake before it is disconnected.
  # [duration in ms, s, m, h or d, from 100ms to 60s] SWARMDNS_TLS_HANDSHAKE_TIMEOUT
  #handshake-timeout: 5s

# DNS over HTTPS (RFC 8484) at /dns-query. The connection limits under 'tcp' apply.
doh:
  # Whether this service is enabled.
  # [true or false] SWARMDNS_DOH_ENABLED
  #enabled: false

  # Addresses to listen on.
  # [list of: IP address with optional :port, default port 443] SWARMDNS_DOH_ADDRESSES
  #addresses: [0.0.0.0, "::"]

  # Client networks that may use this service.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_DOH_ALLOW
  #allow: [0.0.0.0/0, "::/0"]

  # Networks of trusted reverse proxies. For requests from these networks, the client address is
  # taken from the X-Forwarded-For header.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_DOH_PROXIES
  #proxies: []

  # Whether to use HTTPS. auto uses HTTPS unless all addresses are loopback addresses and this
  # section sets no certificate.
  # [auto or always or never] SWARMDNS_DOH_TLS
  #tls: auto

  # Certificate chain for this service, in the same format as tls.certificate. Empty:
  # tls.certificate is used.
  # [path, or empty for none] SWARMDNS_DOH_CERTIFICATE
  #certificate: ""

  # Private key of this service's certificate, in the same format as tls.private-key.
  # [path, or empty for none] SWARMDNS_DOH_PRIVATE_KEY
  #private-key: ""

# DNS over QUIC (RFC 9250). Uses the certificate under 'tls' and the connection limits under
# 'tcp'.
doq:
  # Whether DNS over QUIC is enabled.
  # [true or false] SWARMDNS_DOQ_ENABLED
  #enabled: false

  # Addresses to listen on. A wildcard covers only the addresses that the machine has when the
  # node starts.
  # [list of: IP address with optional :port, default port 853] SWARMDNS_DOQ_ADDRESSES
  #addresses: [0.0.0.0, "::"]

# The PowerDNS-compatible HTTP API and the web page. Create API keys with swarmctl api-key
# create.
api:
  # Whether this service is enabled.
  # [true or false] SWARMDNS_API_ENABLED
  #enabled: false

  # Addresses to listen on.
  # [list of: IP address with optional :port, default port 8081] SWARMDNS_API_ADDRESSES
  #addresses: [127.0.0.1]

  # Client networks that may use this service.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_API_ALLOW
  #allow: [0.0.0.0/0, "::/0"]

  # Networks of trusted reverse proxies. For requests from these networks, the client address is
  # taken from the X-Forwarded-For header.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_API_PROXIES
  #proxies: []

  # Whether to use HTTPS. auto uses HTTPS unless all addresses are loopback addresses and this
  # section sets no certificate.
  # [auto or always or never] SWARMDNS_API_TLS
  #tls: auto

  # Certificate chain for this service, in the same format as tls.certificate. Empty:
  # tls.certificate is used.
  # [path, or empty for none] SWARMDNS_API_CERTIFICATE
  #certificate: ""

  # Private key of this service's certificate, in the same format as tls.private-key.
  # [path, or empty for none] SWARMDNS_API_PRIVATE_KEY
  #private-key: ""

  # URL at which browsers reach the web page; swarmctl web uses it. Empty: derived from the
  # first listen address.
  # [text of at most 1000 characters] SWARMDNS_API_URL
  #url: ""

  # Whether browsers are asked for a TLS client certificate, so that administrators can sign in
  # with their certificates.
  # [true or false] SWARMDNS_API_CLIENT_CERTIFICATES
  #client-certificates: false

  # Maximum requests per second for each API key at this node. Further requests receive HTTP
  # status 429.
  # [whole number from 1 to 1000000] SWARMDNS_API_REQUESTS_PER_SECOND
  #requests-per-second: 1000

  # Origins whose scripts may call the API from a browser (CORS). They still need an API key.
  # [list of: origin such as https://panel.example.org, or "*" for all]
  # SWARMDNS_API_CORS_ORIGINS
  #cors-origins: []

# Sign-in to the web page with OpenID Connect. Register the URL of the web page as the redirect
# URI at the provider.
openid:
  # Issuer URL of the provider, exactly as it appears in the provider's tokens. Empty: OpenID
  # Connect is disabled.
  # [text of at most 1000 characters] SWARMDNS_OPENID_ISSUER
  #issuer: ""

  # Client ID under which the web page is registered at the provider.
  # [text of at most 1000 characters] SWARMDNS_OPENID_CLIENT_ID
  #client-id: swarmdns

  # File that contains the client secret. Empty: the node acts as a public client.
  # [path, or empty for none] SWARMDNS_OPENID_CLIENT_SECRET_FILE
  #client-secret-file: ""

  # PEM file with the CAs that verify the provider's TLS certificate. Empty: the system's CAs.
  # [path, or empty for none] SWARMDNS_OPENID_CA_FILE
  #ca-file: ""

  # Scopes to request. Some providers report group membership only if the scope 'groups' is
  # included.
  # [text of at most 1000 characters] SWARMDNS_OPENID_SCOPES
  #scopes: "openid email"

  # Whether e-mail addresses count even if the claim email_verified is missing or false. Enable
  # this only if users cannot choose their own addresses. With Entra ID, use roles or groups.
  # [true or false] SWARMDNS_OPENID_TRUST_EMAIL
  #trust-email: false

  # Users with full access. Each entry is a verified e-mail address, group:NAME, role:NAME or
  # subject:ID.
  # [list of: text of at most 255 characters] SWARMDNS_OPENID_OWNERS
  #owners: []

  # Users who may edit all zones. Same format as owners.
  # [list of: text of at most 255 characters] SWARMDNS_OPENID_EDITORS
  #editors: []

  # Users with read-only access. Same format as owners.
  # [list of: text of at most 255 characters] SWARMDNS_OPENID_READERS
  #readers: []

# The dyndns2 protocol at /nic/update, which routers use to update their address records.
dyndns:
  # Whether this service is enabled.
  # [true or false] SWARMDNS_DYNDNS_ENABLED
  #enabled: false

  # Addresses to listen on.
  # [list of: IP address with optional :port, default port 8245] SWARMDNS_DYNDNS_ADDRESSES
  #addresses: [0.0.0.0, "::"]

  # Client networks that may use this service.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_DYNDNS_ALLOW
  #allow: [0.0.0.0/0, "::/0"]

  # Networks of trusted reverse proxies. For requests from these networks, the client address is
  # taken from the X-Forwarded-For header.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_DYNDNS_PROXIES
  #proxies: []

  # Whether to use HTTPS. auto uses HTTPS unless all addresses are loopback addresses and this
  # section sets no certificate.
  # [auto or always or never] SWARMDNS_DYNDNS_TLS
  #tls: auto

  # Certificate chain for this service, in the same format as tls.certificate. Empty:
  # tls.certificate is used.
  # [path, or empty for none] SWARMDNS_DYNDNS_CERTIFICATE
  #certificate: ""

  # Private key of this service's certificate, in the same format as tls.private-key.
  # [path, or empty for none] SWARMDNS_DYNDNS_PRIVATE_KEY
  #private-key: ""

# Zone files that this node loads and serves.
zones:
  # Directory of zone files (RFC 1035). The file example.test.zone holds the zone example.test,
  # and @.zone or ..zone holds the root zone. Reloaded on SIGHUP. $INCLUDE paths are relative to
  # this directory or to the including file.
  # [path] SWARMDNS_ZONES_DIRECTORY
  #directory: zones

  # Additional directories from which $INCLUDE may read files.
  # [list of: path] SWARMDNS_ZONES_INCLUDE_DIRECTORIES
  #include-directories: []

  # File name suffix of zone files; other files are ignored. "*" also accepts the names that
  # other DNS servers use, such as db.example.org, example.org.db, example.org.hosts and plain
  # example.org.
  # [text of at most 32 characters] SWARMDNS_ZONES_SUFFIX
  #suffix: .zone

  # Number of zone files that are loaded in parallel. 0: one per core.
  # [whole number from 0 to 1024] SWARMDNS_ZONES_LOAD_THREADS
  #load-threads: 0

  # Whether loaded zones are cached in the data directory in their in-memory format. After a
  # restart, zones whose files have not changed are then served immediately. So are the large
  # zones of a cluster.
  # [true or false] SWARMDNS_ZONES_IMAGE_CACHE
  #image-cache: true

# Cluster settings. They apply once this node has created or joined a cluster.
swarm:
  # IP address or host name at which other nodes reach this node. Empty: the address that
  # swarmdnsd init or swarmdnsd join detected.
  # [text of at most 255 characters] SWARMDNS_SWARM_ADDRESS
  #address: ""

  # IP address to listen on for other nodes, if it differs from swarm.address: for example
  # behind NAT, or 0.0.0.0 in a container. Empty: swarm.address, or the wildcard address if the
  # node's address was detected automatically or is a name for 127.0.1.1.
  # [text of at most 255 characters] SWARMDNS_SWARM_BIND
  #bind: ""

  # First of the node's consecutive TCP ports. This port serves swarmctl and joining machines.
  # Port + 1 carries gossip, changes and relayed queries between nodes. Port + 2 + n carries the
  # replicated log of placement group n; every node has group 0.
  # [whole number from 1 to 65469] SWARMDNS_SWARM_PORT
  #port: 7530

  # Region of this node: a site or other failure domain whose nodes may fail together. Voters
  # are spread across regions.
  # [text of at most 63 characters] SWARMDNS_SWARM_REGION
  #region: default

  # Location within the region, such as a rack or an availability zone. Empty: none.
  # [text of at most 63 characters] SWARMDNS_SWARM_ZONE_LABEL
  #zone-label: ""

  # Timeouts for detecting a failed node: lan for nodes a few milliseconds apart, wan for up to
  # 100 ms. Use the same value on all nodes.
  # [lan or wan] SWARMDNS_SWARM_PROFILE
  #profile: lan

  # Additional nodes to contact, as address:port, where port is their swarm.port + 1. The node
  # also contacts the peers that it knows from joining and from earlier runs.
  # [list of: text of at most 255 characters] SWARMDNS_SWARM_SEEDS
  #seeds: []

  # Unix socket for swarmctl on this machine. On a primary node, anyone who can open the socket
  # has full administrative access. Empty: admin.sock in the data directory, or in /run/swarmdns
  # if that directory exists and this file is in /etc/swarmdns.
  # [text of at most 100 characters] SWARMDNS_SWARM_ADMIN_SOCKET
  #admin-socket: ""

  # Whether the cluster's zones follow the files in this node's zones.directory. Changes in the
  # files are then applied to the cluster, and those zones reject other changes except DNS
  # UPDATE. Normally, enable this on only one node.
  # [true or false] SWARMDNS_SWARM_FOLLOW
  #follow: false

  # Minimum free disk space in the data directory. Below this limit, changes are rejected.
  # [size in bytes, KiB, MiB or GiB, from 1MiB to 1024MiB] SWARMDNS_SWARM_DISK_FREE_MIN
  #disk-free-min: 256MiB

  # Lets swarmdnsd run create a cluster, join it, or replace a member whose disk was lost,
  # without swarmdnsd init and swarmdnsd join. Use the same values on all nodes.
  bootstrap:
    # Every node that may join, including this one, such as ns1.example.net or
    # n3=192.0.2.3/witness. NAME defaults to the first label of the host name, PORT to
    # swarm.port, and ROLE to primary. Empty: bootstrap is disabled.
    # [list of: [NAME=]HOST[:PORT][/ROLE]] SWARMDNS_SWARM_BOOTSTRAP_PEERS
    #peers: []

    # Names or hosts of the peers that must all be running, with empty data directories, before
    # a new cluster is created. Empty: all peers.
    # [list of: text of at most 255 characters] SWARMDNS_SWARM_BOOTSTRAP_FOUNDERS
    #founders: []

    # File with the secret that all nodes share (generate one with: openssl rand -hex 32).
    # During a rotation it may hold up to four secrets, one per line. Changes to the file take
    # effect immediately.
    # [path, or empty for none] SWARMDNS_SWARM_BOOTSTRAP_SECRET_FILE
    #secret-file: ""

    # Whether bootstrap may create a new cluster. Set this to false once the cluster exists,
    # because the loss of all disks looks the same as a first installation.
    # [true or false] SWARMDNS_SWARM_BOOTSTRAP_FOUND
    #found: true

    # File with the number of nodes that an orchestrator such as Kubernetes runs, counted from
    # the start of peers. Later peers are removed from the cluster once they are gone. Only the
    # founders vote, unless a file with the added suffix .voters contains 5. A removed node
    # rejoins when it starts. Changes to the files take effect immediately. Empty: nodes are
    # removed only by swarmctl node remove.
    # [path, or empty for none] SWARMDNS_SWARM_BOOTSTRAP_SIZE_FILE
    #size-file: ""

# Queries that this node cannot answer are relayed to another node of the cluster. These
# settings have no effect on a standalone node.
relay:
  # Maximum queries per second that are relayed for clients whose address could be spoofed (UDP
  # without a valid cookie). Above the limit, such clients are told to retry over TCP, so that a
  # flood does not spread to other nodes.
  # [whole number from 0 to 10000000] SWARMDNS_RELAY_UNPROVEN_PER_SECOND
  #unproven-per-second: 20000

  # Maximum processor time that this node spends on queries relayed by other nodes, in percent
  # of one core.
  # [whole number from 1 to 100] SWARMDNS_RELAY_CORE_PERCENT
  #core-percent: 25

  # Number of candidate nodes compared for each relayed query. The candidate with the highest
  # pheromone weight (its routing score, see swarmctl trail show) receives the query. 1 selects
  # a node at random.
  # [whole number from 1 to 128] SWARMDNS_RELAY_COMPARED_PEERS
  #compared-peers: 128

  # Whether /serving and /ready fail while this node reaches neither a holder of some zones nor
  # a majority of the voters. This also withdraws the last survivor of an outage. If false, they
  # fail only while the node can answer for no zone.
  # [true or false] SWARMDNS_RELAY_WITHDRAW_IN_MINORITY
  #withdraw-in-minority: false

# Zone transfers to and from other DNS servers.
transfers:
  # Source addresses of this node's requests to primary and secondary servers, for servers that
  # accept requests only from known addresses. At most one IPv4 and one IPv6 address. Empty: the
  # operating system chooses.
  # [list of: IP address] SWARMDNS_TRANSFERS_SOURCE_ADDRESSES
  #source-addresses: []

# Hardware security module (HSM, PKCS #11) that stores DNSSEC keys for zones that the cluster
# signs. All primary nodes must have access to the same keys.
signing:
  # PKCS #11 library of the HSM, such as /usr/lib/softhsm/libsofthsm2.so. Empty: no HSM is used.
  # [path, or empty for none] SWARMDNS_SIGNING_DEVICE_LIBRARY
  #device-library: ""

  # Label of the PKCS #11 token (the partition of the HSM) that holds the keys.
  # [text of at most 32 characters] SWARMDNS_SIGNING_DEVICE_TOKEN
  #device-token: ""

  # File with the user PIN of the token. Only the node's user should be able to read it. The
  # file is read at every login to the HSM, and a wrong PIN is tried only once.
  # [path, or empty for none] SWARMDNS_SIGNING_DEVICE_PIN_FILE
  #device-pin-file: ""

# Encrypted backups of all zones. Backups start once you add a recipient (a key that can decrypt
# them) with swarmctl backup recipients add. Use the same values on all nodes.
backup:
  # Interval between backups; no backup is made if nothing has changed. Between backups, changes
  # are saved continuously to a journal. A new backup is also made when the journal reaches one
  # fifth of the backup's size.
  # [duration in ms, s, m, h or d, from 10s to 30d] SWARMDNS_BACKUP_EVERY
  #every: 1d

  # Delay before a change is saved to the journal on the nodes that store the newest backup. All
  # changes made during the delay are saved together.
  # [duration in ms, s, m, h or d, from 10ms to 600s] SWARMDNS_BACKUP_JOURNAL_DELAY
  #journal-delay: 250ms

  # Number of nodes that store each backup. The copies are spread over as many regions as
  # possible.
  # [whole number from 1 to 9] SWARMDNS_BACKUP_COPIES
  #copies: 3

  # Additional locations for every backup, besides the nodes: directories that are mounted on
  # all nodes, or S3-compatible buckets. See docs/backup.md for the options.
  # [list of: path, or s3://BUCKET/PREFIX?endpoint=URL] SWARMDNS_BACKUP_VAULTS
  #vaults: []

  # Local data that this node backs up, at the interval backup.every, in addition to its
  # configuration file: files, directories, or the output of commands such as "pg_dump dns >
  # dns.sql".
  # [list of: path, or COMMAND > NAME] SWARMDNS_BACKUP_INCLUDE
  #include: []

  # How long every backup is kept. Each node applies the keep-* periods by its own clock. The
  # newest backup is never deleted.
  # [duration in ms, s, m, h or d, from 3600s to 36500d] SWARMDNS_BACKUP_KEEP_ALL
  #keep-all: 1d

  # How long the last backup of each day is kept.
  # [duration in ms, s, m, h or d, from 0s to 36500d] SWARMDNS_BACKUP_KEEP_DAILY
  #keep-daily: 30d

  # How long the last backup of each week is kept.
  # [duration in ms, s, m, h or d, from 0s to 36500d] SWARMDNS_BACKUP_KEEP_WEEKLY
  #keep-weekly: 90d

  # How long the last backup of each 30-day period is kept.
  # [duration in ms, s, m, h or d, from 0s to 36500d] SWARMDNS_BACKUP_KEEP_MONTHLY
  #keep-monthly: 365d

  # Maximum disk space for backups on this node, including copies of other nodes' backups. At
  # the limit, new backups are rejected; older backups are not deleted early to make room.
  # [size in GiB or TiB, or 0 for no limit] SWARMDNS_BACKUP_QUOTA
  #quota: 0

  # Interval at which each node's backups and each external vault are read in full. Damaged
  # objects are replaced with copies from other vaults.
  # [duration in ms, s, m, h or d, from 60s to 365d] SWARMDNS_BACKUP_SCRUB_EVERY
  #scrub-every: 7d

# Size and content of DNS responses.
answers:
  # Maximum size of a UDP response, even if the client advertises a larger size. 1232 bytes
  # avoids IP fragmentation (DNS Flag Day 2020).
  # [size in bytes, KiB, MiB or GiB, from 512 to 4KiB] SWARMDNS_ANSWERS_UDP_SIZE_MAX
  #udp-size-max: 1232

  # Response to queries of type ANY: minimal returns one RRset over UDP (RFC 8482); full returns
  # all RRsets.
  # [minimal or full] SWARMDNS_ANSWERS_ANY
  #any: minimal

  # How far CNAME and DNAME chains are followed. zone stops at the zone boundary, as resolvers
  # expect. server continues through all zones on this node, for clients that do not follow
  # aliases themselves.
  # [zone or server] SWARMDNS_ANSWERS_ALIASES
  #aliases: zone

  # Whether the records of A and AAAA RRsets are rotated (round robin), so that each address
  # comes first equally often. Zone transfers are not affected.
  # [true or false] SWARMDNS_ANSWERS_ROTATE
  #rotate: false

  # Name server identifier (NSID, RFC 5001), sent to clients that request it. Empty: no NSID is
  # sent.
  # [text of at most 128 characters] SWARMDNS_ANSWERS_NSID
  #nsid: ""

  # Answer to CH TXT queries for version.bind and version.server. Empty: these queries are
  # refused.
  # [text of at most 255 characters] SWARMDNS_ANSWERS_VERSION
  #version: SwarmDNS

  # Answer to CH TXT queries for id.server and hostname.bind (RFC 4892). Empty: these queries
  # are refused.
  # [text of at most 255 characters] SWARMDNS_ANSWERS_IDENTITY
  #identity: ""

# Health checks of the targets in pools.
health:
  # Networks in which health checks may connect to any address and port. Elsewhere, checks of
  # loopback, link-local and multicast addresses and of the cluster's control ports are refused.
  # Checks created with a zone-scoped key never reach more than public addresses. Use the same
  # value on all nodes.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_HEALTH_ALLOW_NETWORKS
  #allow-networks: []

  # PEM file with the CAs that verify the certificates of targets in TLS and HTTPS checks.
  # Empty: the system's CAs.
  # [path, or empty for none] SWARMDNS_HEALTH_CA_FILE
  #ca-file: ""

# Geolocation of clients for steering policies.
geo:
  # MMDB file that maps networks to continents, countries and subdivisions. The file is reloaded
  # when it changes. Use the same file on all nodes. Empty: geographic conditions match no
  # client.
  # [path, or empty for none] SWARMDNS_GEO_DATABASE
  #database: ""

  # Resolvers whose EDNS Client Subnet option is used for steering. Other queries are steered by
  # their source address. Empty: the option is never used. Use the same value on all nodes.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_GEO_CLIENT_SUBNET_FROM
  #client-subnet-from: [0.0.0.0/0, "::/0"]

# Resolution of host names outside the cluster.
alias:
  # Recursive resolvers for the targets of ALIAS records and for host names in health checks.
  # Empty: the resolvers in /etc/resolv.conf.
  # [list of: IP address with optional :port, default port 53] SWARMDNS_ALIAS_RESOLVERS
  #resolvers: []

# DNS cookies (RFC 7873, RFC 9018).
cookies:
  # Whether the node returns a server cookie to clients that send a cookie. Clients with a valid
  # cookie are exempt from rate limiting.
  # [true or false] SWARMDNS_COOKIES_ENABLED
  #enabled: true

  # File with cookie secrets, one per line, each 32 hexadecimal digits. The first secret creates
  # cookies and all secrets are accepted, so you can distribute a new secret to all nodes of an
  # anycast address before using it. Reloaded on SIGHUP. Empty: the nodes of a cluster share
  # secrets and rotate them weekly, and a standalone node generates a secret at each start.
  # [path, or empty for none] SWARMDNS_COOKIES_SECRET_FILE
  #secret-file: ""

# Response rate limiting (RRL) against reflection attacks. Each limit applies to one client
# network. Responses are limited only over UDP and without a valid DNS cookie.
rate-limit:
  # Whether response rate limiting is enabled.
  # [true or false] SWARMDNS_RATE_LIMIT_ENABLED
  #enabled: true

  # Maximum positive answers per second for one name. 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_ANSWERS_PER_SECOND
  #answers-per-second: 200

  # Maximum referrals per second for one delegation. 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_REFERRALS_PER_SECOND
  #referrals-per-second: 200

  # Maximum NODATA responses (the name exists, but not the type) per second for one zone. 0: no
  # limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_NODATA_PER_SECOND
  #nodata-per-second: 200

  # Maximum NXDOMAIN responses per second for one zone. 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_NXDOMAIN_PER_SECOND
  #nxdomain-per-second: 200

  # Maximum error responses, such as REFUSED and FORMERR, per second. 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_ERRORS_PER_SECOND
  #errors-per-second: 200

  # Maximum responses per second of all kinds and names together. 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_ALL_PER_SECOND
  #all-per-second: 0

  # Maximum new DoT, DoH and DoQ connections per second. 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_HANDSHAKES_PER_SECOND
  #handshakes-per-second: 0

  # Whether traffic above the limits of this section is only counted, as the query event
  # would_be_rate_limited.
  # [true or false] SWARMDNS_RATE_LIMIT_DRY_RUN
  #dry-run: false

  # One in this many rate-limited responses is sent truncated or with a cookie instead of being
  # dropped, so that a legitimate client can retry, for example over TCP. 0: all are dropped. 1:
  # none is dropped. Unless the value is 0, all-per-second drops nothing.
  # [whole number from 0 to 100] SWARMDNS_RATE_LIMIT_SLIP
  #slip: 2

  # Prefix length that groups IPv4 clients into one network for rate limiting.
  # [whole number from 8 to 32] SWARMDNS_RATE_LIMIT_IPV4_PREFIX_LENGTH
  #ipv4-prefix-length: 24

  # Prefix length that groups IPv6 clients into one network for rate limiting.
  # [whole number from 16 to 64] SWARMDNS_RATE_LIMIT_IPV6_PREFIX_LENGTH
  #ipv6-prefix-length: 56

  # Total memory for the rate counters of all event loops. A change requires a restart.
  # [size in bytes, KiB, MiB or GiB, from 64KiB to 1024MiB] SWARMDNS_RATE_LIMIT_TABLE_SIZE
  #table-size: 16MiB

  # Client networks that are exempt from rate limiting.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_RATE_LIMIT_EXEMPT
  #exempt: [127.0.0.0/8, "::1"]

# HTTP endpoint with Prometheus metrics at /metrics and health checks at /health and /ready.
metrics:
  # Whether the endpoint is enabled.
  # [true or false] SWARMDNS_METRICS_ENABLED
  #enabled: true

  # Address to listen on. The endpoint has no authentication, so only your monitoring system
  # should be able to reach it.
  # [IP address with optional :port, default port 9153] SWARMDNS_METRICS_ADDRESS
  #address: "127.0.0.1:9153"

# Query statistics for each zone, and the usage of each RRset; see docs/statistics.md.
statistics:
  # Whether this node records statistics. A change takes effect after a restart.
  # [true or false] SWARMDNS_STATISTICS_ENABLED
  #enabled: true

  # Memory for the traffic history, up to a quarter of the Java heap. At the limit, quiet zones
  # lose resolution.
  # [size in bytes, KiB, MiB or GiB, from 256KiB to 1024MiB] SWARMDNS_STATISTICS_MEMORY_MAX
  #memory-max: 16MiB

  # Disk space for the traffic history, including a second copy while it is saved.
  # [size in bytes, KiB, MiB or GiB, from 512KiB to 1024MiB] SWARMDNS_STATISTICS_DISK_MAX
  #disk-max: 256MiB

  # Networks whose queries are not recorded, such as monitoring systems. Use the same list on
  # all nodes.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_STATISTICS_EXCLUDE_CLIENTS
  #exclude-clients: []

  # Public zones that get their own Prometheus counters.
  # [list of: domain name] SWARMDNS_STATISTICS_METRIC_ZONES
  #metric-zones: []

# Logs one line per query, to troubleshoot particular clients or zones.
query-log:
  # Whether queries are logged.
  # [true or false] SWARMDNS_QUERY_LOG_ENABLED
  #enabled: false

  # Path of the query log. If this configuration file is in /etc/swarmdns and /var/log/swarmdns
  # exists, the default is /var/log/swarmdns/queries.log.
  # [path] SWARMDNS_QUERY_LOG_FILE
  #file: queries.log

  # Line format: text is human-readable; json writes one object per line, for log collectors.
  # [text or json] SWARMDNS_QUERY_LOG_FORMAT
  #format: text

  # Size at which the file is rotated: it is renamed with the suffix .1, and a new file is
  # started.
  # [size in bytes, KiB, MiB or GiB, from 4KiB to 1024MiB] SWARMDNS_QUERY_LOG_FILE_SIZE_MAX
  #file-size-max: 64MiB

  # Number of rotated files to keep. The suffix .1 marks the most recent one.
  # [whole number from 0 to 1000] SWARMDNS_QUERY_LOG_FILES_KEPT
  #files-kept: 4

  # Logs only queries from these networks. Empty: queries from all clients.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_QUERY_LOG_CLIENTS
  #clients: []

  # Logs only queries for names in these zones. Empty: queries for all names.
  # [list of: domain name] SWARMDNS_QUERY_LOG_ZONES
  #zones: []

  # Maximum lines written per second. Further queries are counted but not logged, so that
  # logging never slows down responses.
  # [whole number from 1 to 1000000] SWARMDNS_QUERY_LOG_LINES_PER_SECOND_MAX
  #lines-per-second-max: 10000

# Sends the DNS messages of this node's clients to a dnstap collector.
dnstap:
  # The collector's socket, or a file. TCP is not encrypted. Empty: dnstap is off.
  # [unix:PATH, tcp:ADDRESS:PORT, file:PATH, or empty] SWARMDNS_DNSTAP_SINK
  #sink: ""

  # Whether queries and other requests are sent.
  # [true or false] SWARMDNS_DNSTAP_QUERIES
  #queries: true

  # Whether responses are sent, including zone transfers.
  # [true or false] SWARMDNS_DNSTAP_RESPONSES
  #responses: true

  # The server's name in each message. Empty: the node's name.
  # [text of at most 255 characters] SWARMDNS_DNSTAP_IDENTITY
  #identity: ""

  # Size after which a file is rotated. It is also rotated at each start.
  # [size in bytes, KiB, MiB or GiB, from 4KiB to 1024MiB] SWARMDNS_DNSTAP_FILE_SIZE_MAX
  #file-size-max: 64MiB

  # Number of rotated files to keep. The suffix .1 marks the most recent one.
  # [whole number from 0 to 1000] SWARMDNS_DNSTAP_FILES_KEPT
  #files-kept: 4

# The node's log output, written to standard error.
log:
  # Minimum severity of the messages that are logged.
  # [debug or info or warn or error] SWARMDNS_LOG_LEVEL
  #level: info

  # Log format: text is human-readable; json writes one object per line, for log collectors.
  # [text or json] SWARMDNS_LOG_FORMAT
  #format: text
