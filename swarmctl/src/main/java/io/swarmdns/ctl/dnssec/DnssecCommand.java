package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ListSigningRequest;
import io.swarmdns.proto.RollKeysRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import java.lang.reflect.AnnotatedElement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "dnssec",
    description = "Manages DNSSEC: signing status, DS records, key rollovers and signing policies.",
    footer = {
      "",
      "To enable DNSSEC for a zone, run: swarmctl zone sign example.org",
      "",
      "Examples:",
      "  swarmctl dnssec status example.org",
      "  swarmctl dnssec ds example.org --published"
    })
public final class DnssecCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        method("status"),
        DnssecCheckCommand.class,
        method("ds"),
        method("keys"),
        Roll.class,
        method("automatic"),
        method("resign"),
        DnssecImportCommand.class,
        DnssecExportCommand.class,
        DnssecPolicyCommand.class,
        OfflineKskCommands.Request.class,
        OfflineKskCommands.SignRequest.class,
        OfflineKskCommands.ImportResponse.class,
        DnssecForeignCommand.class);
  }

  @Command(
      name = "status",
      description =
          "Shows the DNSSEC status and the next key event of one zone, or of all signed zones.",
      footer = {
        "",
        "WAITS FOR names the TTL that determines when the next step is due."
            + " VALID UNTIL is the time at which the zone would fail validation if its"
            + " signatures were no longer renewed. During a key rollover, SERVED KEYS shows"
            + " the DNSKEY and CDS records that each node and secondary server"
            + " serves, and LAGGING SERVERS lists the servers that delay the rollover.",
        "",
        "Examples:",
        "  swarmctl dnssec status",
        "  swarmctl dnssec status example.org"
      })
  void status(
      @Parameters(
              arity = "0..1",
              paramLabel = "ZONE",
              defaultValue = "",
              description = "Zone name. Default: all signed zones.")
          String zone,
      @Mixin ViewOption view)
      throws InterruptedException {
    if (zone.isEmpty()) {
      var request = ListSigningRequest.getDefaultInstance();
      var reply = session.cluster().call(admin -> admin.listSigning(request));
      var zones =
          reply.getZonesList().stream().filter(each -> view.lists(each.getOrigin())).toList();
      var listing =
          session.listing(
              DnssecStatusView.ZONES, "zones", "no zones are signed; see swarmctl zone sign");
      zones.forEach(listing::add);
      listing.end();
      long warned = zones.stream().filter(each -> each.getWarningsCount() > 0).count();
      if (warned > 0) {
        var first = zones.stream().flatMap(each -> each.getWarningsList().stream()).findFirst();
        session.warn(first.orElseThrow());
        session.warn(
            Plural.of(warned, "zone has", "zones have")
                + " warnings; see swarmctl dnssec status ZONE");
      }
      return;
    }
    var request = ZoneRequest.newBuilder().setOrigin(view.zone(zone)).setNameServers(true).build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.getSigning(request)));
  }

  @Command(
      name = "ds",
      description = "Prints the exact set of DS records that the parent zone should publish.",
      footer = {
        "",
        "Submit the records to your registrar. When the parent zone serves them"
            + " (check with dig +short DS example.org), confirm that with --published."
            + " A KSK or CSK rollover removes the old key only after this"
            + " confirmation. If the signing policy lists the parent zone's name"
            + " servers, the cluster queries them and no confirmation is needed."
            + " For a zone with --delegate, the cluster changes the DS records by itself.",
        "",
        "Examples:",
        "  swarmctl dnssec ds example.org",
        "  swarmctl dnssec ds example.org --published"
      })
  void ds(
      @Mixin ZoneArgument zone,
      @Option(
              names = "--published",
              description = "Confirm that the parent zone publishes exactly these DS records.")
          boolean published)
      throws InterruptedException {
    var request = zone.request();
    if (published) {
      DnssecStatusView.show(
          session, session.cluster().call(admin -> admin.confirmDelegation(request)));
      return;
    }
    var signing = session.cluster().call(admin -> admin.getSigning(request));
    if (session.isJson()) {
      DnssecStatusView.show(session, signing);
      return;
    }
    signing
        .getDelegationList()
        .forEach(data -> session.print(ZoneOrigins.origin(zone.id()) + " IN DS " + data));
    signing.getWarningsList().forEach(session::warn);
    if (signing.getDsMaintained()) {
      if (signing.getDelegationCount() == 0) {
        session.warn(
            "the cluster maintains the DS records in the parent zone; "
                + nextStep(signing)
                + "see swarmctl dnssec status "
                + ShellCommand.word(zone.id()));
      }
    } else if (signing.getEnding()) {
      session.warn(
          "DNSSEC is being disabled for this zone; remove all"
              + " of its DS records from the parent zone");
    } else if (signing.getDelegationCount() == 0) {
      session.warn(
          "do not add a DS record to the parent zone yet: resolvers may still have"
              + " unsigned answers in their caches; "
              + nextStep(signing)
              + "see swarmctl dnssec status "
              + ShellCommand.word(zone.id()));
      session.note(
          "to see the future DS record anyway, read the field ds of: "
              + ShellCommand.of("swarmctl dnssec keys", zone.id(), "-o", "json"));
    }
  }

  private static String nextStep(ZoneSigning signing) {
    if (signing.getNextMillis() == 0) {
      return "";
    }
    var time = Instant.ofEpochMilli(signing.getNextMillis()).truncatedTo(ChronoUnit.SECONDS);
    var wait = signing.hasNextWait() ? ", after " + signing.getNextWait().getText() : "";
    return "at %s%s, %s; ".formatted(time, wait, signing.getNext());
  }

  @Command(
      name = "keys",
      description = "Lists the DNSSEC keys (KSK, ZSK, CSK) of a zone and their rollover states.",
      footer = {
        "",
        "A CSK has both a ZSK STATE and a KSK STATE. The states are:",
        "  early     signs, but is not yet published (start of an algorithm rollover)",
        "  coming    published, so that resolvers can cache it before it is used",
        "  wanted    waiting for its DS record in the parent zone",
        "  active    in use",
        "  replaced  superseded, but kept while resolvers may still need it",
        "  late      signs, but is no longer published (end of an algorithm rollover)",
        "",
        "Example:",
        "  swarmctl dnssec keys example.org -o json"
      })
  void keys(@Mixin ZoneArgument zone) throws InterruptedException {
    var request = zone.request();
    var signing = session.cluster().call(admin -> admin.getSigning(request));
    session.list(DnssecStatusView.KEYS, "keys", "no keys", signing.getKeysList());
  }

  @Command(
      name = "automatic",
      description =
          "Returns a zone whose keys are managed through the HTTP API to automatic rollovers.",
      footer = {
        "",
        "All keys of the zone must be active and published. They stay in use until the signing"
            + " policy requires a rollover; if no key has the policy's algorithm, that rollover starts at once.",
        "",
        "Example:",
        "  swarmctl dnssec automatic example.org"
      })
  void automatic(@Mixin ZoneArgument zone) throws InterruptedException {
    var current = zone.request();
    var signing = session.cluster().call(admin -> admin.getSigning(current));
    var request = SignZoneRequest.newBuilder().setOrigin(zone.id()).setAutomatic(true).build();
    DnssecStatusView.show(
        session,
        signing.getManual() ? session.cluster().call(admin -> admin.signZone(request)) : signing);
  }

  @Command(
      name = "resign",
      description = "Replaces all signatures of a zone, without changing its keys.",
      footer = {
        "",
        "The cluster automatically replaces signatures that are about to expire or not yet"
            + " valid. Use this command if signatures are wrong for another reason. Changes to the"
            + " zone wait while it is signed, and secondary servers then transfer the whole zone."
            + " Signatures from an offline KSK are kept. Send the request to a primary node.",
        "",
        "Example:",
        "  swarmctl dnssec resign example.org"
      })
  void resign(@Mixin ZoneArgument zone) throws InterruptedException {
    var request = zone.request();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.resignZone(request)));
  }

  @Command(
      name = "roll",
      description = "Starts a key rollover (KSK, ZSK or CSK) for a zone.",
      footer = {
        "",
        "By default, all keys of the zone are replaced. The cluster waits between the"
            + " steps until old records have expired from resolver caches. A KSK or CSK"
            + " rollover also waits for the new DS record in the parent zone; see"
            + " swarmctl dnssec ds. Follow the progress with swarmctl dnssec status.",
        "",
        "Examples:",
        "  swarmctl dnssec roll example.org",
        "  swarmctl dnssec roll example.org --zsk"
      })
  static final class Roll extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();

    @ArgGroup private KeyRoleOption keyRole = new KeyRoleOption();

    /// Allows either `--zsk` or `--ksk`.
    private static final class KeyRoleOption {
      @Option(
          names = "--zsk",
          description =
              "Roll over only the zone signing key (ZSK), which signs the zone's records.")
      private boolean zsk;

      @Option(
          names = "--ksk",
          description =
              "Roll over only the key signing key (KSK), to which the parent's DS record refers.")
      private boolean ksk;
    }

    @Option(
        names = "--now",
        description =
            "Emergency rollover for a compromised key: sign with the new key"
                + " immediately. Some resolvers fail to validate the zone until"
                + " the DNSKEY TTL (one hour by default) has passed.")
    private boolean now;

    @Option(
        names = "--keep",
        description =
            "Do not start a rollover. Instead, declare that the keys held by a removed"
                + " primary node are not compromised, which clears the warning about them.")
    private boolean keep;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request =
          RollKeysRequest.newBuilder()
              .setOrigin(zone.id())
              .setAtOnce(now)
              .setKeep(keep)
              .setWhich(
                  keyRole.zsk
                      ? RollKeysRequest.Which.ZONE
                      : keyRole.ksk ? RollKeysRequest.Which.ENTRY : RollKeysRequest.Which.ALL)
              .build();
      DnssecStatusView.show(session, session.cluster().call(admin -> admin.rollKeys(request)));
      return ExitCode.DONE;
    }
  }
}
