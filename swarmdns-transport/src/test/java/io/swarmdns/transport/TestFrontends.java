package io.swarmdns.transport;

import io.swarmdns.transport.core.FrontendOptions;
import io.swarmdns.transport.core.HttpOptions;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.ProxyOptions;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.transport.core.TlsOptions;
import io.swarmdns.transport.core.UdpOptions;
import io.swarmdns.zone.answer.Responder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The options of the listeners in a test.
public record TestFrontends(FrontendOptions options) {
  /// Selects UDP and TCP on the given addresses.
  public static TestFrontends on(InetSocketAddress... listen) {
    var timeout = Duration.ofSeconds(5);
    return new TestFrontends(
        new FrontendOptions(
            List.of(listen),
            IoTransport.AUTO,
            Runtime.getRuntime().availableProcessors(),
            new UdpOptions(16 << 20, 4 << 20, true, List.of(), true),
            TestStreams.DEFAULTS,
            new TlsOptions(
                List.of(),
                new TlsOptions.SelfSigned("localhost"),
                TlsOptions.Engine.AUTO,
                timeout,
                TlsOptions.CERTIFICATE_POLL_DEFAULT),
            new HttpOptions(List.of(), Optional.empty(), List.of(), List.of()),
            List.of(),
            new ProxyOptions(List.of(), List.of())));
  }

  public TestFrontends withTransport(IoTransport transport) {
    return new TestFrontends(
        new FrontendOptions(
            options.listen(),
            transport,
            options.eventLoops(),
            options.udp(),
            options.streams(),
            options.tls(),
            options.https(),
            options.quic(),
            options.proxy()));
  }

  public TestFrontends withEventLoops(int eventLoops) {
    return new TestFrontends(
        new FrontendOptions(
            options.listen(),
            options.transport(),
            eventLoops,
            options.udp(),
            options.streams(),
            options.tls(),
            options.https(),
            options.quic(),
            options.proxy()));
  }

  public TestFrontends withStreams(StreamOptions streams) {
    return new TestFrontends(options.withStreams(streams));
  }

  public TestFrontends withTls(TlsOptions tls) {
    return new TestFrontends(
        new FrontendOptions(
            options.listen(),
            options.transport(),
            options.eventLoops(),
            options.udp(),
            options.streams(),
            tls,
            options.https(),
            options.quic(),
            options.proxy()));
  }

  public TestFrontends withProxy(ProxyOptions proxy) {
    return new TestFrontends(
        new FrontendOptions(
            options.listen(),
            options.transport(),
            options.eventLoops(),
            options.udp(),
            options.streams(),
            options.tls(),
            options.https(),
            options.quic(),
            proxy));
  }

  public Frontends start(Supplier<Responder> responders, Relay relay, Runnable onLoopFailure)
      throws IOException {
    return Frontends.start(options, responders, () -> new MessageTap() {}, relay, onLoopFailure);
  }
}
