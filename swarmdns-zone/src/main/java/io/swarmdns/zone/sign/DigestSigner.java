package io.swarmdns.zone.sign;

import io.swarmdns.zone.canonical.ZonemdAlgorithm;
import io.swarmdns.zone.canonical.ZonemdDigest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneSigner;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.store.ZonemdHasher;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Signs edits and maintains the ZONEMD record (RFC 8976) at the zone apex. Every edit changes the
/// zone digest. If recomputing the digest would take too long, the edit removes the ZONEMD record
/// instead, so the record is either correct or absent.
public record DigestSigner(EditSigner signer, Digest digest) implements ZoneSigner.Signing {
  private static final ZonemdAlgorithm ALGORITHM = ZonemdAlgorithm.SHA_384;
  private static final byte SIMPLE = 1;
  private static final int DIGEST_BYTES = 48;

  /// Determines when the ZONEMD digest is computed.
  public enum Digest {
    NEVER,
    WITH_EDITS,
    LATER;

    public static Digest of(boolean isWanted, ZoneVersion zone) {
      return !isWanted
          ? NEVER
          : zone.recordCount() <= ZonemdHasher.RECORDS_PER_EDIT_MAX ? WITH_EDITS : LATER;
    }
  }

  @Override
  public ZoneSigner.Signing unhurried() {
    return digest == Digest.LATER ? new DigestSigner(signer, Digest.WITH_EDITS) : this;
  }

  @Override
  public boolean hasBegun(ZoneVersion zone) {
    return signer.hasBegun(zone);
  }

  @Override
  public boolean isOurs(int type, boolean atApex) {
    return signer.isOurs(type, atApex);
  }

  /// Returns the edits for the zone apex. If a digest will be computed, they include a placeholder
  /// ZONEMD record, so that the NSEC or NSEC3 type bitmap lists that type.
  @Override
  public List<RRsetEdit> apex(DomainName origin, boolean begins) {
    var edits = new ArrayList<>(signer.apex(origin, begins));
    edits.add(
        digest == Digest.WITH_EDITS
            ? new RRsetEdit(origin, RrType.ZONEMD, 0, List.of(record(0, new byte[DIGEST_BYTES])))
            : RRsetEdit.delete(origin, RrType.ZONEMD));
    return edits;
  }

  private static byte[] record(int serial, byte[] digest) {
    return ByteBuffer.allocate(6 + digest.length)
        .putInt(serial)
        .put(SIMPLE)
        .put((byte) ALGORITHM.number())
        .put(digest)
        .array();
  }

  @Override
  public List<RRsetEdit> begin(ZoneVersion zone) {
    return signer.begin(zone);
  }

  @Override
  public List<RRsetEdit> complete(
      ZoneVersion base, ZoneVersion next, Collection<DomainName> touched) {
    return signer.complete(base, next, touched);
  }

  @Override
  public List<RRsetEdit> finish(ZoneVersion base, List<RRsetChange> changes) {
    if (digest != Digest.WITH_EDITS) {
      return List.of();
    }
    var origin = base.origin();
    var soa = after(origin, RrType.SOA, changes);
    var record = record(Soa.serial(soa), ZonemdDigest.after(base, changes, ALGORITHM));
    var zonemd = RRsetData.of(RrType.ZONEMD, soa.ttlSeconds(), List.of(record));
    var signatures = new ArrayList<byte[]>();
    after(origin, RrType.RRSIG, changes).records().stream()
        .filter(each -> RRsetData.covered(each) != RrType.ZONEMD)
        .forEach(signatures::add);
    var plan = signer.plan();
    for (var key : plan.signers(RrType.ZONEMD, /* atApex= */ true)) {
      signatures.add(Signature.make(origin, origin, RrType.ZONEMD, zonemd, key, plan.times()));
    }
    return List.of(
        new RRsetEdit(origin, RrType.ZONEMD, zonemd.ttlSeconds(), zonemd.records()),
        new RRsetEdit(origin, RrType.RRSIG, 0, signatures));
  }

  /// Returns the apex SOA or RRSIG RRset after the edit. Both are always among the changes, because
  /// every edit changes the SOA serial, and the SOA record is then signed again.
  private static RRsetData after(DomainName origin, int type, List<RRsetChange> changes) {
    for (var change : changes) {
      var after = change.after();
      if (change.type() == type && change.owner().equals(origin) && after != null) {
        return after;
      }
    }
    throw new IllegalStateException(
        "cannot compute the ZONEMD record: the edit did not"
            + " change the SOA record and its signature");
  }
}
