package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.UnknownFieldSet;
import io.grpc.Status;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.PutKeysRequest.NewKey;
import io.swarmdns.proto.RightDecision;
import io.swarmdns.proto.RightRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests UPDATE grants that are restricted to certain names and record types.
class UpdateGrantsTest {
  private TestNode node;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
    var keys =
        PutKeysRequest.newBuilder()
            .addKeys(NewKey.newBuilder().setName("acme"))
            .addKeys(NewKey.newBuilder().setName("host.example.org"));
    node.admin().putKeys(keys.build());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static Grant.Builder update() {
    return Grant.newBuilder().addVerbs(Verb.UPDATE).addZones("example.org");
  }

  private GrantInfo grant(Grant.Builder grant) {
    return node.admin().addGrant(grant.build());
  }

  @Test
  void namesAndTypesAreStoredInCanonicalForm() {
    var made =
        grant(
                update()
                    .addKeys("acme")
                    .addNames("WWW.example.org")
                    .addNames("a.example.org.")
                    .addTrees("Dyn.example.org")
                    .addTypes("txt")
                    .addTypes("TYPE16")
                    .addTypes("type65280")
                    .addTypes("A"))
            .getGrant();
    assertEquals(List.of("a.example.org.", "www.example.org."), List.copyOf(made.getNamesList()));
    assertEquals(List.of("dyn.example.org."), List.copyOf(made.getTreesList()));
    assertEquals(List.of("A", "TXT", "TYPE65280"), List.copyOf(made.getTypesList()));

    var any = grant(update().addTypes("any").addTypes("A").setKeyTree(true).setKeyName(true));
    assertEquals(List.of("ANY"), List.copyOf(any.getGrant().getTypesList()));
    assertTrue(any.getGrant().getKeyTree() && !any.getGrant().getKeyName());
    assertTrue(
        !any.getAdvice().contains("spoofed"),
        "a grant for the key's own name already requires TSIG");
  }

  @Test
  void aGrantThatAnExceptionOverridesGetsAWarning() {
    int exception = grant(update().addNetworks("192.0.2.0/24").setException(true)).getNumber();
    var dead = grant(update().addKeys("acme").addNetworks("192.0.2.53")).getAdvice();
    assertTrue(dead.contains("exception " + exception + " overrides this grant"), dead);

    var wider = grant(update().addKeys("acme").addNetworks("192.0.0.0/16"));
    assertTrue(!wider.getAdvice().contains("overrides"), wider.getAdvice());
    var partial = grant(update().addTypes("NS").setException(true)).getAdvice();
    assertTrue(!partial.contains("overrides"), partial);
    var later = grant(update().addKeys("acme").setException(true)).getAdvice();
    assertTrue(later.contains("this exception overrides grant"), later);
  }

  @Test
  void invalidConditionsAreRejected() {
    var invalid = Status.Code.INVALID_ARGUMENT;
    assertFails(
        invalid,
        "only update grants can be restricted",
        () -> grant(update().addVerbs(Verb.TRANSFER).addTypes("A")));
    assertFails(invalid, "is not a known record type", () -> grant(update().addTypes("NONESUCH")));
    assertFails(invalid, "AXFR is a meta-type", () -> grant(update().addTypes("AXFR")));
    assertFails(invalid, "is not a valid domain name", () -> grant(update().addNames("a..b")));
    assertFails(
        invalid, "is not in any of the zones", () -> grant(update().addNames("www.example.net")));
    assertFails(
        invalid,
        "the TSIG key's name, acme.,",
        () -> grant(update().addKeys("acme").setKeyName(true)));
    grant(update().addKeys("host.example.org").setKeyName(true));

    var field = UnknownFieldSet.Field.newBuilder().addVarint(1).build();
    var unknown = UnknownFieldSet.newBuilder().addField(99, field).build();
    assertFails(invalid, "upgrade the node", () -> grant(update().setUnknownFields(unknown)));
  }

  private RightDecision testAcl(String name, String type) {
    return node.admin()
        .decideRight(
            RightRequest.newBuilder()
                .setVerb(Verb.UPDATE)
                .setAddress("192.0.2.9")
                .setKey("acme")
                .setName(name)
                .setType(type)
                .build());
  }

  @Test
  void anAclTestExplainsDecisionsPerRecord() {
    AdminRequests.assertCommitted(
        AdminRequests.edit(node, AdminRequests.createZone("example.org")));
    grant(update().addKeys("acme").addNames("_acme.www.example.org").addTypes("TXT"));
    grant(update().addKeys("acme").addTrees("dyn.example.org"));

    assertEquals(
        "grant 1 allows any address with key acme. to update"
            + " TXT records of _acme.www.example.org.",
        testAcl("_acme.www.example.org", "txt").getWhy());
    assertEquals(
        "grant 2 allows any address with key acme. to update a.dyn.example.org.",
        testAcl("a.dyn.example.org", "").getWhy());
    assertEquals(
        List.of("grant 1 applies only to TXT records of _acme.www.example.org."),
        testAcl("_acme.www.example.org", "").getAlmostList().stream().limit(1).toList());
    assertEquals(
        "no grant allows 192.0.2.9 with key acme. to update NS records of a.dyn.example.org.",
        testAcl("a.dyn.example.org", "NS").getWhy());
    assertEquals(
        "no zone in this cluster contains www.example.net.",
        testAcl("www.example.net", "A").getWhy());
    assertFails(
        Status.Code.INVALID_ARGUMENT,
        "is not a known record type",
        () -> testAcl("example.org", "NONESUCH"));
  }

  @Test
  void aGrantForANonZoneNameSuggestsItsZone() {
    AdminRequests.assertCommitted(
        AdminRequests.edit(node, AdminRequests.createZone("example.org")));
    var taken =
        Grant.newBuilder().addVerbs(Verb.UPDATE).addKeys("acme").addZones("dyn.example.org");
    assertTrue(
        grant(taken)
            .getAdvice()
            .endsWith("grant them for zone example.org. with --below dyn.example.org."));
    assertEquals("", grant(update().addKeys("acme")).getAdvice());
  }
}
