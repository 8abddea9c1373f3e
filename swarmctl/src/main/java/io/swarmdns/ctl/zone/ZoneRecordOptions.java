package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.GeneratedImportCall;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.TtlConverter;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.zone.input.NameInput;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `swarmctl zone set` that change records: the TTLs and the fields of the SOA
/// record.
final class ZoneRecordOptions {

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
          "Set the TTL of negative answers (SOA MINIMUM). A lower TTL of the SOA record is raised to it.")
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
    var fields = ZoneFields.newBuilder();
    if (ttlSeconds != null) {
      fields.setTtlSeconds(ttlSeconds);
    }
    if (negativeTtlSeconds != null) {
      fields.setNegativeTtlSeconds(negativeTtlSeconds);
    }
    if (contact != null) {
      var names = new NamePrompt(session).names(zone);
      fields.setContact(NameInput.absolute(names.mailbox(contact), names.zone()));
    }
    return GeneratedImportCall.run(session, edit, edit.header(zone, "").setFields(fields).build());
  }
}
