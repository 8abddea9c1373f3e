package io.swarmdns.cluster.node;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.storage.HostAddressFile;
import io.swarmdns.peer.channel.HostResolver;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.testkit.peer.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the monitor together with the resolver, the file and the ports that it supervises.
class HostNameMonitorTest {
  private static final String OWN = "ns1.example.org";
  private static final String PEER = "ns2.example.org";
  private static final String LOCAL = "127.0.0.2";
  private static final String FOREIGN = "192.0.2.1";
  private static final Duration LONG = Duration.ofHours(1);

  private final Map<String, String> dns = new ConcurrentHashMap<>();
  private final List<ServerSocket> sockets = new ArrayList<>();
  private PortBinder.Scope scope = PortBinder.Scope.HOST_OR_WILDCARD;
  private Path file;
  private int port;
  private HostResolver resolver;
  private PortBinder binder;
  private HostNameMonitor monitor;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    file = directory.resolve("host-addresses");
    port = FreePort.choose();
    restart();
  }

  private void restart() throws IOException {
    closeSockets();
    resolver = new HostResolver(this::lookUp, new HostResolver.Timeouts(LONG, LONG, LONG));
    binder = new PortBinder(OWN, scope, resolver);
    monitor = new HostNameMonitor(new HostAddressFile(file), resolver, binder);
  }

  @AfterEach
  void closeSockets() throws IOException {
    for (var socket : sockets) {
      socket.close();
    }
  }

  private List<InetAddress> lookUp(String host) throws UnknownHostException {
    var address = dns.get(host);
    if (address == null) {
      throw new UnknownHostException(host);
    }
    return List.of(InetAddress.ofLiteral(address));
  }

  private ServerSocket listen(InetSocketAddress address) throws IOException {
    var socket = new ServerSocket();
    sockets.add(socket);
    socket.bind(address);
    return socket;
  }

  private InetAddress bind() throws IOException {
    return binder.bind(port, this::listen).server().orElseThrow().getInetAddress();
  }

  private List<String> problemsAfterCheck(String... liveHosts) throws IOException {
    monitor.check(List.of(liveHosts));
    return monitor.problems().stream().map(Problem::text).toList();
  }

  @Test
  void aNodeBindsItsLastAddressUntilItsNameResolvesAgain() throws Exception {
    dns.put(OWN, LOCAL);
    assertEquals(LOCAL, bind().getHostAddress());
    assertEquals(List.of(), problemsAfterCheck());

    dns.clear();
    restart();
    assertEquals(LOCAL, bind().getHostAddress());
    assertTrue(problemsAfterCheck().getFirst().contains("so the node listens on " + LOCAL));
    assertRaised("host-name", monitor.problems());

    dns.put(OWN, LOCAL);
    assertEquals(List.of(), problemsAfterCheck());
  }

  @Test
  void aNodeWithoutALastAddressBindsTheWildcardUntilItIsRestarted() throws Exception {
    assertTrue(bind().isAnyLocalAddress());
    assertTrue(problemsAfterCheck().getFirst().contains("listens on the wildcard address"));

    dns.put(OWN, LOCAL);
    assertTrue(problemsAfterCheck().getFirst().contains("so that it listens on " + LOCAL));
  }

  @Test
  void aLastAddressThatHasLeftTheMachineIsReplacedByTheWildcard() throws Exception {
    Files.writeString(file, OWN + " " + FOREIGN + "\n");
    restart();

    assertTrue(bind().isAnyLocalAddress());
  }

  @Test
  void aNameThatResolvesToAnotherMachineIsAnError() {
    dns.put(OWN, FOREIGN);

    assertThrows(IOException.class, this::bind);
  }

  @Test
  void debiansEntryForTheMachineMeansTheWildcard() throws Exception {
    dns.put(OWN, "127.0.1.1");
    assertTrue(bind().isAnyLocalAddress());
    assertEquals(List.of(), problemsAfterCheck());

    dns.clear();
    restart();
    assertTrue(bind().isAnyLocalAddress());
  }

  @Test
  void debiansAddressIsBoundIfItIsConfiguredLiterally() throws Exception {
    binder = new PortBinder("127.0.1.1", scope, resolver);

    assertEquals("127.0.1.1", bind().getHostAddress());
  }

  @Test
  void aPortWithoutAFallbackIsBoundOnceTheNameResolves() throws Exception {
    var _ = listen(new InetSocketAddress("127.0.0.3", port)); // blocks the wildcard
    var waiting = binder.bind(port, this::listen);
    assertTrue(problemsAfterCheck().getFirst().contains("cannot listen on TCP port " + port));
    assertRaised("port-unbound", monitor.problems());

    dns.put(OWN, LOCAL);
    assertEquals(List.of(), problemsAfterCheck());
    assertEquals(LOCAL, waiting.server().orElseThrow().getInetAddress().getHostAddress());
  }

  @Test
  void aRestrictedPortWaitsForItsNameInsteadOfBindingTheWildcard() throws Exception {
    scope = PortBinder.Scope.HOST_ONLY;
    restart();
    var waiting = binder.bind(port, this::listen);
    assertTrue(problemsAfterCheck().getFirst().contains(OWN + " does not resolve"));
    assertTrue(waiting.server().isEmpty());

    dns.put(OWN, LOCAL);
    assertEquals(List.of(), problemsAfterCheck());
    assertEquals(LOCAL, waiting.server().orElseThrow().getInetAddress().getHostAddress());
  }

  @Test
  void aRestrictedPortStaysOnDebiansLoopbackAddress() throws Exception {
    scope = PortBinder.Scope.HOST_ONLY;
    restart();
    dns.put(OWN, "127.0.1.1");

    assertEquals("127.0.1.1", bind().getHostAddress());
  }

  @Test
  void aReleasedPortIsNeverBound() throws Exception {
    var other = listen(new InetSocketAddress("127.0.0.3", port));
    var waiting = binder.bind(port, this::listen);
    var _ = waiting.release();
    other.close();

    assertEquals(List.of(), problemsAfterCheck());
    assertTrue(waiting.server().isEmpty());
  }

  @Test
  void aPeersNameIsAProblemOnlyWhileThePeerIsAliveAndTheNameFails() throws Exception {
    resolver.remember(PEER, List.of(InetAddress.ofLiteral(FOREIGN)));
    var _ = resolver.resolve(PEER);

    assertEquals(List.of(), problemsAfterCheck());
    assertTrue(problemsAfterCheck(PEER).getFirst().contains("last resolved addresses of " + PEER));
    dns.put(PEER, FOREIGN);
    assertEquals(List.of(), problemsAfterCheck(PEER));
  }

  @Test
  void aClusterWithoutNamesNeedsNoFile() throws Exception {
    assertEquals(List.of(), problemsAfterCheck(FOREIGN));
    assertFalse(Files.exists(file));
  }

  @Test
  void theFileKeepsItsFormatAndDamagedLinesAreIgnored() throws Exception {
    var intact = OWN + " 192.0.2.1 2001:db8:0:0:0:0:0:1\n";
    Files.writeString(file, intact + "\n\0\0\0\n" + PEER + " 192.0.2.x\n");
    restart();
    dns.put("ns3.example.org", "192.0.2.3");
    var _ = resolver.resolve("ns3.example.org");

    monitor.check(List.of());

    assertEquals(intact + "ns3.example.org 192.0.2.3\n", Files.readString(file));
  }
}
