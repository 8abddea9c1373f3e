package io.swarmdns.admin;

import static io.swarmdns.admin.Asking.address;
import static io.swarmdns.admin.Asking.edit;
import static io.swarmdns.admin.Asking.made;
import static io.swarmdns.admin.Asking.refused;
import static io.swarmdns.admin.Asking.text;
import static io.swarmdns.admin.Asking.zone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Zones that were signed elsewhere stay signed, whichever way a change comes. Signatures are not
/// verified, so those here only have to differ: each time the signer is at work it makes others.
class SignedZonesTest {
  private static final String ZONE = "example.";
  private static final String LATER = "BBBB";

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    made(importText(signed(5, "192.0.2.1", "AAAA")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private EditProgress importText(String text) throws Exception {
    return node.importText(node.header(ZONE), text).getLast();
  }

  private static String unsigned(int serial, String address) {
    return "@ 300 SOA ns hostmaster "
        + serial
        + " 7200 3600 1209600 300\n@ 300 NS ns\nns 300 A 192.0.2.1\nwww 300 A "
        + address
        + "\n";
  }

  private static String signature(String type, String signature) {
    return type + " 13 2 300 20380101000000 20200101000000 1 example. " + signature;
  }

  private static String signed(int serial, String address, String signature) {
    return unsigned(serial, address)
        + "@ 300 RRSIG "
        + signature("SOA", signature)
        + "\n@ 300 RRSIG "
        + signature("NS", signature)
        + "\nns 300 RRSIG "
        + signature("A", signature)
        + "\nwww 300 RRSIG "
        + signature("A", signature)
        + "\n";
  }

  private void isStill(int serial) {
    var now = zone(node, ZONE);
    assertEquals(serial, now.getSerial());
    assertTrue(now.getIsSigned());
  }

  private static String said(EditProgress refused) {
    return refused.getRefused().getProblemsList().toString();
  }

  private static Operation set(String owner, String type, String... records) {
    return Operation.newBuilder()
        .setSet(
            RRsetText.newBuilder().setOwner(owner).setType(type).addAllRecords(List.of(records)))
        .build();
  }

  private static ZoneEdit.Builder steps(Operation... steps) {
    return ZoneEdit.newBuilder()
        .setOrigin(ZONE)
        .setOperations(Operations.newBuilder().addAllOperations(List.of(steps)));
  }

  private static ZoneEdit.Builder rollBack(int serial) {
    return ZoneEdit.newBuilder().setOrigin(ZONE).setRollBackTo(serial);
  }

  @Test
  void anEditWithoutSignaturesIsRefusedWithTheWayOut() {
    var done = edit(node, address(ZONE, "192.0.2.9"));
    refused(Refused.Kind.INVALID, done);
    assertTrue(said(done).contains("swarmctl zone export example. --file FILE"), said(done));
    isStill(5);
  }

  @Test
  void anEditThatBringsItsSignaturesGoesIn() {
    var soa = set("@", "SOA", "ns hostmaster 6 7200 3600 1209600 300");
    var ofApex = set("@", "RRSIG", signature("SOA", LATER), signature("NS", "AAAA"));
    var www = set("www", "A", "192.0.2.9");
    var half = edit(node, steps(soa, ofApex, www));
    refused(Refused.Kind.INVALID, half);
    assertTrue(said(half).contains("www.example. A"), said(half));
    var old = set("www", "RRSIG", signature("A", "AAAA"));
    refused(Refused.Kind.INVALID, edit(node, steps(soa, ofApex, www, old)));
    isStill(5);
    made(edit(node, steps(soa, ofApex, www, set("www", "RRSIG", signature("A", LATER)))));
    isStill(6);
  }

  @Test
  void aTextThatWasSignedAgainReplacesTheZone() throws Exception {
    made(importText(signed(6, "192.0.2.9", LATER)));
    isStill(6);
    var low = importText(signed(6, "192.0.2.10", "CCCC"));
    refused(Refused.Kind.SERIAL, low);
    isStill(6);
  }

  @Test
  void aTextThatWasChangedAfterItWasSignedIsRefused() throws Exception {
    var changed = signed(6, "192.0.2.9", "AAAA");
    var imported = importText(changed);
    refused(Refused.Kind.INVALID, imported);
    assertTrue(said(imported).contains("sign the text again"), said(imported));
    var planned = node.plan(node.header(ZONE), changed).getLast();
    assertEquals(Refused.Kind.INVALID, planned.getRefused().getKind(), planned.toString());
    var whole = ZoneText.newBuilder().setText(changed);
    refused(
        Refused.Kind.INVALID, edit(node, ZoneEdit.newBuilder().setOrigin(ZONE).setReplace(whole)));
    isStill(5);
  }

  @Test
  void aWholeTextMayEndTheSigningWithAWarning() throws Exception {
    var text = unsigned(6, "192.0.2.9");
    var plan = node.plan(node.header(ZONE), text).getFirst().getSummary();
    assertTrue(plan.getWarning().contains("DS records"), plan.toString());
    var done = node.importText(node.header(ZONE), text);
    made(done.getLast());
    assertEquals(6, zone(node, ZONE).getSerial());
    made(edit(node, address(ZONE, "192.0.2.10")));
    assertEquals("", node.plan(node.header(ZONE), text).getFirst().getSummary().getWarning());
  }

  @Test
  void nothingIsRolledBackFromASignedVersionOrToOne() throws Exception {
    made(importText(signed(6, "192.0.2.9", LATER)));
    var back = edit(node, rollBack(5));
    refused(Refused.Kind.INVALID, back);
    assertTrue(said(back).contains("--serial 5"), said(back));
    isStill(6);
    made(importText(unsigned(7, "192.0.2.9")));
    refused(Refused.Kind.INVALID, edit(node, rollBack(6)));
    made(edit(node, address(ZONE, "192.0.2.10")));
    made(edit(node, rollBack(7)));
    assertEquals(9, zone(node, ZONE).getSerial());
  }

  @Test
  void aMoveToAnotherPlacementGroupKeepsSerialAndSignatures() throws Exception {
    var before = text(node, ZONE);
    var group = node.hold(1);
    var _ = node.admin().moveZone(MoveZoneRequest.newBuilder().setOrigin(ZONE).setGroup(1).build());
    assertEquals(1, group.store.current().size());
    isStill(5);
    assertEquals(before, text(node, ZONE));
  }
}
