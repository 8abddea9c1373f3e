package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ProtectionChange;
import io.swarmdns.zone.input.NameInput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `swarmctl record lock` and `unlock`.
abstract class RecordLockCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Parameters(index = "1", paramLabel = "NAME", description = "Owner name; @ for the apex.")
  private String name = "";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "TYPE",
      defaultValue = "",
      description = "Record type. Default: all types that the name has now.")
  private String type = "";

  abstract ProtectionChange.Builder change(String rrsets);

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var owner = new NameInput(ZoneOrigins.origin(zone.id()), new NamePrompt(session)).owner(name);
    var request = change(owner + " " + type).setOrigin(zone.id()).build();
    var locks =
        session
            .cluster()
            .call(admin -> admin.changeProtection(request))
            .getProtection()
            .getLocksList();
    session.printJson(json -> json.field("origin", zone.id()).field("locks", locks));
    session.print(
        locks.isEmpty()
            ? "no records are locked"
            : Printable.of("locked: " + String.join(", ", locks)));
    return ExitCode.DONE;
  }

  @Command(
      name = "lock",
      description = "Locks records, so that only an owner can change or delete them.",
      footer = {
        "",
        "An editor can lock records only in a protected zone. swarmctl zone show lists the locks.",
        "",
        "Example:",
        "  swarmctl record lock example.org @ MX"
      })
  static final class Lock extends RecordLockCommand {
    @Override
    ProtectionChange.Builder change(String rrsets) {
      return ProtectionChange.newBuilder().addLock(rrsets);
    }
  }

  @Command(
      name = "unlock",
      description = "Removes the lock from records. Requires the level owner.",
      footer = {"", "Example:", "  swarmctl record unlock example.org @ MX"})
  static final class Unlock extends RecordLockCommand {
    @Override
    ProtectionChange.Builder change(String rrsets) {
      return ProtectionChange.newBuilder().addUnlock(rrsets);
    }
  }
}
