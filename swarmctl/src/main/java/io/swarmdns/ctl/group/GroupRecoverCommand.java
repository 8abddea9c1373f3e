package io.swarmdns.ctl.group;

import io.swarmdns.ctl.backup.BackupKeyOption;
import io.swarmdns.ctl.backup.BackupZoneDownloader;
import io.swarmdns.ctl.backup.BranchOption;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.connect.Backoff;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.proto.GroupNode;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.RecoverGroupRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "recover",
    description = "Makes a placement group writable again after its voters are permanently lost.",
    footer = {
      "",
      "The command shows which data may be lost and prompts for confirmation. The"
          + " group then continues with a new replicated log, and the cluster copies the"
          + " group to other nodes. Former voters that return cannot use their old copy.",
      "",
      "Examples:",
      "  swarmctl group recover 2 --from ns3",
      "  swarmctl group recover 2 --from-backup --key alice.key"
    })
final class GroupRecoverCommand extends SwarmCommand {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  @Parameters(paramLabel = "GROUP", description = "Number of the placement group.")
  private int group;

  @Option(
      names = "--from",
      paramLabel = "NODE",
      description = "Recover from the copy on this node, which must be running.")
  private String node = "";

  @Option(
      names = "--from-backup",
      description = "Restore the zones from the newest backup. Use this if no node has a copy.")
  private boolean fromBackup;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "With --from-backup: the private key file of a"
              + " recipient, from swarmctl backup keygen.")
  private @Nullable Path key;

  @Option(names = "--signer", paramLabel = "FINGERPRINT", description = BackupKeyOption.SIGNER_HELP)
  private List<String> signers = List.of();

  @Option(
      names = "--without-missing",
      description = "With --from-backup: continue without the zones that cannot be restored.")
  private boolean withoutMissing;

  @Option(
      names = "--resume",
      paramLabel = "DIRECTORY",
      description = "Import the zones that an unfinished --from-backup has left in this directory.")
  private @Nullable Path resume;

  @Option(
      names = "--cut-before",
      paramLabel = "INDEX",
      description =
          "With --from: drop this log entry, which a software defect prevents from being applied, and all later ones.")
  private @Nullable Long cutBefore;

  @Mixin private final BranchOption branches = new BranchOption();
  @Mixin private YesOption yes = new YesOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    if (key == null && !branches.ids().isEmpty()) {
      throw CommandFailure.usage("--branch requires --from-backup --key FILE");
    }
    if (key == null && !signers.isEmpty()) {
      throw CommandFailure.usage("--signer requires --from-backup --key FILE");
    }
    if (cutBefore != null) {
      if (node.isEmpty() || cutBefore < 1) {
        throw CommandFailure.usage("--cut-before requires a positive index, and --from NODE");
      }
    }
    if (resume != null) {
      if (fromBackup || !node.isEmpty() || key != null || withoutMissing) {
        throw CommandFailure.usage("--resume cannot be combined with another source");
      }
      return new LostZones(session, group, resume).restore();
    }
    if (fromBackup != node.isEmpty() || (!fromBackup && (key != null || withoutMissing))) {
      throw CommandFailure.usage("specify either --from NODE, or --from-backup --key FILE");
    }
    if (fromBackup && key == null && !withoutMissing) {
      throw CommandFailure.usage(
          "--from-backup requires --key FILE; if there is no backup, use"
              + " --without-missing to abandon the group's zones");
    }
    var request =
        RecoverGroupRequest.newBuilder()
            .setGroup(group)
            .setNode(node)
            .setCutBefore(cutBefore == null ? 0 : cutBefore)
            .build();
    var plan =
        session
            .cluster()
            .call(admin -> admin.recoverGroup(request.toBuilder().setDryRun(true).build()));
    plan.getConsequencesList().forEach(session::warn);
    var question = "Recover placement group " + group + "?";
    if (!fromBackup) {
      if (!session.confirmed(question, yes)) {
        return ExitCode.FAILED;
      }
      recover(session, request);
      session.done("placement group " + group + " is recovered from " + node);
      return ExitCode.DONE;
    }
    // Download the zones before changing anything. The recovered group starts empty and is backed
    // up at once, and that empty backup would then be the newest one.
    var lost = new LostZones(session, group, Files.createTempDirectory("swarmctl"));
    boolean isConfirmed = false;
    try {
      var steering = download(session, plan.getZonesList(), lost);
      if (!session.confirmed(question, yes)) {
        return ExitCode.FAILED;
      }
      for (var definitions : steering) {
        definitions.commit(session);
      }
      isConfirmed = true;
    } finally {
      if (!isConfirmed) {
        lost.delete();
      }
    }
    session.print("if the import is interrupted, continue with: " + lost.resumeCommand());
    recover(session, request);
    return lost.restore();
  }

  /// Returns the deleted pools and policies that the zones need.
  private List<SteeringFiles> download(CommandSession session, List<String> zones, LostZones lost)
      throws InterruptedException, IOException {
    lost.list(zones);
    if (key == null || zones.isEmpty()) {
      zones.forEach(zone -> session.warn("zone " + zone + " will not be restored"));
      return List.of();
    }
    var steering = new ArrayList<SteeringFiles>();
    var backups =
        BackupZoneDownloader.newest(
            session, BackupKeyOption.of(key, signers), zones.getFirst(), branches);
    for (int i = 0; i < zones.size(); i++) {
      var file = lost.stream(i);
      try {
        steering.add(backups.downloadLost(zones.get(i), file));
      } catch (CommandFailure e) {
        e.rethrowIfUnreachable(); // A lost connection does not show that the zone is missing.
        Files.delete(file);
        var problem = "zone " + zones.get(i) + " cannot be restored: " + e.getMessage();
        if (!withoutMissing) {
          throw CommandFailure.failed(
              problem
                  + ". Nothing was changed. To continue without such zones, add --without-missing");
        }
        session.warn(problem);
      }
    }
    return steering;
  }

  private void recover(CommandSession session, RecoverGroupRequest request)
      throws InterruptedException {
    session.cluster().call(admin -> admin.recoverGroup(request));
    if (!new Backoff(START_TIMEOUT).await(() -> hasStarted(session), started -> started)) {
      throw CommandFailure.failed(
          "the new log of placement group " + group + " has not started; see swarmctl status");
    }
  }

  private boolean hasStarted(CommandSession session) throws InterruptedException {
    var groups =
        session
            .cluster()
            .call(admin -> admin.listGroups(ListGroupsRequest.getDefaultInstance()))
            .getGroupsList();
    return groups.stream()
        .anyMatch(info ->
            info.getGroup() == group
                && info.getFounded()
                && info.getNodesList().stream().anyMatch(GroupNode::getReady));
  }
}
