package io.swarmdns.server.daemon;

import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.Room;
import io.swarmdns.cluster.backup.FileBackupScheduler;
import io.swarmdns.cluster.backup.vault.VaultMaintenance;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.stats.StatisticsFile;
import io.swarmdns.cluster.stats.StatisticsOptions;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.peer.channel.HostResolver;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.raft.ratis.RatisLogOptions.DiskReserve;
import io.swarmdns.server.config.ClusterSection;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.HttpListenerSection;
import io.swarmdns.server.config.ListenSection;
import io.swarmdns.server.config.TcpSection;
import io.swarmdns.server.config.TlsSection;
import io.swarmdns.server.zones.ZoneFileLayout;
import io.swarmdns.system.BuildInfo;
import io.swarmdns.transport.core.FrontendOptions;
import io.swarmdns.transport.core.HttpOptions;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.ProxyOptions;
import io.swarmdns.transport.core.SocketAddressText;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.transport.core.TlsOptions;
import io.swarmdns.transport.core.UdpOptions;
import io.swarmdns.zone.limit.Network;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Translates the configuration into the option types of each component, so that the components do
/// not depend on the configuration format.
///
/// @param certificate supplies the certificate for the services without certificate files
public record NodeOptions(
    Configuration configuration, Supplier<Optional<KeyStore.PrivateKeyEntry>> certificate) {
  private static final String LOOPBACK = "127.0.0.1";

  public NodeOptions(Configuration configuration) {
    this(configuration, Optional::empty);
  }

  FrontendOptions frontends() {
    ListenSection listen = configuration.listen();
    return new FrontendOptions(
        listen.addresses(),
        transport(listen.transport()),
        threadsOrCpuCount(listen.eventLoops()),
        new UdpOptions(
            listen.receiveBufferBytes(),
            listen.sendBufferBytes(),
            listen.segmentation(),
            configuration.xdp().interfaces(),
            configuration.xdp().zeroCopy()),
        streams(configuration.tcp()),
        tls(configuration.tls()),
        http(configuration.doh()),
        configuration.doq().enabled() ? configuration.doq().addresses() : List.of(),
        new ProxyOptions(
            configuration.proxy().addresses(),
            configuration.proxy().proxies().stream().map(Network::of).toList()));
  }

  HttpOptions http(HttpListenerSection port) {
    var defaults = tls(configuration.tls());
    var identity =
        port.certificate()
            .<TlsOptions.Identity>map(
                chain -> new TlsOptions.PemFiles(chain, port.privateKey().orElseThrow()))
            .orElse(defaults.identity());
    var tls =
        new TlsOptions(
            List.of(),
            identity,
            defaults.engine(),
            defaults.handshakeTimeout(),
            defaults.certificatePoll());
    return new HttpOptions(
        port.enabled() ? port.addresses() : List.of(),
        Optional.of(tls).filter(_ -> port.isEncrypted()),
        port.allow(),
        port.proxies());
  }

  /// Returns the URL of this node's web page; empty if the HTTP API is disabled.
  Optional<String> webUrl() {
    var api = configuration.api();
    var first = api.port().addresses().getFirst();
    var place =
        new ServedCertificates(this)
            .webHost()
            .filter(_ -> !first.getAddress().isLoopbackAddress())
            .or(() -> Optional.of(nodeName()).filter(_ -> first.getAddress().isAnyLocalAddress()))
            .map(host -> host + ":" + first.getPort())
            .orElse(SocketAddressText.of(first));
    var url =
        api.url().isEmpty()
            ? (api.port().isEncrypted() ? "https://" : "http://") + place
            : api.url().replaceAll("/+$", "");
    return Optional.of(url).filter(_ -> api.port().enabled());
  }

  private static IoTransport transport(ListenSection.Transport transport) {
    return switch (transport) {
      case AUTO -> IoTransport.AUTO;
      case NATIVE -> IoTransport.NATIVE;
      case NETTY -> IoTransport.NETTY;
      case NIO -> IoTransport.NIO;
    };
  }

  private static StreamOptions streams(TcpSection tcp) {
    return new StreamOptions(
        tcp.connectionsMax(),
        tcp.connectionsPerClientMax(),
        tcp.ipv4PrefixLength(),
        tcp.ipv6PrefixLength(),
        tcp.idleTimeout(),
        tcp.queriesPerConnectionMax(),
        tcp.writeBufferBytes(),
        tcp.buffersBytes());
  }

  private static TlsOptions.Engine engine(TlsSection.Engine engine) {
    return switch (engine) {
      case AUTO -> TlsOptions.Engine.AUTO;
      case OPENSSL -> TlsOptions.Engine.OPENSSL;
      case JDK -> TlsOptions.Engine.JDK;
    };
  }

  private TlsOptions tls(TlsSection tls) {
    TlsOptions.Identity identity =
        tls.certificate().isPresent()
            ? new TlsOptions.PemFiles(
                tls.certificate().orElseThrow(), tls.privateKey().orElseThrow())
            : new TlsOptions.Supplied(certificate, new TlsOptions.SelfSigned(nodeName()));
    return new TlsOptions(
        tls.enabled() ? tls.addresses() : List.of(),
        identity,
        engine(tls.engine()),
        tls.handshakeTimeout(),
        TlsOptions.CERTIFICATE_POLL_DEFAULT);
  }

  /// Returns the node's options as a cluster member.
  ///
  /// @param files the node's cluster files, which hold the address detected by `init` or `join`
  /// @throws IOException if an entry of `swarm.seeds` is not in the form host:port
  public ClusterOptions cluster(ClusterFiles files) throws IOException {
    var cluster = configuration.cluster();
    var seeds = new ArrayList<HostPort>();
    for (String seed : cluster.seeds()) {
      seeds.add(
          HostPort.parse(seed)
              .orElseThrow(() ->
                  new IOException("swarm.seeds: '" + seed + "' is not in the form address:port")));
    }
    var found = files.detectedAddress();
    var bindHost = cluster.bind().or(cluster::address).or(() -> found.map(NodeOptions::wildcard));
    var scope =
        cluster.bind().isPresent() ? PortBinder.Scope.HOST_ONLY : PortBinder.Scope.HOST_OR_WILDCARD;
    return new ClusterOptions(
        cluster.address().or(() -> found).orElse(LOOPBACK),
        new PortBinder(bindHost.orElse(LOOPBACK), scope, HostResolver.SYSTEM),
        cluster.port(),
        cluster.region(),
        cluster.zoneLabel(),
        cluster.profile() == ClusterSection.Profile.WAN,
        seeds,
        cluster.adminSocket().orElseGet(files::adminSocket),
        configuration.listen().addresses().stream().map(SocketAddressText::of).toList(),
        cluster.follow(),
        cluster.freeBytesMin(),
        configuration.signing().hsm(),
        configuration.bootstrap().plan(),
        BuildInfo.version());
  }

  /// Returns the wildcard address of the same IP family as `address`. Binding to the wildcard lets
  /// the node start even if the machine's address has changed.
  private static String wildcard(String address) {
    return address.contains(":") ? "::" : "0.0.0.0";
  }

  /// Returns the options for relaying queries between nodes.
  RelayEndpoints.Options relaying() {
    var relay = configuration.relay();
    return new RelayEndpoints.Options(
        relay.unprovenPerSecond(), relay.comparedPeers(), relay.corePercent() / 100.0);
  }

  /// Returns the options for backing up this node's own files.
  ///
  /// @param file the configuration file, which is always included
  FileBackupScheduler.Options fileBackups(Optional<Path> file) {
    var included = new ArrayList<Included>();
    file.ifPresent(path -> included.add(new Included.Files(path.toAbsolutePath().normalize())));
    included.addAll(configuration.backup().include());
    return new FileBackupScheduler.Options(
        included, configuration.backup().every(), configuration.backup().copies());
  }

  /// Returns the retention and verification options for the backups that this node stores.
  VaultMaintenance.Options vaultMaintenance() {
    var backup = configuration.backup();
    var keeping =
        new Keeping(
            backup.keepAll(), backup.keepDaily(), backup.keepWeekly(), backup.keepMonthly());
    return new VaultMaintenance.Options(keeping, backup.scrubEvery());
  }

  /// Returns the limits on the disk space that backups may use on this node.
  Room backupCapacity() {
    long quota = configuration.backup().quotaBytes();
    return new Room(backupFreeBytesMin(), quota == 0 ? Long.MAX_VALUE : quota);
  }

  /// Returns the free disk space that backups must leave. This is twice the minimum that edits
  /// require, so that a backup never causes edits to be rejected.
  private long backupFreeBytesMin() {
    return 2L * configuration.cluster().freeBytesMin();
  }

  ZoneFileLayout zoneFiles() {
    var zones = configuration.zones();
    return new ZoneFileLayout(zones.directory(), zones.includeDirectories(), zones.suffix());
  }

  int zoneLoadThreads() {
    return threadsOrCpuCount(configuration.zones().loadThreads());
  }

  /// Returns `node.name`, or the host name if that key is empty.
  String nodeName() {
    String name = configuration.node().name();
    return name.isEmpty() ? HostName.get() : name;
  }

  private static int threadsOrCpuCount(int threads) {
    return threads == 0 ? Runtime.getRuntime().availableProcessors() : threads;
  }

  /// The default name of this node in a cluster: [#nodeName] up to its first dot, in lower case.
  public String memberName() {
    String host = nodeName();
    int dot = host.indexOf('.');
    return (dot < 0 ? host : host.substring(0, dot)).toLowerCase(Locale.ROOT);
  }

  StatisticsOptions statistics() {
    var section = configuration.statistics();
    long memoryBytes = Math.min(section.memoryMaxBytes(), Runtime.getRuntime().maxMemory() / 4);
    return new StatisticsOptions(
        Math.min(memoryBytes, section.diskMaxBytes() / 2),
        section.excludeClients(),
        section.metricZones().stream().map(ZoneId::of).collect(Collectors.toUnmodifiableSet()));
  }

  StatisticsFile statisticsFile(Path dataDirectory) {
    return new StatisticsFile(
        dataDirectory.resolve("statistics"),
        () -> DiskReserve.of(configuration.cluster().freeBytesMin()).bytesOn(dataDirectory));
  }
}
