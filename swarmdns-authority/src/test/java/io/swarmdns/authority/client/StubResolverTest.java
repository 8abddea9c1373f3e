package io.swarmdns.authority.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.peer.ScriptedResolver;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StubResolverTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String QUESTION = "lb.test. A";

  private final ScriptedResolver first = new ScriptedResolver(new InetSocketAddress(LOOPBACK, 0));
  private final ScriptedResolver second = new ScriptedResolver(new InetSocketAddress(LOOPBACK, 0));

  StubResolverTest() throws IOException {}

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  private static StubResolver through(ScriptedResolver... servers) {
    var client =
        new DnsClient(
            TransferLimits.SMALL,
            new SystemSockets(List.of()),
            InstantSource.system(),
            new Random(1));
    return StubResolver.of(
        client, Stream.of(servers).map(each -> new ServerAddress(LOOPBACK, each.port())).toList());
  }

  private static StubResolver.Answer resolve(ScriptedResolver... servers) throws TransferFailed {
    return through(servers)
        .query(DomainName.parse("lb.test."), RrType.A)
        .orElseThrow(() -> new TransferFailed("NXDOMAIN"));
  }

  private static void assertFails(String reason, ScriptedResolver... servers) {
    var failure = assertThrows(TransferFailed.class, () -> resolve(servers));
    assertTrue(failure.reason().contains(reason), failure.reason());
  }

  @Test
  void aChainYieldsOnlyItsOwnAddressesAndItsLowestTtl() throws Exception {
    first.respond(
        QUESTION,
        Rcode.NOERROR,
        "end.test. 60 A 192.0.2.1",
        "other.test. 1 A 192.0.2.2",
        "lb.test. 20 CNAME END.test.");
    var answer = resolve(first);
    assertEquals(1, answer.records().size());
    assertArrayEquals(new byte[] {(byte) 192, 0, 2, 1}, answer.records().getFirst());
    assertEquals(20, answer.ttlSeconds());
    assertEquals(List.of(DomainName.parse("end.test.")), answer.cnames());
  }

  @Test
  void nodataHasTheNegativeTtl() throws Exception {
    first.respond(QUESTION, Rcode.NOERROR, "test. 600 SOA ns.test. admin.test. 1 2 3 4 50");
    assertEquals(new StubResolver.Answer(List.of(), 50, List.of()), resolve(first));
  }

  @Test
  void referralsLoopsAndErrorsAreNotNodata() throws Exception {
    first.respond(QUESTION, Rcode.NOERROR, "test. 60 NS ns.test.");
    assertFails("recursive resolver", first);
    first.respond(QUESTION, Rcode.NOERROR, "lb.test. 5 CNAME a.test.", "a.test. 5 CNAME lb.test.");
    assertFails("loop", first);
    first.respond(QUESTION, Rcode.SERVFAIL);
    assertFails("SERVFAIL", first);
  }

  @Test
  void theNextResolverIsQueriedAfterAnErrorButNotAfterNxdomain() throws Exception {
    second.respond(QUESTION, Rcode.NOERROR, "lb.test. 60 A 192.0.2.1");
    first.respond(QUESTION, Rcode.REFUSED);
    assertEquals(1, resolve(first, second).records().size());
    first.respond(QUESTION, Rcode.NXDOMAIN);
    assertFails("NXDOMAIN", first, second);
  }

  @Test
  void resolvConfYieldsItsValidNameServers(@TempDir Path directory) throws IOException {
    var file = directory.resolve("resolv.conf");
    assertEquals(List.of(), StubResolver.listedIn(file));
    Files.writeString(
        file,
        """
        # nameserver 192.0.2.9
        search test
        nameserver 192.0.2.1 # first
        nameserver
        nameserver host.test
        nameserver\t2001:db8::1
        """);
    assertEquals("[192.0.2.1:53, [2001:db8::1]:53]", StubResolver.listedIn(file).toString());
  }
}
