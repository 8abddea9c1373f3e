package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.GetZoneDefaultsRequest;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.zone.input.NameInput;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "defaults",
    description =
        "Shows or changes the cluster's defaults for new zones, and its SOA serial format.",
    footer = {
      "",
      "Examples:",
      "  swarmctl zone defaults",
      "  swarmctl zone defaults --ns ns1.example.net --ns ns2.example.net",
      "  swarmctl zone defaults --contact dns@example.net --serials date",
      "  swarmctl zone defaults --sign --policy customers"
    })
final class ZoneDefaultsCommand extends SwarmCommand {
  /// How an edit increments the SOA serial.
  enum Serial {
    count,
    date
  }

  private static final Columns<ZoneDefaults> COLUMNS =
      Columns.<ZoneDefaults>none()
          .with("NAME SERVERS", "name_servers", ZoneDefaults::getNameServersList)
          .with("CONTACT", "contact", defaults -> Cells.orNull(defaults.getContact()))
          .with("SERIAL FORMAT", "serials", defaults -> serials(defaults).name())
          .with("PROTECT", "protect", ZoneDefaults::getProtect)
          .with("SIGN", "sign", ZoneDefaults::getSign)
          .with(
              "DNSSEC POLICY",
              "signing_policy",
              defaults -> Cells.orNull(defaults.getSigningPolicy()));

  @Option(
      names = "--ns",
      paramLabel = "NAME",
      description =
          "Fully qualified name server for new zones; may be"
              + " repeated. The first one becomes the SOA MNAME. Do not set this if clients of the"
              + " PowerDNS API, such as Terraform, octoDNS or poweradmin, create your zones: they"
              + " add their own NS records, and treat the defaults as existing records.")
  private List<String> nameServers = List.of();

  @Option(
      names = "--contact",
      paramLabel = "MAILBOX",
      description =
          "Contact mailbox for the SOA record (RNAME) of new zones, such as dns@example.net.")
  private @Nullable String contact;

  @Option(
      names = "--serials",
      paramLabel = "count|date",
      description = {
        "How a change increments the SOA serial. count (default): add one. date: use"
            + " YYYYMMDD00 of the current UTC day if that is higher, otherwise add one."
      })
  private @Nullable Serial serials;

  @Option(
      names = "--protect",
      negatable = true,
      description =
          "Protect all new and existing zones, except those with swarmctl zone set --no-protect.")
  private @Nullable Boolean protect;

  @Option(
      names = "--sign",
      negatable = true,
      description =
          "Sign each new public primary zone of the default view, unless it arrives signed or is"
              + " created with --no-sign. Existing zones do not change.")
  private @Nullable Boolean sign;

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      description = "DNSSEC policy with which new zones are signed; see swarmctl dnssec policy.")
  private @Nullable String policy;

  private static Serial serials(ZoneDefaults defaults) {
    return defaults.getDatedSerials() ? Serial.date : Serial.count;
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = GetZoneDefaultsRequest.getDefaultInstance();
    var now = session.cluster().call(admin -> admin.getZoneDefaults(request));
    if (nameServers.isEmpty()
        && Stream.of(contact, serials, protect, sign, policy).allMatch(Objects::isNull)) {
      session.show(COLUMNS, now);
      return ExitCode.DONE;
    }
    var next = now.toBuilder();
    if (!nameServers.isEmpty()) {
      next.clearNameServers();
      nameServers.forEach(name -> next.addNameServers(ZoneOrigins.absolute(name)));
    }
    if (contact != null) {
      var names = new NameInput(".", new NamePrompt(session));
      next.setContact(
          contact.contains("@") ? names.mailbox(contact) : ZoneOrigins.absolute(contact));
    }
    if (serials != null) {
      next.setDatedSerials(serials == Serial.date);
    }
    if (protect != null) {
      next.setProtect(protect);
    }
    if (sign != null) {
      next.setSign(sign).setSigningPolicy(sign ? now.getSigningPolicy() : "");
    }
    if (policy != null) {
      next.setSigningPolicy(policy);
    }
    session.cluster().call(admin -> admin.setZoneDefaults(next.build()));
    session.done("zone defaults updated; the records of existing zones are unchanged");
    return ExitCode.DONE;
  }
}
