package io.swarmdns.zone.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation.AddRecords;
import io.swarmdns.zone.store.EditOperation.DeleteRRset;
import io.swarmdns.zone.store.EditOperation.RemoveRecords;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Tests dynamic updates: the operations that RFC 2136 §3.4.2 requires to be ignored, and the
/// marking of RRsets that an UPDATE has written.
class UpdateTest {
  private static final DomainName ORIGIN = TestZones.ORIGIN;
  private static final DomainName A = TestZones.name("a");
  private static final DomainName TOKEN = TestZones.name("_acme-challenge.a");
  private static final byte[] SERVER = DomainName.parse("ns.other.").wire();
  private static final byte[] TEXT = {1, 'x'};

  private final NameHash hasher = new NameHash(4);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);

  UpdateTest() {
    store.commit(List.of(new ZoneChange.Replace(TestZones.zone(hasher, "a", "b"))));
  }

  @Test
  void theSoaAndTheLastApexNsAreKept() {
    update(
        new DeleteRRset(ORIGIN, RrType.SOA),
        new DeleteRRset(ORIGIN, RrType.NS),
        new RemoveRecords(ORIGIN, RrType.NS, List.of(SERVER)),
        new RemoveRecords(ORIGIN, RrType.SOA, List.of(TestZones.soa(1))));
    assertEquals(1, serial());
    update(
        new AddRecords(ORIGIN, RrType.NS, 300, List.of(A.wire())),
        new RemoveRecords(ORIGIN, RrType.NS, List.of(SERVER)));
    assertEquals(List.of(A.wire().length), lengths(ORIGIN, RrType.NS));
  }

  @Test
  void aNameIsAnAliasOrHasRecords() {
    update(
        new AddRecords(A, RrType.CNAME, 300, List.of(SERVER)),
        new AddRecords(TOKEN, RrType.CNAME, 300, List.of(SERVER)),
        new AddRecords(TOKEN, RrType.TXT, 300, List.of(TEXT)));
    assertEquals(List.of(), lengths(A, RrType.CNAME));
    assertEquals(List.of(SERVER.length), lengths(TOKEN, RrType.CNAME));
    assertEquals(List.of(), lengths(TOKEN, RrType.TXT));
    update(new AddRecords(TOKEN, RrType.CNAME, 300, List.of(A.wire())));
    assertEquals(List.of(A.wire().length), lengths(TOKEN, RrType.CNAME));
  }

  @Test
  void aSerialThatDoesNotRiseIsIgnored() {
    update(new AddRecords(ORIGIN, RrType.SOA, 300, List.of(TestZones.soa(1))));
    assertEquals(1, serial());
    update(new AddRecords(ORIGIN, RrType.SOA, 300, List.of(TestZones.soa(2_026_122_200))));
    assertEquals(2_026_122_200, serial());
  }

  @Test
  void anRRsetStaysMarkedAsUpdatedUntilAnotherEdit() throws IOException {
    update(new AddRecords(TOKEN, RrType.TXT, 60, List.of(TEXT)));
    assertTrue(isUpdated(TOKEN, RrType.TXT));
    assertFalse(isUpdated(ORIGIN, RrType.SOA));
    store.fold(ZoneId.of(ORIGIN));
    assertTrue(isUpdated(TOKEN, RrType.TXT));
    var out = new ByteArrayOutputStream();
    try (var lease = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      CanonicalZoneWriter.write(lease.get(), out);
      var again =
          CanonicalZoneReader.read(
              new ByteArrayInputStream(out.toByteArray()), hasher, Long.MAX_VALUE);
      assertEquals(lease.get().updated(), again.updated());
      assertEquals(lease.get().digest(), again.digest());
      again.release();
    }
    store.commit(
        List.of(
            new ZoneChange.Update(
                ZoneId.of(ORIGIN),
                List.of(new AddRecords(TOKEN, RrType.TXT, 60, List.of(new byte[1]))))));
    assertFalse(isUpdated(TOKEN, RrType.TXT));
  }

  @Test
  void aZoneTextKeepsUpdatedRRsets() {
    update(
        new AddRecords(TOKEN, RrType.TXT, 60, List.of(TEXT)),
        new AddRecords(A, RrType.A, 300, List.of(new byte[4])));
    var text = TestZones.zone(hasher, "a", "c");
    try (var lease = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      var beside = TextBesideUpdates.of(text, lease.get(), DynamicMarks.all(lease.get()), hasher);
      assertEquals(2, beside.left().size());
      assertTrue(beside.version().updated().contains(TOKEN, RrType.TXT));
      var kept = new ZoneDraft(beside.version(), new OwnerLookup(hasher), new NodeRRsets(ORIGIN));
      assertEquals(2, Objects.requireNonNull(kept.get(A, RrType.A)).records().size());
      assertEquals(null, kept.get(TestZones.name("b"), RrType.A));
      beside.version().release();
    }
  }

  @Test
  void theDsRRsetIsRemovedWithTheLastNsRecordOfADelegation() {
    var child = TestZones.name("child");
    byte[] ds = {0, 1, 13, 99, 7};
    var delegate = new AddRecords(child, RrType.NS, 300, List.of(SERVER, A.wire()));
    var secure = new AddRecords(child, RrType.DS, 300, List.of(ds));
    update(delegate, secure);
    update(new DeleteRRset(child, RrType.NS), delegate);
    update(new RemoveRecords(child, RrType.NS, List.of(SERVER)));
    assertEquals(List.of(ds.length), lengths(child, RrType.DS));

    update(new RemoveRecords(child, RrType.NS, List.of(A.wire())));
    assertEquals(List.of(), lengths(child, RrType.DS));

    update(delegate, secure);
    update(new DeleteRRset(child, RrType.NS));
    assertEquals(List.of(), lengths(child, RrType.DS));
  }

  @Test
  void aDsRRsetThatHadNoDelegationIsKept() {
    byte[] ds = {0, 1, 13, 99, 7};
    update(new AddRecords(A, RrType.DS, 300, List.of(ds)));
    update(new DeleteRRset(A, RrType.NS));
    assertEquals(List.of(ds.length), lengths(A, RrType.DS));
  }

  private void update(EditOperation... steps) {
    assertEquals(
        new Commit.Done(),
        store.commit(List.of(new ZoneChange.Dynamic(ZoneId.of(ORIGIN), List.of(steps)))));
  }

  private boolean isUpdated(DomainName owner, int type) {
    try (var lease = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      return lease.get().updated().contains(owner, type);
    }
  }

  private int serial() {
    try (var lease = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      return lease.get().serial();
    }
  }

  private List<Integer> lengths(DomainName owner, int type) {
    try (var lease = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      var draft = new ZoneDraft(lease.get(), new OwnerLookup(hasher), new NodeRRsets(ORIGIN));
      var data = draft.get(owner, type);
      return data == null ? List.of() : data.records().stream().map(it -> it.length).toList();
    }
  }
}
