package io.swarmdns.bench.cluster;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// Builds the edit requests that the benchmark clients send.
public final class RecordEdits {
  private static final int REQUEST_ID_BYTES = 16;
  private static final int TTL_SECONDS = 60;
  private static final int LIVE_WAIT_MILLIS = 30_000;

  private RecordEdits() {}

  static ByteString requestId() {
    var random = ThreadLocalRandom.current();
    var id = ByteBuffer.allocate(REQUEST_ID_BYTES);
    id.putLong(random.nextLong()).putLong(random.nextLong());
    return ByteString.copyFrom(id.array());
  }

  /// Returns a request that creates a minimal zone: SOA, NS and the name server's address.
  public static EditRequest create(String origin) {
    String text =
        "@ 60 SOA ns1 hostmaster 1 14400 3600 1209600 300\n@ 60 NS ns1\nns1 60 A 192.0.2.1\n";
    var zone =
        ZoneEdit.newBuilder().setOrigin(origin).setCreate(ZoneText.newBuilder().setText(text));
    return request(Changeset.newBuilder().addZones(zone), Wait.LIVE);
  }

  /// Returns a request that creates a minimal zone in the given placement group.
  public static EditRequest createInGroup(String origin, int group) {
    var request = create(origin).toBuilder();
    request.getChangesetBuilder().getZonesBuilder(0).setGroup(group);
    return request.build();
  }

  /// Returns a request that creates several zones.
  ///
  /// @param texts each zone's contents in zone-file format, by origin
  public static EditRequest create(Map<String, String> texts) {
    var changeset = Changeset.newBuilder();
    texts.forEach((origin, text) ->
        changeset.addZones(
            ZoneEdit.newBuilder()
                .setOrigin(origin)
                .setCreate(ZoneText.newBuilder().setText(text))));
    return request(changeset, Wait.COMMITTED);
  }

  /// Returns a request that creates an overlay of the default view's zone.
  public static EditRequest createOverlay(String id) {
    var zone = ZoneEdit.newBuilder().setOrigin(id).setOverlay(true);
    return request(Changeset.newBuilder().addZones(zone), Wait.LIVE);
  }

  /// Returns a request that deletes a zone.
  public static EditRequest remove(String origin) {
    var zone = ZoneEdit.newBuilder().setOrigin(origin).setRemove(true);
    return request(Changeset.newBuilder().addZones(zone), Wait.COMMITTED);
  }

  /// Returns a request that sets a name's A RRset to one address, derived from `number`.
  public static EditRequest address(String origin, String owner, int number, Wait wait) {
    return request(
        Changeset.newBuilder().addZones(zone(origin, set(owner, "A", addressOf(number)))), wait);
  }

  /// Returns a request that deletes all records of a name.
  public static EditRequest removeName(String origin, String owner) {
    return request(
        Changeset.newBuilder()
            .addZones(zone(origin, Operation.newBuilder().setRemoveName(owner).build())),
        Wait.COMMITTED);
  }

  /// Returns a request that sets a TXT RRset to the given records, which may be of any size.
  public static EditRequest texts(String origin, List<String> texts) {
    var rrset = RRsetText.newBuilder().setOwner("text").setType("TXT").setTtlSeconds(TTL_SECONDS);
    rrset.addAllRecords(texts);
    return request(
        Changeset.newBuilder().addZones(zone(origin, Operation.newBuilder().setSet(rrset).build())),
        Wait.COMMITTED);
  }

  /// Returns an invalid request that puts a CNAME and an A record at the same name (RFC 1034
  /// §3.6.2).
  public static EditRequest cnameAndAddress(String origin) {
    return request(
        Changeset.newBuilder()
            .addZones(zone(origin, set("alias", "CNAME", "ns1"), set("alias", "A", addressOf(1)))),
        Wait.COMMITTED);
  }

  /// Returns the request for step `number` of an edit chain, counted from 1. An edit chain is a
  /// sequence of edits in which each step adds its own record, and has the precondition that the
  /// preceding step was the last one applied. If a step is lost or repeated, a precondition
  /// therefore fails.
  public static EditRequest step(String origin, String chain, int number) {
    String position = chain + "-at";
    var changeset =
        Changeset.newBuilder()
            .addZones(
                zone(
                    origin,
                    set(position, "TXT", Integer.toString(number)),
                    set(owner(chain, number), "A", addressOf(number))));
    if (number > 1) {
      changeset.addPreconditions(
          Precondition.newBuilder()
              .setOrigin(origin)
              .setRrsetEquals(text(position, "TXT", Integer.toString(number - 1))));
    }
    return request(changeset, Wait.COMMITTED);
  }

  /// Returns a request that replaces the record of [#texts], if that record has the expected text.
  public static EditRequest compareAndSet(String origin, String expected, String next) {
    var condition =
        Precondition.newBuilder().setOrigin(origin).setRrsetEquals(text("text", "TXT", expected));
    return request(
        texts(origin, List.of(next)).getChangeset().toBuilder().addPreconditions(condition),
        Wait.COMMITTED);
  }

  /// Returns the relative owner name of the record that a step of an edit chain adds.
  public static String owner(String chain, int number) {
    return chain + "-" + number;
  }

  private static String addressOf(int number) {
    return "10." + (number >>> 16 & 255) + "." + (number >>> 8 & 255) + "." + (number & 255);
  }

  private static RRsetText.Builder text(String owner, String type, String data) {
    return RRsetText.newBuilder().setOwner(owner).setType(type).addAllRecords(List.of(data));
  }

  private static Operation set(String owner, String type, String data) {
    return Operation.newBuilder()
        .setSet(text(owner, type, data).setTtlSeconds(TTL_SECONDS))
        .build();
  }

  private static ZoneEdit zone(String origin, Operation... operations) {
    return ZoneEdit.newBuilder()
        .setOrigin(origin)
        .setOperations(Operations.newBuilder().addAllOperations(List.of(operations)))
        .build();
  }

  private static EditRequest request(Changeset.Builder changeset, Wait wait) {
    return EditRequest.newBuilder()
        .setChangeset(changeset.setRequestId(requestId()))
        .setWait(wait)
        .setWaitMillis(wait == Wait.LIVE ? LIVE_WAIT_MILLIS : 0)
        .build();
  }
}
