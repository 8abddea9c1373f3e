package io.swarmdns.transport;

import io.netty.channel.Channel;
import io.netty.channel.IoEventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.system.pki.CertificateValidity;
import io.swarmdns.transport.core.ConnectionLimits;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendOptions;
import io.swarmdns.transport.core.HttpOptions;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.LinuxUdpSocket;
import io.swarmdns.transport.core.Listener;
import io.swarmdns.transport.core.LocalAddresses;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.NettyChannels;
import io.swarmdns.transport.core.OpenFileLimit;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.transport.core.SocketAddressText;
import io.swarmdns.transport.core.TlsOptions;
import io.swarmdns.transport.core.TrustedProxies;
import io.swarmdns.transport.http.HttpVersionDetector;
import io.swarmdns.transport.tcp.ConnectionTable;
import io.swarmdns.transport.tcp.NativeTcpContext;
import io.swarmdns.transport.tcp.NativeTcpListener;
import io.swarmdns.transport.tcp.StreamProtocol;
import io.swarmdns.transport.tcp.StreamServer;
import io.swarmdns.transport.tcp.StreamService;
import io.swarmdns.transport.tls.DoqServer;
import io.swarmdns.transport.tls.TlsIdentity;
import io.swarmdns.transport.udp.DatagramRing;
import io.swarmdns.transport.udp.NativeUdpListener;
import io.swarmdns.transport.udp.NettyUdpHandler;
import io.swarmdns.transport.xdp.XdpFrontend;
import io.swarmdns.zone.answer.Responder;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Owns all DNS sockets of the daemon and the event loops that serve them.
///
/// Thread-safe. [#drain] and [#close] block, and must not be called from an event loop.
public final class Frontends implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Frontends.class);
  private static final Duration DRAIN_POLL = Duration.ofMillis(10);
  private static final Duration SHUTDOWN_MAX = Duration.ofSeconds(5);

  /// For port 0, the kernel chooses a port that is free for TCP, but may be in use for UDP.
  private static final int ANY_PORT_ATTEMPTS = 10;

  private final FrontendOptions options;
  private final IoTransport transport;
  private final NettyChannels channels;
  private final MultiThreadIoEventLoopGroup group;
  private final ExecutorService handshakeExecutor;

  /// The name prefix of the event loop threads.
  public static final String LOOP_NAME = "dns-loop";

  private final List<DnsEventLoop> loops = new ArrayList<>();
  private final List<ConnectionTable> tables = new ArrayList<>();
  private final List<Listener> udp = new ArrayList<>();
  private final List<List<NativeUdpListener>> nativeUdpByLoop = new ArrayList<>();
  private final List<Listener> tcp = new ArrayList<>();
  private final List<Listener> tls = new ArrayList<>();
  private final List<Listener> https = new ArrayList<>();
  private final List<Listener> quic = new ArrayList<>();
  private final List<TlsIdentity> identities = new ArrayList<>();

  private final Relay relay;
  private final Runnable onLoopFailure;
  private volatile Optional<XdpFrontend> xdp = Optional.empty();
  private final TaskMonitor xdpHealth = new TaskMonitor("XDP");
  private volatile boolean closing;

  private Frontends(FrontendOptions wanted, Relay relay, Runnable onLoopFailure)
      throws IOException {
    this.relay = relay;
    this.onLoopFailure = onLoopFailure;
    options = wanted.withStreams(OpenFileLimit.capConnections(wanted.streams()));
    transport = options.transport().resolve();
    channels = new NettyChannels(transport);
    group =
        new MultiThreadIoEventLoopGroup(
            options.eventLoops(), new DefaultThreadFactory(LOOP_NAME), channels.ioHandlers());
    // Use at most half of the processors, so that a flood of TLS handshakes cannot starve UDP.
    int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    handshakeExecutor =
        Executors.newFixedThreadPool(threads, new DefaultThreadFactory("tls", true));
  }

  /// Opens all sockets and starts answering queries. On failure, all sockets are closed again.
  ///
  /// @param responders creates the query engine of each event loop, on that loop's thread; [#close]
  ///   closes the engines
  /// @param taps creates the tap of each event loop
  /// @param relay receives the queries that only other nodes can answer
  /// @param onLoopFailure runs if an event loop terminates unexpectedly, leaving its sockets open
  ///   but unread
  /// @throws IOException if an address cannot be bound (a [BindException] that names the address),
  ///   a TLS file is unusable, or the transport is not supported on this system
  public static Frontends start(
      FrontendOptions options,
      Supplier<Responder> responders,
      Supplier<MessageTap> taps,
      Relay relay,
      Runnable onLoopFailure)
      throws IOException {
    boolean isAnyPort = options.listen().stream().anyMatch(address -> address.getPort() == 0);
    for (int attempt = 1; ; attempt++) {
      Frontends frontends = new Frontends(options, relay, onLoopFailure);
      try {
        frontends.open(responders, taps);
        return frontends;
      } catch (IOException | RuntimeException e) {
        frontends.close();
        if (!isAnyPort || !(e instanceof BindException) || attempt == ANY_PORT_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /// Validates the TLS certificate and key by loading them as [#start] would.
  ///
  /// @throws IOException if they are unreadable or invalid
  public static void requireUsable(TlsOptions tls) throws IOException {
    var _ = new TlsIdentity(tls, Runnable::run);
  }

  private void open(Supplier<Responder> responders, Supplier<MessageTap> taps) throws IOException {
    ConnectionLimits limits = new ConnectionLimits(options.streams());
    for (EventExecutor executor : group) {
      IoEventLoop eventLoop = (IoEventLoop) executor;
      Responder responder = eventLoop.submit(responders::get).syncUninterruptibly().getNow();
      DnsEventLoop loop = new DnsEventLoop(eventLoop, responder, relay, taps.get());
      loops.add(loop);
      tables.add(new ConnectionTable(loop, limits, options.streams(), options.eventLoops()));
      var _ = eventLoop.terminationFuture().addListener(_ -> onLoopTerminated());
    }
    List<Endpoint> bound = openStreams(tcpOpener(), options.listen(), tcp);
    openUdp(bound);
    if (!options.tls().listen().isEmpty()) {
      openTls();
    }
    LOG.info(
        "answering queries with {} event loops (transport {}) on UDP {}, TCP {}, TLS {}",
        loops.size(),
        transport,
        SocketAddressText.of(udpAddresses()),
        SocketAddressText.of(tcpAddresses()),
        SocketAddressText.of(tlsAddresses()));
    if (!options.proxy().listeners().isEmpty()) {
      LOG.info(
          "requiring PROXY protocol headers from the configured proxies on {}",
          SocketAddressText.of(options.proxy().listeners()));
    }
    if (!options.https().listen().isEmpty()) {
      openHttps(options.https());
    }
    if (!options.quic().isEmpty()) {
      openQuic();
    }
    if (!options.udp().xdpInterfaces().isEmpty()) {
      xdp = XdpFrontend.start(options.udp(), nativeUdpByLoop, xdpHealth);
    }
  }

  private void onLoopTerminated() {
    if (!closing) {
      LOG.error(
          "an event loop has terminated unexpectedly, so its sockets no longer answer queries");
      onLoopFailure.run();
    }
  }

  /// A bound address, and the proxies that use the PROXY protocol there.
  private record Endpoint(InetSocketAddress address, TrustedProxies proxies) {}

  /// Opens a listening socket for stream connections.
  @FunctionalInterface
  private interface StreamOpener {
    /// @param loop the index of the event loop that accepts the connections
    Listener open(int loop, InetSocketAddress address, TrustedProxies proxies) throws IOException;
  }

  private StreamOpener tcpOpener() {
    if (transport != IoTransport.NATIVE) {
      return nettyOpener(StreamProtocol.TCP, channel -> {});
    }
    List<NativeTcpContext> streams =
        services(StreamProtocol.TCP).entrySet().stream()
            .map(service -> new NativeTcpContext(service.getKey(), service.getValue()))
            .toList();
    return (loop, address, proxies) ->
        NativeTcpListener.open(streams, streams.get(loop), address, proxies);
  }

  private StreamOpener nettyOpener(StreamProtocol protocol, Consumer<Channel> prepare) {
    StreamServer server =
        new StreamServer(protocol, services(protocol), prepare, channels, options.streams());
    return (loop, address, proxies) ->
        server.open(loops.get(loop).eventLoop(), group, address, proxies);
  }

  private Map<IoEventLoop, StreamService> services(StreamProtocol protocol) {
    Map<IoEventLoop, StreamService> services = new LinkedHashMap<>();
    for (int i = 0; i < loops.size(); i++) {
      DnsEventLoop loop = loops.get(i);
      services.put(
          loop.eventLoop(), new StreamService(loop, protocol, tables.get(i), options.streams()));
    }
    return services;
  }

  /// Opens a listening socket for each address.
  ///
  /// @return the bound addresses with their actual ports; wildcards are expanded if the UDP
  ///   transport requires that
  private List<Endpoint> openStreams(
      StreamOpener opener, List<InetSocketAddress> addresses, List<Listener> listeners)
      throws IOException {
    List<Endpoint> bound = new ArrayList<>();
    for (InetSocketAddress configured : addresses) {
      int port = configured.getPort();
      TrustedProxies proxies = options.proxy().at(configured);
      for (InetSocketAddress address : LocalAddresses.of(configured, transport)) {
        Listener listener =
            opener.open(
                listeners.size() % loops.size(),
                new InetSocketAddress(address.getAddress(), port),
                proxies);
        listeners.add(listener);
        port = listener.address().getPort();
        bound.add(new Endpoint(new InetSocketAddress(address.getAddress(), port), proxies));
      }
    }
    if (bound.isEmpty()) {
      throw new IOException(
          "cannot listen on "
              + SocketAddressText.of(addresses)
              + ": this machine has no matching address");
    }
    return bound;
  }

  /// Opens the UDP sockets. Call this method after binding the TCP sockets, because only a TCP bind
  /// reliably fails if another daemon uses the same address.
  private void openUdp(List<Endpoint> endpoints) throws IOException {
    for (Endpoint endpoint : endpoints) {
      switch (transport) {
        case NATIVE -> LinuxUdpSocket.requireFree(endpoint.address());
        case NETTY -> NettyUdpHandler.requireFree(endpoint.address());
        default -> {} // without SO_REUSEPORT the kernel refuses a second socket
      }
    }
    if (transport == IoTransport.NATIVE) {
      openNativeUdp(endpoints);
    } else {
      openNettyUdp(endpoints);
    }
  }

  private void openNativeUdp(List<Endpoint> endpoints) throws IOException {
    boolean gsoEnabled =
        options.udp().segmentation() && LinuxUdpSocket.supportsGso(endpoints.getFirst().address());
    for (DnsEventLoop loop : loops) {
      DatagramRing ring = new DatagramRing(gsoEnabled);
      nativeUdpByLoop.add(new ArrayList<>());
      for (Endpoint at : endpoints) {
        var opened = NativeUdpListener.open(loop, ring, at.address(), options.udp(), at.proxies());
        udp.add(opened);
        nativeUdpByLoop.getLast().add(opened);
        if (udp.size() == 1) {
          LinuxUdpSocket.reportBuffers(opened.fd(), options.udp());
        }
      }
    }
  }

  private void openNettyUdp(List<Endpoint> endpoints) throws IOException {
    for (int i = 0; i < endpoints.size(); i++) {
      Endpoint at = endpoints.get(i);
      List<DnsEventLoop> serving =
          channels.supportsReusePort() ? loops : List.of(loops.get(i % loops.size()));
      for (DnsEventLoop loop : serving) {
        udp.add(NettyUdpHandler.open(loop, channels, at.address(), options.udp(), at.proxies()));
      }
    }
  }

  private void openTls() throws IOException {
    var identity = identity(options.tls(), TlsIdentity.Profile.DOT);
    openStreams(nettyOpener(StreamProtocol.TLS, identity::secure), options.tls().listen(), tls);
  }

  private void openHttps(HttpOptions http) throws IOException {
    Consumer<Channel> secure =
        http.tls().isPresent()
            ? identity(http.tls().get(), TlsIdentity.Profile.DOH)::secure
            : _ -> {};
    openStreams(
        nettyOpener(
            StreamProtocol.HTTPS,
            secure.andThen(channel -> channel.pipeline().addLast(new HttpVersionDetector(http)))),
        http.listen(),
        https);
    LOG.info(
        "serving DNS over HTTPS at /dns-query, {} TLS, on {}",
        http.tls().isPresent() ? "with" : "without",
        SocketAddressText.of(addresses(https)));
  }

  private void openQuic() throws IOException {
    var server =
        new DoqServer(
            identity(options.tls(), TlsIdentity.Profile.DOQ),
            new ConnectionLimits(options.streams()),
            options);
    var services = List.copyOf(services(StreamProtocol.QUIC).entrySet());
    for (var configured : options.quic()) {
      for (var address : LocalAddresses.of(configured, IoTransport.NETTY)) {
        var loop = services.get(quic.size() % services.size());
        quic.add(server.open(loop.getKey(), loop.getValue(), channels, address));
      }
    }
    LOG.info("serving DNS over QUIC on {}", SocketAddressText.of(addresses(quic)));
  }

  private TlsIdentity identity(TlsOptions wanted, TlsIdentity.Profile use) throws IOException {
    identities.add(new TlsIdentity(wanted, handshakeExecutor, use).watchFiles(group));
    return identities.getLast();
  }

  public List<CertificateValidity> certificates() {
    return identities.stream().map(TlsIdentity::validity).toList();
  }

  public Optional<TaskFailure> xdpFailure() {
    return xdpHealth.failure();
  }

  /// Reloads the TLS certificates and keys immediately. They are also reloaded automatically when
  /// their files change ([TlsOptions#certificatePoll]).
  ///
  /// @throws IOException if a certificate or key is unusable; the previous one stays in use
  public void reloadCertificate() throws IOException {
    for (var identity : identities) {
      identity.reload();
    }
  }

  /// Returns the transport in use, which is never [IoTransport#AUTO].
  public IoTransport transport() {
    return transport;
  }

  /// Returns the counters of each event loop.
  public List<FrontendCounters> counters() {
    return loops.stream().map(DnsEventLoop::counters).toList();
  }

  /// Returns the bound UDP addresses, with their actual ports.
  public List<InetSocketAddress> udpAddresses() {
    return addresses(udp);
  }

  /// Returns the bound TCP addresses, with their actual ports.
  public List<InetSocketAddress> tcpAddresses() {
    return addresses(tcp);
  }

  /// Returns the bound TLS addresses, with their actual ports.
  public List<InetSocketAddress> tlsAddresses() {
    return addresses(tls);
  }

  private static List<InetSocketAddress> addresses(List<Listener> listeners) {
    return listeners.stream().map(Listener::address).distinct().toList();
  }

  /// Shuts down gracefully: stops listening, answers the queries already received, lets connections
  /// finish their pending work, and then closes everything. A UDP client that is waiting for a
  /// relayed response does not receive it, and must retry.
  ///
  /// @param timeout the maximum time to wait for connections to finish
  public void drain(Duration timeout) {
    long start = System.nanoTime();
    stopListening();
    for (int i = 0; i < loops.size(); i++) {
      loops.get(i).eventLoop().submit(tables.get(i)::drain).syncUninterruptibly();
    }
    while (hasConnections() && System.nanoTime() - start < timeout.toNanos()) {
      try {
        Thread.sleep(DRAIN_POLL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    close();
  }

  /// Returns the event loops. Only tests use this method.
  public List<DnsEventLoop> loops() {
    return loops;
  }

  private boolean hasConnections() {
    for (int i = 0; i < loops.size(); i++) {
      if (!loops.get(i).eventLoop().submit(tables.get(i)::isEmpty).syncUninterruptibly().getNow()) {
        return true;
      }
    }
    return false;
  }

  private void stopListening() {
    xdp.ifPresent(XdpFrontend::close);
    List<Listener> all = new ArrayList<>(tcp);
    all.addAll(tls);
    all.addAll(https);
    all.addAll(quic);
    all.addAll(udp);
    all.stream().map(Listener::stop).toList().forEach(stopped -> stopped.awaitUninterruptibly());
  }

  /// Closes all sockets and event loops immediately. Idempotent.
  @Override
  public void close() {
    closing = true;
    if (!group.isShuttingDown()) {
      stopListening();
      for (int i = 0; i < loops.size(); i++) {
        loops.get(i).eventLoop().submit(tables.get(i)::closeAll).awaitUninterruptibly();
      }
      var _ = group.shutdownGracefully(0, SHUTDOWN_MAX.toSeconds(), TimeUnit.SECONDS);
    }
    group.terminationFuture().awaitUninterruptibly();
    handshakeExecutor.shutdown();
    loops.forEach(DnsEventLoop::closeEngine);
  }
}
