package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ProtectionChange;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.proto.ZoneSkeleton;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.input.NameInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "create",
    description = "Creates an empty zone, or a secondary zone of a primary server.",
    footer = {
      "",
      "Without --file or --from, the new zone contains only an SOA record, NS records,"
          + " and the addresses given with --ns. With --from, the command waits for the"
          + " first transfer (AXFR). The command fails if the zone already exists."
          + " An IPv4 or IPv6 network as ZONE stands for its reverse zone.",
      "",
      "To create a zone from a zone file, prefer swarmctl zone import.",
      "",
      "Examples:",
      "  swarmctl zone create example.org",
      "  swarmctl zone create example.org --ns ns1.example.net --ns ns2.example.net",
      "  swarmctl zone create example.org --ns ns1=192.0.2.1 --ns ns2=192.0.2.2,2001:db8::2",
      "  swarmctl zone create 192.0.2.0/24 --ns ns1.example.net",
      "  swarmctl zone create example.org --from 192.0.2.1 --key transfer.example.org",
      "  swarmctl zone create example.org --sign --protect",
      "  swarmctl zone create team.example.org --delegate --sign",
      "  swarmctl zone create corp.example --private",
      "  swarmctl zone create example.org --view office --overlay"
    })
final class ZoneCreateCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private PlacementOption placement = new PlacementOption();
  @Mixin private PrimaryOptions primaries = new PrimaryOptions();

  @Mixin private PrivateOption privacy = new PrivateOption();
  @Mixin private NoSignOption noSign = new NoSignOption();

  @Option(
      names = "--ns",
      paramLabel = "NAME[=ADDRESS,...]",
      description =
          "Name server of the zone; may be repeated. The first one becomes the SOA MNAME."
              + " A name server inside the zone needs its addresses, and its name may be"
              + " relative to the zone. Default: the name servers set with swarmctl zone defaults.")
  private List<String> nameServers = new ArrayList<>();

  @Option(
      names = "--contact",
      paramLabel = "NAME",
      description =
          "Contact mailbox for the SOA record (RNAME). Default: the contact"
              + " set with swarmctl zone defaults, or else hostmaster.")
  private @Nullable String contact;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description =
          "Zone file with the complete content of the zone. Prefer swarmctl zone import --new.")
  private @Nullable Path file;

  @Option(
      names = "--overlay",
      description =
          "With --view: create an overlay, which has the records of the default view's zone except for the changes made in the view."
              + " To convert an existing zone, see swarmctl zone import --overlay.")
  private boolean overlay;

  @Option(names = "--sign", description = "Enable DNSSEC, as swarmctl zone sign does.")
  private boolean sign;

  @Option(
      names = "--delegate",
      negatable = true,
      description =
          "Maintain the NS, glue and DS records in the parent zone, as swarmctl zone set --delegate does."
              + " Default: only for a public primary zone whose signed parent has no NS records for it.")
  private @Nullable Boolean delegate;

  @Option(
      names = "--protect",
      description = "Enable the change guards, as swarmctl zone set --protect does.")
  private boolean protect;

  private List<String> warnings = List.of();

  @Override
  protected void checkArguments() {
    if (file != null && !nameServers.isEmpty()) {
      throw CommandFailure.usage(
          "--ns and --file cannot be used together: the name servers come from the zone file");
    }
    if (sign && noSign.isGiven()) {
      throw CommandFailure.usage("--sign and --no-sign cannot be used together");
    }
    primaries.check();
    if (primaries.areGiven() && (file != null || !nameServers.isEmpty() || contact != null)) {
      throw CommandFailure.usage(
          "--from cannot be used with --file, --ns or --contact: the"
              + " whole zone is transferred from the primary server");
    }
    if (overlay) {
      checkOverlay();
    }
    if (primaries.areGiven()) {
      warnings =
          edit.takingOverride()
              .checkUnsupported(
                  "cannot be used with --from: the zone is created by a transfer from the primary server");
    }
    if (edit.ifSerial() != null) {
      throw CommandFailure.usage("--if-serial cannot be used when creating a zone");
    }
  }

  private void checkOverlay() {
    if (sign) {
      throw CommandFailure.usage("--overlay cannot be used with --sign; sign the base zone");
    }
    if (delegates()) {
      throw CommandFailure.usage(
          "--overlay cannot be used with --delegate; delegate the base zone");
    }
    if (ZoneOrigins.view(zone.id()).isEmpty()) {
      throw CommandFailure.usage("--overlay requires --view");
    }
    if (primaries.areGiven()
        || file != null
        || !nameServers.isEmpty()
        || contact != null
        || placement.applyTo(ZoneEdit.newBuilder()).hasGroup()) {
      throw CommandFailure.usage(
          "--overlay cannot be used with --from, --file, --ns, --contact or --group: an overlay starts with the records of its base zone, in the same placement group");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    warnings.forEach(session::warn);
    var code = createZone(session);
    if ((sign || protect || delegates()) && code.isCommitted() && !edit.dryRun()) {
      awaitSetup(session);
    }
    return code;
  }

  private boolean delegates() {
    return Boolean.TRUE.equals(delegate);
  }

  private ZoneSetup.Builder setup() {
    var setup = privacy.setup().setProtect(protect).setSign(sign && !primaries.areGiven());
    if (delegate == null) {
      return overlay || primaries.areGiven()
          ? setup
          : setup.setDelegation(ZoneSetup.Delegation.IF_NEEDED);
    }
    return delegate ? setup.setDelegation(ZoneSetup.Delegation.REQUIRED) : setup;
  }

  /// The cluster applies the settings even if this command ends. Each call returns as soon as its
  /// setting is in effect.
  private void awaitSetup(CommandSession session) throws InterruptedException {
    String id = zone.id();
    try {
      // The contacted node can apply the creation later than the leader; a current read waits for
      // it.
      var _ =
          new ZoneReader(session, id)
              .rrsets(ReadZoneRequest.newBuilder().setCurrent(true).setLimit(0), _ -> false);
      if (delegates()) {
        new DelegationCall(session, id).awaitNewZone();
      }
      if (protect) {
        var request = ProtectionChange.newBuilder().setOrigin(id).setProtect(true).build();
        session
            .cluster()
            .call(admin -> admin.changeProtection(request))
            .getWarningsList()
            .forEach(session::warn);
        session.print(id + " is protected");
      }
      if (sign) {
        var request = SignZoneRequest.newBuilder().setOrigin(id).build();
        session
            .cluster()
            .call(admin -> admin.signZone(request))
            .getWarningsList()
            .forEach(session::warn);
        session.print(
            "DNSSEC is enabled; for the %s, see: swarmctl dnssec status "
                    .formatted(delegates() ? "next steps" : "DS record")
                + ShellCommand.word(id));
      }
    } catch (CommandFailure e) {
      session.note(
          "the zone was created, but its setup may be incomplete; run:"
              + (delegates() ? " swarmctl zone set " + ShellCommand.word(id) + " --delegate;" : "")
              + (protect ? " swarmctl zone set " + ShellCommand.word(id) + " --protect;" : "")
              + (sign ? " swarmctl zone sign " + ShellCommand.word(id) : ""));
      throw e;
    }
  }

  private ExitCode createZone(CommandSession session) throws InterruptedException, IOException {
    if (primaries.areGiven()) {
      return createSecondary(session);
    }
    if (overlay) {
      return create(session, ZoneEdit.newBuilder().setOverlay(true));
    }
    if (file != null) {
      return ZoneImportCommand.forNewZone(edit, placement, privacy, noSign)
          .withSetup(setup().build())
          .withFollowUp(followUp(session))
          .importFile(session, ZoneFileArguments.of(file, zone.id(), zone.view()));
    }
    var names = new NamePrompt(session).names(zone.id());
    if (nameServers.isEmpty() && new ClusterZoneDefaults(session).nameServers().isEmpty()) {
      throw CommandFailure.usage(
          "no name servers specified; add --ns ns1.example.net, or set"
              + " defaults for all new zones with: swarmctl zone defaults"
              + " --ns ns1.example.net --ns ns2.example.net");
    }
    var skeleton = ZoneSkeleton.newBuilder();
    nameServers.forEach(typed -> skeleton.addNameServers(nameServer(typed, names)));
    if (contact != null) {
      skeleton.setContact(NameInput.absolute(names.mailbox(contact), names.zone()));
    }
    var text = ZoneText.newBuilder().setSkeleton(skeleton);
    return create(session, placement.applyTo(ZoneEdit.newBuilder().setCreate(text)));
  }

  private ExitCode create(CommandSession session, ZoneEdit.Builder creation)
      throws InterruptedException {
    creation.setOrigin(zone.id()).setPrivate(privacy.isGiven());
    if (!overlay || protect) {
      creation.setSetup(setup());
    }
    noSign.applyTo(creation);
    var changeset = edit.changeset(zone.id()).addZones(creation).build();
    return new EditRunner(session, edit, "")
        .withFollowUp(followUp(session))
        .run(new ChangesetCall(changeset, edit.level()));
  }

  private EditRunner.FollowUp followUp(CommandSession session) {
    return delegates()
        ? creation -> new DelegationCall(session, zone.id()).previewNewZone(privacy, creation)
        : EditRunner.FollowUp.NONE;
  }

  private ExitCode createSecondary(CommandSession session) throws InterruptedException {
    var request =
        placement
            .applyTo(primaries.request(session, zone.id()))
            .setMustBeNew(true)
            .setSetup(setup())
            .addAllOverride(edit.overrides())
            .setPrivate(privacy.isGiven())
            .build();
    var code =
        new ZoneRefreshWaiter(session)
            .await(session.cluster().callOnce(admin -> admin.followPrimaries(request)));
    if (code == ExitCode.DONE && (privacy.isGiven() || !ZoneOrigins.view(zone.id()).isEmpty())) {
      // The DNSSEC warnings depend on the keys in the transferred zone.
      var check = ZonePrivacyRequest.newBuilder().setOrigin(zone.id()).setCheckOnly(true).build();
      session
          .cluster()
          .call(admin -> admin.setZonePrivacy(check))
          .getWarningsList()
          .forEach(session::warn);
    }
    return code;
  }

  private static ZoneSkeleton.NameServer nameServer(String typed, NameInput names) {
    int equals = typed.indexOf('=');
    String name = equals < 0 ? typed : typed.substring(0, equals);
    if (name.isEmpty() || typed.chars().anyMatch(c -> c <= ' ' || c == ';' || c == '(')) {
      throw CommandFailure.usage(
          "--ns: invalid value '" + typed + "'; expected NAME or NAME=ADDRESS,...");
    }
    var addresses =
        equals < 0 ? List.<String>of() : List.of(typed.substring(equals + 1).split(",", -1));
    var host = addresses.isEmpty() ? names.externalNameServer(name) : names.target(name);
    return ZoneSkeleton.NameServer.newBuilder()
        .setName(host.contains(".") ? NameInput.absolute(host, names.zone()) : host)
        .addAllAddresses(addresses)
        .build();
  }
}
