package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.SettingsFilesFixture.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.TestNode;
import io.swarmdns.admin.acme.CertificateJob;
import io.swarmdns.admin.acme.CertificateSetting;
import io.swarmdns.admin.model.ScriptedCa.Fault;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.system.pki.CertificateValidity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Orders certificates from a [ScriptedCa]. Only the tests and the pauses of the job advance the
/// clock. The leader does not hold the zone.
@Tag("slow")
class CertificateOrdersTest {
  private ModelCluster cluster;
  private ModelCommandLine command;
  private TestNode leader;
  private ScriptedCa ca;
  private CertificateJob job;

  @BeforeEach
  void start(@TempDir Path home) throws Exception {
    cluster =
        new ModelCluster(
            home, ClusterCa.found(InstantSource.system()).authority(), SizeThresholds.DEFAULT);
    command = new ModelCommandLine(cluster);
    leader = cluster.node("n1").node;
    leader.sleeper = pause -> leader.clockAheadMillis.addAndGet(pause.toMillis());
    ca = new ScriptedCa(leader.context.clock());
    job = new CertificateJob(leader.context, leader.service, CertificateJob.RESPONSE_TIMEOUT);
    validateAs(Model.Client.OUTSIDE);
    Files.writeString(home.resolve("ca.pem"), ca.pem);
    ctl("zone create a.test --ns ns.example. --group 2");
    ctl("zone set a.test --protect");
  }

  @AfterEach
  void stop() throws IOException {
    ca.close();
    command.close();
    cluster.close();
  }

  private String ctl(String line) throws Exception {
    return command.expect(0, (Object[]) line.split(" "));
  }

  private String texts(String name, Model.Client client) throws IOException {
    return cluster.holder().query(name, Type.TXT, client).getSection(Section.ANSWER).toString();
  }

  private void validateAs(Model.Client client) {
    ca.resolver = name -> texts(name, client);
  }

  private void request(String arguments) throws Exception {
    ctl(
        "certificate request --no-wait --accept-terms --directory %s/directory --ca-file %s/ca.pem %s"
            .formatted(ca.url, cluster.directory, arguments));
  }

  private ManagedCertificate state() {
    return CertificateSetting.in(leader.state.settings()).orElseThrow();
  }

  private Instant now() {
    return leader.context.clock().instant();
  }

  /// Runs the next attempt at its time, and returns its failure.
  private String attempt() {
    leader.clockAheadMillis.addAndGet(Math.max(0, state().getDueMillis() - now().toEpochMilli()));
    job.runOnce();
    return state().getFailure();
  }

  @ParameterizedTest
  @EnumSource(names = {"STALL", "SERVER_ERROR", "RATE_LIMIT"})
  void aCertificateForADayIsRenewedInTimeWhicheverRequestFails(Fault fault) throws Exception {
    request("a.test");
    assertEquals("", attempt());
    var order = List.copyOf(ca.requests);
    assertEquals(
        List.of(
            "directory",
            "newNonce",
            "newAccount",
            "newOrder",
            "authorization",
            "challenge",
            "order",
            "finalize",
            "certificate"),
        order.stream().distinct().toList());
    job = new CertificateJob(leader.context, leader.service, Duration.ofSeconds(1));
    for (int index = 0; index < order.size(); index++) {
      var validity = CertificateValidity.of(ca.issued.getLast());
      // Without its URL, the account is requested again.
      leader.set(
          cluster.settings().all(SettingKey.Kind.TLS_CERTIFICATE).iterator().next().toBuilder()
              .setTlsCertificate(state().toBuilder().clearAccountUrl())
              .build());
      var left = new AtomicInteger(index);
      ca.script = _ -> left.getAndDecrement() == 0 ? fault : Fault.NONE;
      for (var failure = attempt(); !failure.isEmpty(); failure = attempt()) {
        assertFalse(validity.isOverdue(now()), failure);
      }
      assertTrue(
          left.get() < 0 && !validity.isOverdue(now()) && !ca.wasLimitIgnored,
          ca.requests::toString);
      assertTrue(state().getIssued().getExpiresMillis() > validity.end().toEpochMilli());
      assertEquals("[]", texts("_acme-challenge.a.test.", Model.Client.OUTSIDE));
    }
    System.out.println(fault + " at each of " + order);
  }

  @Test
  void theRenewalFollowsTheWindowOfTheCaButNeitherLoopsNorComesTooLate() throws Exception {
    request("a.test");
    assertEquals("", attempt());
    ca.windowStart = Optional.of(now().plus(Duration.ofDays(2)));
    job.runOnce();
    assertEquals(
        Duration.ofHours(6).toMillis(),
        state().getIssued().getExpiresMillis() - state().getDueMillis());
    ca.windowStart = Optional.of(now());
    leader.clockAheadMillis.addAndGet(Duration.ofHours(7).toMillis());
    for (int run = 0; run < 10; run++) {
      job.runOnce();
    }
    assertEquals(2, ca.issued.size());
    assertEquals(
        AcmeUtils.getRenewalUniqueIdentifier(ca.issued.getFirst()),
        ca.orders.getLast().get("replaces").asString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid", "pending", "processing"})
  void theErrorOfAChallengeIsShownAndRenewStartsANewOrder(String status) throws Exception {
    ca.statusAfterFailure = status;
    ca.resolver = _ -> "";
    request("a.test");
    assertMentions(attempt(), "cannot validate a.test: no TXT record");
    validateAs(Model.Client.OUTSIDE);
    ctl("certificate renew --no-wait");
    assertEquals("", attempt());
    assertEquals(2, ca.orders.size());
  }

  @Test
  void aRefusalNamesOnlyACaaRecordThatForbidsTheCa() throws Exception {
    ca.resolver = _ -> "";
    command.expect(0, "record", "add", "a.test", "@", "CAA", "0 issue \"other.test\"");
    request("www.a.test");
    assertMentions(
        attempt(),
        "CAA records of a.test. restrict the issuance for www.a.test: 0 issue \"other.test\"; they must permit ca.test");
    command.expect(0, "record", "add", "a.test", "www", "CAA", "0 issue \"CA.test\"");
    assertFalse(attempt().contains("CAA"));
  }

  @Test
  void onlyAnOutdatedNameServerDelaysTheOrderAndOnlyUntilTheDeadline() throws Exception {
    ctl("record add a.test ns2 A 192.0.2.53");
    ctl("record add a.test @ NS ns2");
    request("a.test");
    assertEquals("", attempt());
    assertEquals(0, leader.clockAheadMillis.get(), "a server that refuses the query");
    cluster.primary.serve("_acme-challenge.a.test.", "@ 60 TXT old\n");
    ctl("certificate renew --no-wait");
    var start = now();
    assertEquals("", attempt());
    assertTrue(start.until(now()).toMinutes() >= 5);
    ca.resolver = _ -> "";
    assertMentions(attempt(), "did not serve the challenge: 192.0.2.53");
  }

  @Test
  void anInternalCaFindsTheChallengeInPrivateZonesAndViews() throws Exception {
    ctl("view create office --from 10.0.0.0/8");
    ctl("zone create corp.test --ns ns.example. --private");
    ctl("grant query corp.test --from 10.0.0.0/8");
    ctl("zone create a.test --view office --overlay");
    ctl("zone create lab.a.test --view office --ns ns.example.");
    for (var name : List.of("corp.test", "a.test", "lab.a.test")) {
      ca.resolver =
          owner -> {
            var inside = texts(owner, Model.Client.STAFF);
            boolean isPublic = inside.equals(texts(owner, Model.Client.OUTSIDE));
            return isPublic == name.endsWith("a.test") ? inside : "";
          };
      request("--allow-private " + name);
      assertEquals("", attempt(), name);
      assertEquals("[]", texts("_acme-challenge." + name + ".", Model.Client.STAFF));
    }
  }
}
