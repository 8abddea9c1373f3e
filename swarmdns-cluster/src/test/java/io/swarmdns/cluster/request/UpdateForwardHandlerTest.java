package io.swarmdns.cluster.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.tsig.TsigSession.Received;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Update;

class UpdateForwardHandlerTest {
  private static final String ZONE = "example.";
  private static final ClientAddress CLIENT =
      new ClientAddress(Transport.TCP, 0, 1, 4000, "", 0, 0, Optional.empty());

  private final Update update = new Update(Name.fromConstantString(ZONE));
  private final PrimarySource.Builder source = PrimarySource.newBuilder();
  private final List<ServerSocket> primaries = new ArrayList<>();

  /// The index of the primary server that received each request.
  private final List<Integer> requests = new CopyOnWriteArrayList<>();

  private final UpdateForwardHandler handler =
      new UpdateForwardHandler(
          this::settings,
          new UpdateHandler(this::settings, _ -> Optional.empty()),
          new DnsClient(
              TransferLimits.DEFAULT,
              new SystemSockets(List.of()),
              InstantSource.system(),
              new Random(1)),
          new RequestMetrics());

  private synchronized Settings settings() {
    return Settings.of(
        List.of(
            Setting.newBuilder()
                .setKey(Settings.key(Kind.GRANT, "1"))
                .setGrant(Grant.newBuilder().addVerbs(Grant.Verb.UPDATE))
                .build(),
            Setting.newBuilder()
                .setKey(Settings.key(Kind.PRIMARY_SOURCE, ZONE))
                .setPrimarySource(source)
                .build()));
  }

  private synchronized void addPrimary(UnaryOperator<byte[]> respond) throws IOException {
    var server = new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
    int index = primaries.size();
    primaries.add(server);
    source.addAddresses("127.0.0.1:" + server.getLocalPort());
    Thread.ofVirtual()
        .start(() -> {
          while (!server.isClosed()) {
            try (var socket = server.accept()) {
              var in = new DataInputStream(socket.getInputStream());
              byte[] request = in.readNBytes(in.readUnsignedShort());
              requests.add(index);
              byte[] response = respond.apply(request);
              var out = new DataOutputStream(socket.getOutputStream());
              out.writeShort(response.length);
              out.write(response);
            } catch (IOException e) {
              // The test has finished.
            }
          }
        });
  }

  private void addPrimary(int rcode) throws IOException {
    addPrimary(request -> DnsRequest.parse(request).orElseThrow().response(rcode));
  }

  private Optional<byte[]> forward(byte[] message) {
    var requester = new Requester(CLIENT.address(), Optional.empty());
    var zone =
        new ZoneResolver(
                new ServedZones(new ZoneStore(new NameHash(5), ZoneValidator.NONE)),
                settings(),
                new Acl(settings()),
                requester,
                "")
            .find(Grant.Verb.UPDATE, DomainName.parse(ZONE));
    return DnsRequest.parse(message)
        .flatMap(
            request -> handler.forward(request, new Received.Unsigned(message), requester, zone));
  }

  private int rcode() {
    return forward(update.toWire()).orElseThrow()[3] & 15;
  }

  @AfterEach
  void stopPrimaries() throws IOException {
    for (var primary : primaries) {
      primary.close();
    }
  }

  @Test
  void theNextPrimaryIsTriedAfterAFailure() throws IOException {
    addPrimary(_ -> new byte[1]);
    addPrimary(Rcode.SERVFAIL);
    addPrimary(Rcode.NOTAUTH);
    addPrimary(Rcode.NOERROR);
    assertEquals(Rcode.NOERROR, rcode());
  }

  @Test
  void aFailedPrerequisiteIsFinal() throws IOException {
    addPrimary(Rcode.NXRRSET);
    addPrimary(Rcode.NOERROR);
    assertEquals(Rcode.NXRRSET, rcode());
    assertEquals(List.of(0), requests);
  }

  @Test
  void theFirstErrorIsReturnedIfAllPrimariesFail() throws IOException {
    addPrimary(_ -> new byte[1]);
    assertEquals(Rcode.SERVFAIL, rcode());
    addPrimary(Rcode.NOTAUTH);
    addPrimary(Rcode.NOTIMP);
    assertEquals(Rcode.NOTAUTH, rcode());
  }

  @Test
  void aLoopEndsAfterOneRoundEvenIfTheMessageIdChanges() throws IOException {
    addPrimary(request -> {
      request[0] ^= 1;
      byte[] response = forward(request).orElseThrow();
      response[0] ^= 1;
      return response;
    });
    addPrimary(Rcode.NOERROR);
    assertEquals(Rcode.NOERROR, rcode());
    assertEquals(List.of(0, 1), requests);
  }

  @Test
  void anEqualMessageFromAnotherClientIsNotALoop() throws Exception {
    var guard = new ForwardingLoopDetector(Duration.ofDays(1));
    byte[] message = update.toWire();
    assertTrue(guard.tryEnter(message));
    var second = new FutureTask<>(() -> guard.tryEnter(message));
    var thread = Thread.ofVirtual().start(second);
    Poll.until("the second message waits", () -> thread.getState() == Thread.State.WAITING);
    guard.exit(message);
    assertTrue(second.get());
  }

  @Test
  void anUnknownEdnsVersionIsNotForwarded() throws IOException {
    addPrimary(Rcode.NOERROR);
    update.addRecord(new OPTRecord(1232, 0, 1), Section.ADDITIONAL);
    assertTrue(forward(update.toWire()).isEmpty());
  }
}
