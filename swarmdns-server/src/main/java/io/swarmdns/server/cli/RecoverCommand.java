package io.swarmdns.server.cli;

import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.cluster.node.ClusterFiles;
import io.swarmdns.cluster.node.ClusterRecovery;
import io.swarmdns.cluster.node.ClusterRecovery.GroupOutcome;
import io.swarmdns.gossip.identity.IdentityException;
import io.swarmdns.server.daemon.DataDirectory;
import io.swarmdns.server.daemon.NodeOptions;
import io.swarmdns.server.daemon.ServerVersion;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `swarmdnsd recover`: for the day on which most voters are gone for good.
@Command(
    name = "recover",
    description = "Makes this node the swarm's only voter, when most voters are gone for good.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Edits need a majority of the voters. When that is lost for good, this makes one survivor decide",
      "alone. Choose the survivor with the highest applied index (swarmctl status at each). Then:",
      "  1. stop the survivor, and make sure that the lost nodes never start again with their old data:",
      "     two of them together could be a majority, and the swarm would be two;",
      "  2. swarmdnsd recover --config FILE --i-know-that-edits-may-be-lost",
      "  3. start the survivor; swarmctl node remove each lost node; let new ones join.",
      "Edits that only the lost nodes had are lost. Listeners that live are taken in again by",
      "themselves.",
      "",
      "Placement groups on this node are recovered when it starts, if they have no quorum either. The",
      "others are listed with the command that restores them from a backup.",
      "",
      "If a log is damaged and no other node has it, add --cut-damage. It applies to every group.",
      "",
      "Example:",
      "  swarmdnsd recover --config /etc/swarmdns/swarmdns.yaml --i-know-that-edits-may-be-lost"
    })
public final class RecoverCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ConfigOption config = new ConfigOption();

  @Option(
      names = "--i-know-that-edits-may-be-lost",
      required = true,
      description = "Says that you have read what is below.")
  private boolean confirmed;

  @Option(
      names = "--cut-damage",
      description =
          "Copies a log that cannot be read to its end, and goes on with what is before the damage,"
              + " or with the newest snapshot where that has more.")
  private boolean cutDamage;

  @Override
  public Integer call() throws Exception {
    if (!confirmed) {
      throw new ParameterException(spec.commandLine(), "say that you know what may be lost");
    }
    var configuration = config.read();
    var out = spec.commandLine().getOut();
    try (var service = SystemdService.pause(config, configuration, out);
        var directory = DataDirectory.lock(configuration.node().dataDirectory())) {
      var files = new ClusterFiles(directory.path());
      if (!files.hasIdentity()) {
        throw new IdentityException(
            files.identity().path() + " is not there: this machine is no node of a swarm");
      }
      var options = new NodeOptions(configuration).cluster(files);
      var outcome =
          ClusterRecovery.recover(
              files,
              files.isStandalone() ? options.standalone(options.adminSocket()) : options,
              cutDamage);
      out.println(
          "node "
              + outcome.node()
              + " is the only voter now; its log ends at index "
              + outcome.lastIndex());
      outcome
          .copy()
          .ifPresent(copy -> out.println("the log was damaged and is cut; as it was: " + copy));
      if (!outcome.forgotten().isEmpty()) {
        out.println("forgotten: " + String.join(", ", outcome.forgotten()));
        out.println("these must never start again with their old data");
      }
      var groups = ClusterRecovery.recoverGroups(files, cutDamage);
      groups.forEach((group, result) ->
          out.println("placement group " + group + ": " + describe(group, result)));
      out.println(service.nextStep());
      return groups.values().stream().anyMatch(GroupOutcome.Unusable.class::isInstance) ? 1 : 0;
    }
  }

  private String describe(int group, GroupOutcome outcome) {
    var restore = GroupQuorum.restoreCommand(group);
    return switch (outcome) {
      case GroupOutcome.Prepared(var copy) ->
          "recovered from this node when it starts, unless the group still has a quorum"
              + copy.map(path -> "; its log was damaged and is cut; as it was: " + path).orElse("");
      case GroupOutcome.Unusable(var reason) ->
          "NOT recovered: "
              + reason
              + ". "
              + (cutDamage ? "Start" : "Run this command again with --cut-damage, or start")
              + " the node and run: "
              + restore;
      case GroupOutcome.NotLocal(var holders) ->
          "not on this node. If "
              + String.join(", ", holders)
              + " cannot return, start this node and run: "
              + restore;
    };
  }
}
