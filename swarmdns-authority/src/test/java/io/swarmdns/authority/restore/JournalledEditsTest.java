package io.swarmdns.authority.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.proto.RRsetData;
import io.swarmdns.proto.ZoneResult;
import io.swarmdns.proto.ZoneState;
import io.swarmdns.zone.store.ZoneDigest;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class JournalledEditsTest {
  private static final ByteString OWNER = ByteString.fromHex("0161016500"); // a.e.
  private static final BigInteger BEFORE = BigInteger.TWO.pow(200).add(BigInteger.TEN);

  /// Returns the digest of an A RRset at `OWNER`, as defined in docs/formats/zone-stream.md.
  private static BigInteger digestOf(String address) throws GeneralSecurityException {
    byte[] rrset =
        HexFormat.of().parseHex("05" + "0161016500" + "0001" + "0000003c" + "00000001" + address);
    return new BigInteger(1, MessageDigest.getInstance("SHA-256").digest(rrset));
  }

  private static ByteString bytes(BigInteger digest) {
    String hex = digest.mod(BigInteger.TWO.pow(256)).toString(16);
    return ByteString.fromHex("0".repeat(64 - hex.length()) + hex);
  }

  private static RRsetData address(String hex) {
    return RRsetData.newBuilder().setTtlSeconds(60).addRecords(ByteString.fromHex(hex)).build();
  }

  /// Returns a log entry that replaces the address 10.0.0.1 with 10.0.0.2.
  private static LogEntry edit() throws GeneralSecurityException {
    var after = BEFORE.subtract(digestOf("0004" + "0a000001")).add(digestOf("0004" + "0a000002"));
    var change =
        RRsetChange.newBuilder()
            .setOwner(OWNER)
            .setType(1)
            .setBefore(address("0a000001"))
            .setAfter(address("0a000002"));
    var zone =
        ZoneResult.newBuilder()
            .setOrigin(ByteString.fromHex("016500"))
            .setBefore(ZoneState.newBuilder().setSerial(1).setDigest(bytes(BEFORE)))
            .setAfter(ZoneState.newBuilder().setSerial(2).setDigest(bytes(after)))
            .setChanges(RRsetChanges.newBuilder().addChanges(change));
    return LogEntry.newBuilder()
        .setChangesets(
            ChangesetBatch.newBuilder()
                .addChangesets(FinishedChangeset.newBuilder().addZones(zone)))
        .build();
  }

  private static ZoneResult zone(LogEntry entry) {
    return entry.getChangesets().getChangesets(0).getZones(0);
  }

  private static ZoneResult completed(LogEntry shortened, BigInteger digest) {
    return JournalledEdits.complete(
            shortened.getChangesets().getChangesets(0),
            _ -> Optional.of(ZoneDigest.of(bytes(digest).toByteArray())))
        .getZones(0);
  }

  @Test
  void omittedDigestsAreRecomputed() throws GeneralSecurityException {
    var shortened = JournalledEdits.shorten(edit());
    assertEquals(0, zone(shortened).getBefore().getDigest().size());
    assertEquals(8, zone(shortened).getAfter().getDigest().size());
    assertEquals(zone(edit()), completed(shortened, BEFORE));
  }

  /// The zone store compares the completed digest with the digest that it computes, and rejects the
  /// edit.
  @Test
  void anEditOfAnotherStateFailsTheDigestCheck() throws GeneralSecurityException {
    var other = BEFORE.add(digestOf("0004" + "0a000003"));
    var completed = completed(JournalledEdits.shorten(edit()), other);
    var comesTo = other.subtract(digestOf("0004" + "0a000001")).add(digestOf("0004" + "0a000002"));
    assertEquals(bytes(other), completed.getBefore().getDigest());
    assertNotEquals(bytes(comesTo), completed.getAfter().getDigest());
  }
}
