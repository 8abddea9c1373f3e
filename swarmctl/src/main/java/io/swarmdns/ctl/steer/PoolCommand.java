package io.swarmdns.ctl.steer;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ListSteeringRequest;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.PutMode;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.SetTargetStateRequest;
import io.swarmdns.proto.TargetSpec;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl pool`: the pools of targets that steered names answer with.
@Command(
    name = "pool",
    description = "Manages pools: sets of addresses or host names with weights and a health check.",
    footer = {
      "",
      "Examples:",
      "  swarmctl pool create eu --target 192.0.2.1 --target 192.0.2.2 --check tcp://:443",
      "  swarmctl record set example.org www POOL eu --ttl 30",
      "  swarmctl pool show eu"
    })
public final class PoolCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        Create.class,
        method("list"),
        method("show"),
        Change.class,
        DrainCommand.Drain.class,
        DrainCommand.Undrain.class,
        Force.class,
        method("delete"));
  }

  @Command(
      name = "create",
      description = "Creates a pool and starts its health checks.",
      footer = {
        "",
        "A target without a check result is served only if too few others are up. If all targets"
            + " are down, all are served. To use the pool, add a POOL record or name the pool in"
            + " a steering policy.",
        "",
        "Examples:",
        "  swarmctl pool create eu --target 192.0.2.1 --target 192.0.2.2 \\",
        "    --check https://www.example.org/health --interval 5s",
        "  swarmctl pool create us --target 198.51.100.1=90 --target 198.51.100.2=10 \\",
        "    --mode weighted"
      })
  static final class Create extends SwarmCommand {
    @Mixin private NameArgument name = new NameArgument();
    @Mixin private PoolOptions options = new PoolOptions();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var pool = PoolSpec.newBuilder().setName(name.get().getName()).setZone(name.get().getZone());
      options.applyTo(session, pool);
      options.applyCheckAddresses(session, pool);
      if (pool.getTargetsCount() == 0) {
        throw CommandFailure.usage("a pool needs at least one target: add --target ADDRESS");
      }
      var request = PutPoolRequest.newBuilder().setPool(pool).setMode(PutMode.CREATE_ONLY).build();
      print(session, session.cluster().callOnce(admin -> admin.putPool(request)));
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the pools and the health of their targets.",
      footer = {"", "Example:", "  swarmctl pool list"})
  void list(
      @Option(
              names = "--zone",
              paramLabel = "ZONE",
              defaultValue = "",
              description = "List only the pools that this zone owns.")
          String zone,
      @Mixin ViewOption view)
      throws InterruptedException {
    var request = ListSteeringRequest.newBuilder().setZone(view.optionalZone(zone)).build();
    PoolView.list(session, session.cluster().call(admin -> admin.listPools(request)));
  }

  @Command(
      name = "show",
      description =
          "Shows a pool with its drains, each target's state per region, and recent transitions.",
      footer = {"", "Example:", "  swarmctl pool show eu"})
  void show(@Mixin NameArgument name) throws InterruptedException {
    print(session, session.cluster().call(admin -> admin.getPool(name.get())));
  }

  @Command(
      name = "set",
      description = "Changes a pool. Settings that are not given stay unchanged.",
      footer = {
        "",
        "--target replaces the whole list of targets. All names that use the pool follow the"
            + " change.",
        "",
        "Examples:",
        "  swarmctl pool set eu --add-target 192.0.2.3 --remove-target 192.0.2.1",
        "  swarmctl pool set us --add-target 198.51.100.2=50",
        "  swarmctl pool set eu --interval 2s --fall 2"
      })
  static final class Change extends SwarmCommand {
    @Mixin private NameArgument name = new NameArgument();
    @Mixin private PoolOptions options = new PoolOptions();
    @Mixin private ChangeTypesOption changeTypes = new ChangeTypesOption();

    @Option(
        names = "--add-target",
        paramLabel = "TARGET[=WEIGHT]",
        split = ",",
        description = "Add a target, or change the weight of an existing one.")
    private List<String> added = new ArrayList<>();

    @Option(
        names = "--remove-target",
        paramLabel = "TARGET",
        split = ",",
        description = "Remove a target.")
    private List<String> removed = new ArrayList<>();

    @Option(
        names = "--no-check",
        description = "Remove the health check. With --check, define a new one from the defaults.")
    private boolean removesCheck;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var before = session.cluster().call(admin -> admin.getPool(name.get())).getPool();
      var pool = removesCheck ? before.toBuilder().clearCheck() : before.toBuilder();
      options.applyTo(session, pool);
      removed.forEach(target -> remove(pool, PoolOptions.address(target)));
      added.forEach(target -> add(pool, PoolOptions.target(target, before.getTargetsList())));
      options.applyCheckAddresses(session, pool);
      if (pool.build().equals(before)) {
        session.warn("the options do not change the pool");
      }
      var request =
          PutPoolRequest.newBuilder()
              .setPool(pool)
              .setExpected(before)
              .setChangeTypes(changeTypes.given())
              .build();
      print(session, session.cluster().call(admin -> admin.putPool(request)));
      return ExitCode.DONE;
    }

    private static int indexOf(PoolSpec.Builder pool, String address) {
      return pool.getTargetsList().stream().map(TargetSpec::getAddress).toList().indexOf(address);
    }

    private static void remove(PoolSpec.Builder pool, String address) {
      if (indexOf(pool, address) < 0) {
        throw CommandFailure.refused("pool " + pool.getName() + " has no target " + address);
      }
      pool.removeTargets(indexOf(pool, address));
    }

    private static void add(PoolSpec.Builder pool, TargetSpec target) {
      int index = indexOf(pool, target.getAddress());
      if (index < 0) {
        pool.addTargets(target);
      } else if (target.hasWeight()) {
        pool.setTargets(index, target);
      }
    }
  }

  @Command(
      name = "force",
      description = "Forces a target up or down, or returns it to the control of the health check.",
      footer = {
        "",
        "Use this command from an external monitor. For maintenance, see swarmctl pool drain.",
        "",
        "Examples:",
        "  swarmctl pool force eu 192.0.2.1 down",
        "  swarmctl pool force eu 192.0.2.1 auto"
      })
  static final class Force extends SwarmCommand {
    /// The states, spelled as on the command line.
    enum State {
      up,
      down,
      auto
    }

    @Mixin private NameArgument name = new NameArgument();

    @Parameters(index = "1", paramLabel = "TARGET", description = "IP address or host name.")
    private String target = "";

    @Parameters(index = "2", paramLabel = "up|down|auto", description = "New state.")
    private State state = State.auto;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request =
          SetTargetStateRequest.newBuilder()
              .setName(name.get().getName())
              .setZone(name.get().getZone())
              .setTarget(target)
              .setState(TargetSpec.State.valueOf(state.name().toUpperCase(Locale.ROOT)))
              .build();
      print(session, session.cluster().call(admin -> admin.setTargetState(request)));
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "delete",
      aliases = "rm",
      description = "Deletes a pool that no record and no steering policy uses.",
      footer = {"", "Example:", "  swarmctl pool delete eu"})
  void delete(@Mixin NameArgument name) throws InterruptedException {
    session.cluster().callOnce(admin -> admin.deletePool(name.get()));
    session.done("pool " + name.get().getName() + " deleted");
  }

  private static void print(CommandSession session, PoolInfo info) {
    PoolView.show(session, info);
    info.getWarningsList().forEach(session::warn);
  }
}
