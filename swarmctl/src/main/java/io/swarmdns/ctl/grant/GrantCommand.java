package io.swarmdns.ctl.grant;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Grant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl grant`.
@Command(
    name = "grant",
    description = {
      "Lets other servers and programs do something by DNS itself:",
      "transfer zones from here, notify this swarm of changes, or update records."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "With --key and --from both must be so. Each grant has a number: see swarmctl grants.",
      "Updates may change every record of the zones, or those of some names and types. For some",
      "names, types that decide about others must be named: NS, SOA, DNAME, RRSIG, NSEC, NSEC3,",
      "NSEC3PARAM; ANY stands for all.",
      "",
      "Examples:",
      "  swarmctl grant transfer example.org --key transfer.example.org",
      "  swarmctl grant transfer --all-zones --from 192.0.2.0/24 --from 2001:db8::/32",
      "  swarmctl grant transfer secret.example.org --except",
      "  swarmctl grant update example.org --key acme --name _acme-challenge.www --type TXT",
      "  swarmctl grant update example.org --key dhcp --below dyn --type A,AAAA,DHCID",
      "  swarmctl grant update example.org --self"
    })
public final class GrantCommand extends SwarmCommand {
  @Parameters(index = "0", paramLabel = "transfer|notify|update", description = "What they may do.")
  private GrantVerb verb = GrantVerb.transfer;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "ZONE",
      description = "To these zones, and all below them.")
  private List<String> zones = new ArrayList<>();

  @Option(names = "--all-zones", description = "To every zone, also to later ones.")
  private boolean allZones;

  @Option(
      names = "--key",
      paramLabel = "NAME",
      description = "Whoever signs with this key; several times: with one of them.")
  private List<String> keys = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "NETWORK",
      description = "Whoever asks from there; several times: from one of them.")
  private List<String> networks = new ArrayList<>();

  @Option(names = "--anybody", description = "Everybody: in place of --key and --from.")
  private boolean anybody;

  @Option(names = "--except", description = "The contrary: they may not, whatever else is granted.")
  private boolean except;

  @Mixin private UpdateGrantOptions records = new UpdateGrantOptions();

  @Override
  protected void checkArguments() {
    records.check(verb);
    if (zones.isEmpty() != allZones) {
      throw CommandFailure.usage("which zones? name some, or say --all-zones");
    }
    boolean isForAll = keys.isEmpty() && networks.isEmpty();
    if (isForAll && !anybody && !except && !records.usesKeyName()) {
      throw CommandFailure.usage("who may? name a --key, a network with --from, or say --anybody");
    }
    if (anybody && !isForAll) {
      throw CommandFailure.usage("--anybody goes without --key and --from");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var origins = zones.stream().map(ZoneOrigins::absolute).toList();
    var request =
        Grant.newBuilder()
            .addVerbs(verb.verb())
            .addAllZones(origins)
            .addAllKeys(keys.stream().map(ZoneOrigins::absolute).toList())
            .addAllNetworks(networks)
            .setException(except);
    records.add(request, origins);
    var made = session.cluster().call(admin -> admin.addGrant(request.build()));
    session.show(GrantsCommand.COLUMNS, made);
    session.warn(made.getAdvice());
    return ExitCode.DONE;
  }
}
