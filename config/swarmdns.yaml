# SwarmDNS configuration.
#
# Every key is here, commented out, with its default. Relative paths start at this file's
# directory. The environment variable named with a key overrides it (lists: separated by
# commas). Check a changed file with: swarmdnsd check-config FILE

# This node.
node:
  # The node's name in logs and metrics; empty: the host's name.
  # [text of at most 255 characters] SWARMDNS_NODE_NAME
  #name: ""

  # Where the node keeps all that it has: its identity, its log with the zones, backups, the
  # image of zone files. One directory per node; a second node on it is refused. With this file
  # in /etc/swarmdns the default is /var/lib/swarmdns/data.
  # [path] SWARMDNS_NODE_DATA_DIRECTORY
  #data-directory: data

# Where plain DNS is answered, over UDP and TCP.
listen:
  # Addresses to answer on. Answers leave from the address that was asked, on the two wildcards
  # too.
  # [list of: IP address, with :port if not 53] SWARMDNS_LISTEN_ADDRESSES
  #addresses: [0.0.0.0, "::"]

  # How UDP and TCP reach the kernel: native is system calls of our own (Linux), netty is epoll
  # without them (Linux), nio works everywhere, auto takes the first that this machine has.
  # [auto or native or netty or nio] SWARMDNS_LISTEN_TRANSPORT
  #transport: auto

  # Threads that answer, each with a socket of its own per address; 0: one per core.
  # [whole number from 0 to 1024] SWARMDNS_LISTEN_EVENT_LOOPS
  #event-loops: 0

  # Kernel's receive buffer per UDP socket; cut at net.core.rmem_max without CAP_NET_ADMIN.
  # [bytes, or KiB, MiB, GiB; from 4KiB to 1024MiB] SWARMDNS_LISTEN_RECEIVE_BUFFER
  #receive-buffer: 16MiB

  # Kernel's send buffer per UDP socket; cut at net.core.wmem_max without CAP_NET_ADMIN.
  # [bytes, or KiB, MiB, GiB; from 4KiB to 1024MiB] SWARMDNS_LISTEN_SEND_BUFFER
  #send-buffer: 4MiB

  # Answers of one length to one port, as a load balancer's, leave as one message, which the
  # kernel or the network card cuts up (UDP GSO). Turn it off for a card that cannot.
  # [true or false] SWARMDNS_LISTEN_SEGMENTATION
  #segmentation: true

# DNS over TCP (RFC 7766, RFC 9210). The limits hold for TLS connections too.
tcp:
  # Connections open at once, over all clients. When full, the one idle for longest makes room.
  # [whole number from 1 to 1000000] SWARMDNS_TCP_CONNECTIONS_MAX
  #connections-max: 10000

  # Concurrent connections from one client network; further ones are closed immediately.
  # [whole number from 1 to 1000000] SWARMDNS_TCP_CONNECTIONS_PER_CLIENT_MAX
  #connections-per-client-max: 100

  # Bits of an IPv4 address that make a client network.
  # [whole number from 1 to 32] SWARMDNS_TCP_IPV4_PREFIX_LENGTH
  #ipv4-prefix-length: 32

  # Bits of an IPv6 address that make a client network.
  # [whole number from 1 to 128] SWARMDNS_TCP_IPV6_PREFIX_LENGTH
  #ipv6-prefix-length: 64

  # A connection without a whole query for so long is closed, and so is one whose client does
  # not read its answers. Announced by EDNS TCP keepalive (RFC 7828).
  # [time in ms, s, m, h or d; from 100ms to 3600s] SWARMDNS_TCP_IDLE_TIMEOUT
  #idle-timeout: 10s

  # Queries after which a connection is closed; 0: no limit.
  # [whole number from 0 to 1000000000] SWARMDNS_TCP_QUERIES_PER_CONNECTION_MAX
  #queries-per-connection-max: 0

  # Answers waiting for a slow client, above which no more of its queries are read.
  # [bytes, or KiB, MiB, GiB; from 1KiB to 16MiB] SWARMDNS_TCP_WRITE_BUFFER
  #write-buffer: 64KiB

  # What all connections together may make the node hold: parts of messages, and answers that
  # wait for slow clients. When full, those that hold more than their share are closed. Keep it
  # below half of the JVM's -Xmx.
  # [bytes, or KiB, MiB, GiB; from 1MiB to 1024MiB] SWARMDNS_TCP_BUFFERS_MAX
  #buffers-max: 128MiB

# DNS over TLS (RFC 7858).
tls:
  # Whether TLS is answered.
  # [true or false] SWARMDNS_TLS_ENABLED
  #enabled: false

  # Addresses to answer on.
  # [list of: IP address, with :port if not 853] SWARMDNS_TLS_ADDRESSES
  #addresses: [0.0.0.0, "::"]

  # Certificate chain in PEM, the server's own first. Read again within seconds when the file
  # changes. Empty: a self-signed one is made at each start, good for trying out only.
  # [path, or empty for none] SWARMDNS_TLS_CERTIFICATE
  #certificate: ""

  # The certificate's private key in PEM (PKCS#8), readable by nobody else. Needed when there is
  # a certificate.
  # [path, or empty for none] SWARMDNS_TLS_PRIVATE_KEY
  #private-key: ""

  # What encrypts: openssl takes half the time for a handshake, jdk works everywhere, auto takes
  # openssl where it can be loaded and the key is not RSA.
  # [auto or openssl or jdk] SWARMDNS_TLS_ENGINE
  #engine: auto

  # A client that has not finished the handshake by then is disconnected.
  # [time in ms, s, m, h or d; from 100ms to 60s] SWARMDNS_TLS_HANDSHAKE_TIMEOUT
  #handshake-timeout: 5s

# DNS over HTTPS (RFC 8484), at /dns-query. The limits under 'tcp' count.
doh:
  # Whether it is answered.
  # [true or false] SWARMDNS_DOH_ENABLED
  #enabled: false

  # Addresses to listen on.
  # [list of: IP address, with :port if not 443] SWARMDNS_DOH_ADDRESSES
  #addresses: [0.0.0.0, "::"]

  # Networks that clients may be in.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_DOH_ALLOW
  #allow: [0.0.0.0/0, "::/0"]

  # Networks of proxies, whose X-Forwarded-For says who the client is.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_DOH_PROXIES
  #proxies: []

  # Whether it is HTTPS; auto: unless it is on loopback alone, without a certificate.
  # [auto or always or never] SWARMDNS_DOH_TLS
  #tls: auto

  # As tls.certificate. Empty: that one.
  # [path, or empty for none] SWARMDNS_DOH_CERTIFICATE
  #certificate: ""

  # As tls.private-key.
  # [path, or empty for none] SWARMDNS_DOH_PRIVATE_KEY
  #private-key: ""

# DNS over QUIC (RFC 9250), with the certificate under 'tls' and the limits under 'tcp'.
doq:
  # Whether QUIC is answered.
  # [true or false] SWARMDNS_DOQ_ENABLED
  #enabled: false

  # Addresses to answer on; a wildcard stands for those that there are at the start.
  # [list of: IP address, with :port if not 853] SWARMDNS_DOQ_ADDRESSES
  #addresses: [0.0.0.0, "::"]

# PowerDNS' HTTP API, and the web page. Keys: swarmctl api-key create.
api:
  # Whether it is answered.
  # [true or false] SWARMDNS_API_ENABLED
  #enabled: false

  # Addresses to listen on.
  # [list of: IP address, with :port if not 8081] SWARMDNS_API_ADDRESSES
  #addresses: [127.0.0.1]

  # Networks that clients may be in.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_API_ALLOW
  #allow: [0.0.0.0/0, "::/0"]

  # Networks of proxies, whose X-Forwarded-For says who the client is.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_API_PROXIES
  #proxies: []

  # Whether it is HTTPS; auto: unless it is on loopback alone, without a certificate.
  # [auto or always or never] SWARMDNS_API_TLS
  #tls: auto

  # As tls.certificate. Empty: that one.
  # [path, or empty for none] SWARMDNS_API_CERTIFICATE
  #certificate: ""

  # As tls.private-key.
  # [path, or empty for none] SWARMDNS_API_PRIVATE_KEY
  #private-key: ""

  # Where browsers find the page, for swarmctl web. Empty: at the first address.
  # [text of at most 1000 characters] SWARMDNS_API_URL
  #url: ""

  # Whether browsers are asked for an administrator's certificate, to sign in with.
  # [true or false] SWARMDNS_API_CLIENT_CERTIFICATES
  #client-certificates: false

  # Of one key at this node; further ones get status 429.
  # [whole number from 1 to 1000000] SWARMDNS_API_REQUESTS_PER_SECOND
  #requests-per-second: 1000

# Signing in to the page by OpenID Connect. Register the page's own URL for redirects.
openid:
  # The provider's URL, as its tokens name it. Empty: nobody signs in this way.
  # [text of at most 1000 characters] SWARMDNS_OPENID_ISSUER
  #issuer: ""

  # What the provider calls the page.
  # [text of at most 1000 characters] SWARMDNS_OPENID_CLIENT_ID
  #client-id: swarmdns

  # Has the client's secret. Empty: it is a public client.
  # [path, or empty for none] SWARMDNS_OPENID_CLIENT_SECRET_FILE
  #client-secret-file: ""

  # What is asked for; some providers name groups only with 'groups'.
  # [text of at most 1000 characters] SWARMDNS_OPENID_SCOPES
  #scopes: "openid email"

  # Who may do everything: verified e-mail addresses, group:NAME or subject:ID.
  # [list of: text of at most 255 characters] SWARMDNS_OPENID_OWNERS
  #owners: []

  # Who may edit all zones.
  # [list of: text of at most 255 characters] SWARMDNS_OPENID_EDITORS
  #editors: []

  # Who may look.
  # [list of: text of at most 255 characters] SWARMDNS_OPENID_READERS
  #readers: []

# /nic/update, by which routers set their addresses (dyndns2).
dyndns:
  # Whether it is answered.
  # [true or false] SWARMDNS_DYNDNS_ENABLED
  #enabled: false

  # Addresses to listen on.
  # [list of: IP address, with :port if not 8245] SWARMDNS_DYNDNS_ADDRESSES
  #addresses: [0.0.0.0, "::"]

  # Networks that clients may be in.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_DYNDNS_ALLOW
  #allow: [0.0.0.0/0, "::/0"]

  # Networks of proxies, whose X-Forwarded-For says who the client is.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_DYNDNS_PROXIES
  #proxies: []

  # Whether it is HTTPS; auto: unless it is on loopback alone, without a certificate.
  # [auto or always or never] SWARMDNS_DYNDNS_TLS
  #tls: auto

  # As tls.certificate. Empty: that one.
  # [path, or empty for none] SWARMDNS_DYNDNS_CERTIFICATE
  #certificate: ""

  # As tls.private-key.
  # [path, or empty for none] SWARMDNS_DYNDNS_PRIVATE_KEY
  #private-key: ""

# The zones this node answers for.
zones:
  # Directory of zone files (RFC 1035); example.test.zone holds example.test. Read again on
  # SIGHUP. $INCLUDE takes names relative to it, or to the file that has it.
  # [path] SWARMDNS_ZONES_DIRECTORY
  #directory: zones

  # Other directories that $INCLUDE may read from.
  # [list of: path] SWARMDNS_ZONES_INCLUDE_DIRECTORIES
  #include-directories: []

  # What follows the zone's name in a file's name; other files are not zones. "*" takes names of
  # other servers, too: db.example.org, example.org.db, example.org.hosts, example.org.
  # [text of at most 32 characters] SWARMDNS_ZONES_SUFFIX
  #suffix: .zone

  # Zones read at the same time; 0: one per core.
  # [whole number from 0 to 1024] SWARMDNS_ZONES_LOAD_THREADS
  #load-threads: 0

  # Whether zones are kept in the data directory as they lie in memory, so that a restart
  # answers at once with those whose files have not changed.
  # [true or false] SWARMDNS_ZONES_IMAGE_CACHE
  #image-cache: true

# The swarm this node belongs to, once swarmdnsd init or swarmdnsd join has been run.
swarm:
  # IP address or name at which the other nodes reach this one. Empty: the address that
  # swarmdnsd init or swarmdnsd join has found, and told.
  # [text of at most 255 characters] SWARMDNS_SWARM_ADDRESS
  #address: ""

  # IP address to listen on for other nodes, if it is not the one they use: behind address
  # translation, or 0.0.0.0 in a container. Empty: the address.
  # [text of at most 255 characters] SWARMDNS_SWARM_BIND
  #bind: ""

  # The first of some TCP ports: this one for swarmctl and for machines that join, the next for
  # membership, edits and queries between nodes, the third for the replicated log. The log of
  # placement group n, where there is one, is on the port n behind that.
  # [whole number from 1 to 65469] SWARMDNS_SWARM_PORT
  #port: 7530

  # Where the node is: what fails together far away from what does not. Voters are spread.
  # [text of at most 63 characters] SWARMDNS_SWARM_REGION
  #region: default

  # Which part of the region: rack, availability zone; empty: none.
  # [text of at most 63 characters] SWARMDNS_SWARM_ZONE_LABEL
  #zone-label: ""

  # How soon a silent node is taken for dead: lan for nodes a few milliseconds apart, wan for up
  # to 100 ms. The same on all nodes.
  # [lan or wan] SWARMDNS_SWARM_PROFILE
  #profile: lan

  # Peers to look for, as address:port (their port above), beside those this node knows from
  # joining and from before.
  # [list of: text of at most 255 characters] SWARMDNS_SWARM_SEEDS
  #seeds: []

  # Unix socket for swarmctl on this machine: whoever may open that of a primary may do
  # everything. Empty: admin.sock in the data directory; with this file in /etc/swarmdns, in
  # /run/swarmdns, if that directory is there.
  # [text of at most 100 characters] SWARMDNS_SWARM_ADMIN_SOCKET
  #admin-socket: ""

  # Whether the files in zones.directory are followed: their differences are edits of the swarm,
  # and these zones refuse other edits. One node should.
  # [true or false] SWARMDNS_SWARM_FOLLOW
  #follow: false

  # Free space in the data directory below which edits are refused.
  # [bytes, or KiB, MiB, GiB; from 1MiB to 1024MiB] SWARMDNS_SWARM_DISK_FREE_MIN
  #disk-free-min: 256MiB

  # Lets swarmdnsd run found a cluster, join it, or replace a member whose disk was lost,
  # without init and join. Use the same values on all nodes.
  bootstrap:
    # Every node that may join, including this one, such as ns1.example.net or
    # n3=192.0.2.3/witness. NAME defaults to the first label of a host name, PORT to swarm.port,
    # and ROLE to primary. Empty: bootstrap is off.
    # [list of: [NAME=]HOST[:PORT][/ROLE]] SWARMDNS_SWARM_BOOTSTRAP_PEERS
    #peers: []

    # Names or hosts of the peers that must all be running and empty before a cluster is
    # founded. Empty: all peers.
    # [list of: text of at most 255 characters] SWARMDNS_SWARM_BOOTSTRAP_FOUNDERS
    #founders: []

    # File with the shared secret (openssl rand -hex 32), or up to four, one on each line,
    # during a rotation. Changes to the file take effect at once.
    # [path, or empty for none] SWARMDNS_SWARM_BOOTSTRAP_SECRET_FILE
    #secret-file: ""

    # Whether a new cluster may be founded. Set it to false once the cluster exists: the loss of
    # every disk looks like a first installation.
    # [true or false] SWARMDNS_SWARM_BOOTSTRAP_FOUND
    #found: true

# Queries that this node cannot answer itself go to a node of its swarm that can. Of no meaning
# for a node alone.
relay:
  # Queries passed on for clients whose address may be forged: by UDP, without a valid cookie.
  # Clients beyond it are asked to come by TCP, so that a flood stays here.
  # [whole number from 0 to 10000000] SWARMDNS_RELAY_UNPROVEN_PER_SECOND
  #unproven-per-second: 20000

  # The share of one core that other nodes' queries may take here.
  # [whole number from 1 to 100] SWARMDNS_RELAY_CORE_PERCENT
  #core-percent: 25

  # How many of the nodes that could answer are compared for each query; the one with the
  # strongest trail gets it. 1 chooses at random.
  # [whole number from 1 to 128] SWARMDNS_RELAY_COMPARED_PEERS
  #compared-peers: 128

# Zones that go to other DNS servers and come from them.
transfers:
  # Where this node's messages to secondaries and primaries come from, which accept them from
  # known addresses: at most one of IPv4 and one of IPv6. None: the system chooses.
  # [list of: IP address] SWARMDNS_TRANSFERS_SOURCE_ADDRESSES
  #source-addresses: []

# The device (HSM, by PKCS #11) that has keys of zones which the swarm signs. All primaries
# share its keys.
signing:
  # The library that came with the device, such as /usr/lib/softhsm/libsofthsm2.so. Empty: no
  # device.
  # [path, or empty for none] SWARMDNS_SIGNING_DEVICE_LIBRARY
  #device-library: ""

  # The label of the token, which is the part of the device that has the keys.
  # [text of at most 32 characters] SWARMDNS_SIGNING_DEVICE_TOKEN
  #device-token: ""

  # File with the PIN of the token's user, to be read by nobody else. Read whenever the node
  # logs in; a wrong one is tried once.
  # [path, or empty for none] SWARMDNS_SIGNING_DEVICE_PIN_FILE
  #device-pin-file: ""

# Encrypted backups of all zones, once swarmctl backup recipients add has said who can open
# them. The same on all nodes of a swarm.
backup:
  # How old the newest backup becomes before there is another one, if anything has changed.
  # Edits are saved behind it all the time; when these have grown to a fifth of it, another one
  # is made, too.
  # [time in ms, s, m, h or d; from 10s to 2592000s] SWARMDNS_BACKUP_EVERY
  #every: 1d

  # How long after an edit it is saved on the nodes that have the newest backup, together with
  # all that was edited meanwhile.
  # [time in ms, s, m, h or d; from 10ms to 600s] SWARMDNS_BACKUP_JOURNAL_DELAY
  #journal-delay: 250ms

  # How many nodes keep each backup, in as many regions as there are.
  # [whole number from 1 to 9] SWARMDNS_BACKUP_COPIES
  #copies: 3

  # Where each backup goes beside nodes: directories that all nodes have mounted, and buckets of
  # stores that speak S3. docs/backup.md has the options.
  # [list of: path, or s3://BUCKET/PREFIX?endpoint=URL] SWARMDNS_BACKUP_VAULTS
  #vaults: []

  # What this node saves of its own files each day, beside this one: files, directories, and
  # what commands write, such as "pg_dump dns > dns.sql".
  # [list of: path, or COMMAND > NAME] SWARMDNS_BACKUP_INCLUDE
  #include: []

  # For how long all backups are kept. Each node keeps to these times by its own clock, and the
  # newest backup stays in any case.
  # [time in ms, s, m, h or d; from 3600s to 3153600000s] SWARMDNS_BACKUP_KEEP_ALL
  #keep-all: 1d

  # For how long the last backup of each day is kept.
  # [time in ms, s, m, h or d; from 0s to 3153600000s] SWARMDNS_BACKUP_KEEP_DAILY
  #keep-daily: 30d

  # For how long the last backup of each week is kept.
  # [time in ms, s, m, h or d; from 0s to 3153600000s] SWARMDNS_BACKUP_KEEP_WEEKLY
  #keep-weekly: 90d

  # For how long the last backup of each 30 days is kept.
  # [time in ms, s, m, h or d; from 0s to 3153600000s] SWARMDNS_BACKUP_KEEP_MONTHLY
  #keep-monthly: 365d

  # What all backups on this node may take, its own and those of others. Further ones are
  # refused then: older ones never make room for them before their time.
  # [GiB or TiB, or 0 for no limit] SWARMDNS_BACKUP_QUOTA
  #quota: 0

  # How often a node reads again all that it keeps. What is damaged it gets again from others.
  # [time in ms, s, m, h or d; from 60s to 31536000s] SWARMDNS_BACKUP_SCRUB_EVERY
  #scrub-every: 7d

# What answers look like.
answers:
  # Largest answer over UDP, whatever the client offers; 1232 is never fragmented (DNS Flag Day
  # 2020).
  # [bytes, or KiB, MiB, GiB; from 512 to 4KiB] SWARMDNS_ANSWERS_UDP_SIZE_MAX
  #udp-size-max: 1232

  # Answer to ANY: minimal gives one RRset over UDP (RFC 8482), full gives all.
  # [minimal or full] SWARMDNS_ANSWERS_ANY
  #any: minimal

  # How far aliases are followed: to the edge of their zone, as resolvers expect it, or through
  # all zones of this server, for clients that do not go on by themselves.
  # [zone or server] SWARMDNS_ANSWERS_ALIASES
  #aliases: zone

  # Name server identifier (RFC 5001), sent to clients that ask for it; empty: none.
  # [text of at most 128 characters] SWARMDNS_ANSWERS_NSID
  #nsid: ""

  # Answer to CH TXT version.bind and version.server; empty: refused.
  # [text of at most 255 characters] SWARMDNS_ANSWERS_VERSION
  #version: SwarmDNS

  # Answer to CH TXT id.server and hostname.bind (RFC 4892); empty: refused.
  # [text of at most 255 characters] SWARMDNS_ANSWERS_IDENTITY
  #identity: ""

# DNS cookies (RFC 7873, RFC 9018).
cookies:
  # Whether clients that send a cookie get one. A client with a valid one is not rate limited.
  # [true or false] SWARMDNS_COOKIES_ENABLED
  #enabled: true

  # File of secrets, 32 hexadecimal digits a line: the first makes cookies, all are accepted, so
  # that a new one can be rolled out to all nodes of an anycast address before it is used. Read
  # again on SIGHUP. Empty: the nodes of a swarm share secrets and change them weekly; a node
  # alone makes one at each start.
  # [path, or empty for none] SWARMDNS_COOKIES_SECRET_FILE
  #secret-file: ""

# Response rate limiting against reflected floods: answers of one kind to one client network.
# UDP without a valid cookie only.
rate-limit:
  # Whether answers are limited.
  # [true or false] SWARMDNS_RATE_LIMIT_ENABLED
  #enabled: true

  # Positive answers for one name, relayed queries for one zone, a second; 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_ANSWERS_PER_SECOND
  #answers-per-second: 200

  # Referrals to one delegation, a second; 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_REFERRALS_PER_SECOND
  #referrals-per-second: 200

  # Answers from one zone that a name has no such data, a second; 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_NODATA_PER_SECOND
  #nodata-per-second: 200

  # Answers from one zone that a name does not exist, a second; 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_NXDOMAIN_PER_SECOND
  #nxdomain-per-second: 200

  # Errors such as REFUSED and FORMERR, a second; 0: no limit.
  # [whole number from 0 to 1000000] SWARMDNS_RATE_LIMIT_ERRORS_PER_SECOND
  #errors-per-second: 200

  # Every so many limited answers, one is sent truncated or with a cookie, so that a real client
  # gets through by TCP; 0: none, 1: all.
  # [whole number from 0 to 100] SWARMDNS_RATE_LIMIT_SLIP
  #slip: 2

  # Bits of an IPv4 address that make a client network.
  # [whole number from 8 to 32] SWARMDNS_RATE_LIMIT_IPV4_PREFIX_LENGTH
  #ipv4-prefix-length: 24

  # Bits of an IPv6 address that make a client network.
  # [whole number from 16 to 64] SWARMDNS_RATE_LIMIT_IPV6_PREFIX_LENGTH
  #ipv6-prefix-length: 56

  # Memory for counting, fixed at the start, over all event loops.
  # [bytes, or KiB, MiB, GiB; from 64KiB to 1024MiB] SWARMDNS_RATE_LIMIT_TABLE_SIZE
  #table-size: 16MiB

  # Client networks that are never limited.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_RATE_LIMIT_EXEMPT
  #exempt: [127.0.0.0/8, "::1"]

# Metrics for Prometheus at /metrics and the node's health at /health, over HTTP.
metrics:
  # Whether the endpoint runs.
  # [true or false] SWARMDNS_METRICS_ENABLED
  #enabled: true

  # Address to listen on. There is no login: keep it where only your monitoring gets.
  # [IP address, with :port if not 9153] SWARMDNS_METRICS_ADDRESS
  #address: "127.0.0.1:9153"

# A line per query, for finding out what a client or a zone sees.
query-log:
  # Whether queries are logged.
  # [true or false] SWARMDNS_QUERY_LOG_ENABLED
  #enabled: false

  # Where they are written. With this file in /etc/swarmdns the default is
  # /var/log/swarmdns/queries.log, if that directory is there.
  # [path] SWARMDNS_QUERY_LOG_FILE
  #file: queries.log

  # text for people, json for log collectors (one object a line).
  # [text or json] SWARMDNS_QUERY_LOG_FORMAT
  #format: text

  # Size at which the file gets .1 behind its name, and a new one is begun.
  # [bytes, or KiB, MiB, GiB; from 4KiB to 1024MiB] SWARMDNS_QUERY_LOG_FILE_SIZE_MAX
  #file-size-max: 64MiB

  # Old files that are kept, .1 the youngest.
  # [whole number from 0 to 1000] SWARMDNS_QUERY_LOG_FILES_KEPT
  #files-kept: 4

  # Only queries from these networks; empty: from everywhere.
  # [list of: network such as 192.0.2.0/24 or 2001:db8::/32] SWARMDNS_QUERY_LOG_CLIENTS
  #clients: []

  # Only queries for names in these zones; empty: for all names.
  # [list of: domain name] SWARMDNS_QUERY_LOG_ZONES
  #zones: []

  # Lines written a second; what is more is counted, not written, so that logging never slows
  # answering.
  # [whole number from 1 to 1000000] SWARMDNS_QUERY_LOG_LINES_PER_SECOND_MAX
  #lines-per-second-max: 10000

# The node's own log, on standard error.
log:
  # Least severity that is logged.
  # [debug or info or warn or error] SWARMDNS_LOG_LEVEL
  #level: info

  # text for people, json for log collectors (one object a line).
  # [text or json] SWARMDNS_LOG_FORMAT
  #format: text
