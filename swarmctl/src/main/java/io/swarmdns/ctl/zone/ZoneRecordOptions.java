package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.ExportedRecord;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.TtlConverter;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `swarmctl zone set` that change records: the TTLs and the fields of the SOA
/// record.
final class ZoneRecordOptions {
  // The positions of the SOA fields (RFC 1035 §3.3.13).
  private static final int RNAME = 1;
  private static final int SERIAL = 2;
  private static final int MINIMUM = 6;

  @Option(
      names = "--ttl",
      paramLabel = "TTL",
      converter = TtlConverter.class,
      description =
          "Set the TTL of the existing records, except inherited records, records from dynamic updates, and POOL, STEER, ALIAS and LUA records.")
  private @Nullable Integer ttlSeconds;

  @Option(
      names = "--negative-ttl",
      paramLabel = "TTL",
      converter = TtlConverter.class,
      description =
          "Set the TTL of negative answers (SOA MINIMUM), which is also the default TTL of new records.")
  private @Nullable Integer negativeTtlSeconds;

  @Option(
      names = {"--contact", "--email"},
      paramLabel = "ADDRESS",
      description = "Set the contact mailbox (SOA RNAME).")
  private @Nullable String contact;

  static ZoneRecordOptions ofContact(String contact) {
    var options = new ZoneRecordOptions();
    options.contact = contact;
    return options;
  }

  boolean areGiven() {
    return ttlSeconds != null || negativeTtlSeconds != null || contact != null;
  }

  ExitCode apply(CommandSession session, EditOptions edit, String zone)
      throws InterruptedException {
    var soa =
        ExportedRecord.fetch(session, zone, "@", "SOA").stream()
            .findFirst()
            .orElseThrow(() -> CommandFailure.refused("no SOA record was found for " + zone));
    String[] fields = soa.data().split(" ", -1);
    int serial = Integer.parseUnsignedInt(fields[SERIAL]);
    int soaTtlSeconds = (int) soa.ttlSeconds();
    var operations = Operations.newBuilder();
    if (ttlSeconds != null) {
      for (var rrset : rrsetsToChange(session, zone, ttlSeconds)) {
        if (rrset.getType().equals("SOA")) {
          soaTtlSeconds = ttlSeconds;
        } else {
          operations
              .addOperationsBuilder()
              .getPatchBuilder()
              .setRecords(RRsetPatch.Records.REPLACE)
              .setRrset(rrset.toBuilder().setTtlSeconds(ttlSeconds));
        }
      }
    }
    if (contact != null) {
      fields[RNAME] = new NamePrompt(session).names(zone).mailbox(contact);
    }
    if (negativeTtlSeconds != null) {
      fields[MINIMUM] = negativeTtlSeconds.toString();
      // RFC 2308 §3: the SOA record's own TTL also limits the negative TTL.
      soaTtlSeconds = Math.max(soaTtlSeconds, negativeTtlSeconds);
    }
    if (soaTtlSeconds != soa.ttlSeconds() || !String.join(" ", fields).equals(soa.data())) {
      fields[SERIAL] = Integer.toUnsignedString(serial + 1);
    }
    operations
        .addOperationsBuilder()
        .getSetBuilder()
        .setOwner("@")
        .setType("SOA")
        .setTtlSeconds(soaTtlSeconds)
        .addRecords(String.join(" ", fields));
    var changeset = edit.changeset(zone);
    changeset.addPreconditionsBuilder().setOrigin(zone).setSerialIs(serial);
    int rrsetsMax = ChangesetCall.STEPS_MAX - changeset.getPreconditionsCount();
    if (operations.getOperationsCount() > rrsetsMax) {
      return new EditRunner(session, edit, "")
          .refuseAsTooLarge(
              changeset.build(),
              "--ttl would change %,d RRsets of %s, but the limit is %,d; nothing was changed"
                  .formatted(operations.getOperationsCount(), zone, rrsetsMax),
              "change the TTLs in the zone's text with: swarmctl zone edit " + zone);
    }
    changeset.addZonesBuilder().setOrigin(zone).setOperations(operations);
    return EditRunner.run(session, edit, changeset.build());
  }

  private static List<NotedRRset> rrsetsToChange(
      CommandSession session, String zone, int wantedSeconds) throws InterruptedException {
    var reader = new ZoneReader(session, zone);
    var isKept =
        reader
            .inherited(reader.info())
            .or(NotedRRset::getByUpdate)
            .or(rrset -> RrType.isPseudo(RecordTypes.parse(rrset.getType()).orElse(0)));
    var rrsets =
        reader.rrsets(
            ReadZoneRequest.newBuilder(),
            rrset ->
                rrset.getTtlSeconds() != wantedSeconds
                    && rrset.getRecordsCount() + rrset.getDisabledCount() > 0);
    long kept = rrsets.stream().filter(isKept).count();
    if (kept > 0) {
      session.note(
          "RRsets that keep their TTL: %,d (inherited, from dynamic updates, or of type POOL, STEER, ALIAS or LUA); use swarmctl record set --ttl"
              .formatted(kept));
    }
    return rrsets.stream().filter(isKept.negate()).toList();
  }
}
