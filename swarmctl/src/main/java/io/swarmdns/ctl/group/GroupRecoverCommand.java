package io.swarmdns.ctl.group;

import io.swarmdns.ctl.backup.BackupZoneDownloader;
import io.swarmdns.ctl.bulk.BulkReport;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.edit.ZoneImportCall;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.GroupNode;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.RecoverGroupRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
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

  @Option(
      names = "--without-missing",
      description = "With --from-backup: continue without the zones that cannot be restored.")
  private boolean withoutMissing;

  @Mixin private YesOption yes = new YesOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    if (fromBackup != node.isEmpty() || (!fromBackup && (key != null || withoutMissing))) {
      throw CommandFailure.usage("specify either --from NODE, or --from-backup --key FILE");
    }
    if (fromBackup && key == null && !withoutMissing) {
      throw CommandFailure.usage(
          "--from-backup requires --key FILE; if there is no backup, use"
              + " --without-missing to abandon the group's zones");
    }
    var request = RecoverGroupRequest.newBuilder().setGroup(group).setNode(node).build();
    var plan =
        session
            .cluster()
            .call(admin -> admin.recoverGroup(request.toBuilder().setDryRun(true).build()));
    plan.getConsequencesList().forEach(session::warn);
    // Download the zones before changing anything. The recovered group starts empty and is soon
    // backed up, and that empty backup would then be the newest one.
    var files = download(session, plan.getZonesList());
    warnOfOverlays(session, files.keySet());
    if (!session.confirmed("Recover placement group " + group + "?", yes)) {
      delete(files.values());
      return ExitCode.FAILED;
    }
    session.cluster().call(admin -> admin.recoverGroup(request));
    awaitGroup(session);
    if (fromBackup) {
      return restore(session, files);
    }
    session.done("placement group " + group + " is recovered from " + node);
    return ExitCode.DONE;
  }

  private Map<String, Path> download(CommandSession session, List<String> zones)
      throws InterruptedException, IOException {
    var files = new LinkedHashMap<String, Path>();
    if (key == null || zones.isEmpty()) {
      zones.forEach(zone -> session.warn("zone " + zone + " will not be restored"));
      return files;
    }
    var backups = BackupZoneDownloader.newest(session, key, zones.getFirst());
    for (var zone : zones) {
      var file = Files.createTempFile("swarmctl", ".zone"); // readable by its owner only
      try {
        backups.downloadLost(zone, file);
        files.put(zone, file);
      } catch (CommandFailure e) {
        Files.delete(file);
        var problem = "zone " + zone + " cannot be restored: " + e.getMessage();
        if (!withoutMissing) {
          delete(files.values());
          throw CommandFailure.failed(
              problem
                  + ". Nothing was changed. To continue without such zones, add --without-missing");
        }
        session.warn(problem);
      }
    }
    return files;
  }

  /// A zone file does not show whether it is an overlay, but an overlay is always in the placement
  /// group of its base.
  private static void warnOfOverlays(CommandSession session, Collection<String> zones) {
    for (var zone : zones) {
      if (!ZoneOrigins.view(zone).isEmpty() && zones.contains(ZoneOrigins.origin(zone))) {
        session.warn(
            ("%s is restored as a separate zone; if it was an overlay, then export it, delete it,"
                    + " run swarmctl zone create %<s --overlay, and import the export")
                .formatted(zone));
      }
    }
  }

  private static void delete(Collection<Path> files) throws IOException {
    for (var file : files) {
      Files.delete(file);
    }
  }

  private void awaitGroup(CommandSession session) throws InterruptedException {
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (session
        .cluster()
        .call(admin -> admin.listGroups(ListGroupsRequest.getDefaultInstance()))
        .getGroupsList()
        .stream()
        .noneMatch(info ->
            info.getGroup() == group
                && info.getFounded()
                && info.getNodesList().stream().anyMatch(GroupNode::getReady))) {
      if (System.nanoTime() - deadline > 0) {
        throw CommandFailure.failed(
            "the new log of placement group " + group + " has not started; see swarmctl status");
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private ExitCode restore(CommandSession session, Map<String, Path> files)
      throws InterruptedException {
    var report = new BulkReport(session);
    var options = new EditOptions();
    for (var entry : files.entrySet()) {
      var zone = entry.getKey();
      var file = entry.getValue();
      report.add(
          zone,
          () -> {
            var header =
                options
                    .header(zone, "the backup")
                    .setRestoreKeys(true)
                    .setGroup(group)
                    .setComment("restored from a backup");
            var call = new ZoneImportCall(header.build(), ZoneFileUpload.of(file, "the backup"));
            if (!(new EditRunner(session, options, "the backup").submit(call)
                instanceof SubmissionResult.Done)) {
              throw CommandFailure.failed(
                  "was not imported; retry with: swarmctl zone import "
                      + zone
                      + " "
                      + file
                      + " --group "
                      + group);
            }
            Files.delete(file);
            return BulkReport.ZoneResult.DONE;
          });
    }
    return report.finish("restored");
  }
}
