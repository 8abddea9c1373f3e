package io.swarmdns.server.cli;

import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.cluster.recovery.ClusterRecovery;
import io.swarmdns.cluster.recovery.ClusterRecovery.GroupOutcome;
import io.swarmdns.cluster.recovery.RootLogCut;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.raft.log.EntryFailedException;
import io.swarmdns.server.daemon.DataDirectory;
import io.swarmdns.server.daemon.NodeOptions;
import io.swarmdns.server.daemon.ServerVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `swarmdnsd recover`: makes this node the only voter after a majority of the voters is
/// permanently lost.
@Command(
    name = "recover",
    description = "Makes this node the only voter after a majority of voters is permanently lost.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "The cluster needs a majority of its voters to commit changes. If that majority is"
          + " permanently lost, this command makes one surviving node the only voter. Changes that"
          + " only the lost nodes had are lost. Zone serials are raised, so that secondary servers"
          + " transfer the recovered zones. Externally signed zones keep their serials.",
      "",
      "  1. Run swarmctl status on each survivor, and choose the one with the highest applied index.",
      "  2. Stop that node. Leave the other survivors running: they rejoin automatically.",
      "  3. Run this command on the chosen node, then start the node.",
      "  4. Remove each lost node with swarmctl node remove, and join new nodes.",
      "",
      "Lost voters that return cannot undo the recovery, but they can form a second cluster."
          + " They are fenced when they reach a recovered primary node: they then reject changes,"
          + " and swarmctl status shows how they can rejoin.",
      "",
      "Placement groups on this node that have also lost their quorum are recovered when"
          + " the node starts. For each other placement group, the output shows the command that"
          + " restores the group from a backup.",
      "",
      "If a replicated log is damaged and no other node has a copy, add --cut-damage. That"
          + " option applies to every placement group.",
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
      description = "Confirms that you accept the loss of changes that only the lost nodes had.")
  private boolean confirmed;

  @Option(
      names = "--cut-damage",
      description =
          "Truncates a damaged replicated log at the point of damage, after"
              + " saving a copy. If the newest snapshot is more recent than the"
              + " remaining log, recovery continues from the snapshot.")
  private boolean cutDamage;

  @Option(
      names = "--cut-before",
      paramLabel = "INDEX",
      description =
          "Drops this entry of group 0, which a software defect prevents from being applied, and all later ones. A fixed release loses nothing, so prefer that.")
  private @Nullable Long cutBefore;

  @Override
  public Integer call() throws Exception {
    if (!confirmed) {
      throw new ParameterException(
          spec.commandLine(),
          "recovery can lose changes; confirm with --i-know-that-edits-may-be-lost");
    }
    var configuration = config.read();
    var out = spec.commandLine().getOut();
    try (var service = SystemdService.pause(config, configuration, out);
        var directory = DataDirectory.lock(configuration.node().dataDirectory())) {
      var files = new ClusterFiles(directory.path());
      if (!files.hasIdentity()) {
        throw new IdentityException(
            "nothing to recover: this machine is not a cluster node ("
                + files.identity().path()
                + " does not exist)");
      }
      var options = new NodeOptions(configuration).cluster(files);
      if (cutBefore != null) {
        new RootLogCut(files, cutBefore).run().forEach(out::println);
      }
      var outcome =
          ClusterRecovery.recover(
              files,
              files.isStandalone() ? options.standalone(options.adminSocket()) : options,
              cutDamage);
      out.println(
          "node "
              + outcome.node()
              + " is now the only voter; its replicated log ends at index "
              + outcome.lastIndex());
      outcome
          .copy()
          .ifPresent(copy ->
              out.println(
                  "the replicated log was damaged and has been truncated; the original is saved in "
                      + copy));
      if (!outcome.forgotten().isEmpty()) {
        out.println(
            "members dropped from the replicated log: " + String.join(", ", outcome.forgotten()));
      }
      advise(outcome, out);
      var groups = ClusterRecovery.recoverGroups(files, cutDamage);
      groups.forEach((group, result) ->
          out.println("placement group " + group + ": " + describe(group, result)));
      out.println(service.nextStep());
      return groups.values().stream().anyMatch(GroupOutcome.Unusable.class::isInstance) ? 1 : 0;
    } catch (EntryFailedException e) {
      throw new IOException(
          e.getMessage()
              + "; install a fixed release, or drop the entry with --cut-before "
              + e.health().index(),
          e);
    }
  }

  private static void advise(ClusterRecovery.Outcome outcome, PrintWriter out) {
    var survivors = new TreeSet<>(outcome.forgotten());
    outcome.lostVoters().forEach(survivors::remove);
    if (!survivors.isEmpty()) {
      out.println(
          "start these members or leave them running, and they rejoin automatically: "
              + String.join(", ", survivors));
    }
    if (!outcome.lostVoters().isEmpty()) {
      out.println(
          "lost voters: "
              + String.join(", ", outcome.lostVoters())
              + ". Keep them stopped if you can: until they are fenced,"
              + " they may accept changes that this cluster never receives");
    }
  }

  private static String describe(int group, GroupOutcome outcome) {
    var restore = GroupQuorum.restoreCommand(group);
    return switch (outcome) {
      case GroupOutcome.Prepared(var copy) ->
          "will be recovered from this node at the next"
              + " start, unless the group still has a quorum"
              + copy.map(path ->
                      "; its damaged log was truncated, and the original is saved in " + path)
                  .orElse("");
      case GroupOutcome.Unusable(var reason, var isWorthCutting) ->
          "NOT recovered: "
              + reason
              + ". "
              + (isWorthCutting ? "Run this command again with --cut-damage, or start" : "Start")
              + " the node and run: "
              + restore;
      case GroupOutcome.NotLocal(var holders) ->
          "not stored on this node. If its nodes ("
              + String.join(", ", holders)
              + ") are permanently lost, start this node and run: "
              + restore;
    };
  }
}
