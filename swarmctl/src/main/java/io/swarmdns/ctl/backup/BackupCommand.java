package io.swarmdns.ctl.backup;

import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.backup.vault.FileStatus;
import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.RootCommand;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.connect.Backoff;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.proto.BackupsReply;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.SavedFilesInfo;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedGroupInfo;
import io.swarmdns.proto.Unsaved;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `swarmctl backup`: manages the encrypted backups of all zones, which are stored on several
/// nodes.
@Command(
    name = "backup",
    description = "Manages, verifies and restores the encrypted backups of all zones.",
    footer = {
      "",
      "Nodes create backups automatically once at least one"
          + " recipient can decrypt them. To set this up:",
      "  swarmctl backup keygen alice            # keep alice.key outside the cluster",
      "  swarmctl backup recipients add alice alice.pub",
      "  swarmctl backup now                     # optional: do not wait for the first backup",
      "  swarmctl backup list",
      "To restore a cluster that has lost all of its nodes, see: swarmdnsd restore --help"
    })
public final class BackupCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        BackupSetupCommand.class,
        Keygen.class,
        BackupRecipientsCommand.class,
        Now.class,
        ListBackups.class,
        BackupReportCommand.class,
        BackupRestoreCommands.Show.class,
        BackupRestoreCommands.Restore.class,
        BackupVerifyCommand.class,
        BackupDrillCommand.class);
  }

  /// `swarmctl backup keygen`: the private key is generated locally and never leaves this machine.
  @Command(
      name = "keygen",
      description = "Generates a key pair for a recipient, who can decrypt this cluster's backups.",
      footer = {
        "",
        "NAME.key is the private key, which decrypts backups. It is protected by a"
            + " passphrase, which is prompted for or read from SWARMDNS_PASSPHRASE. Store the"
            + " file where it survives the loss of the cluster. NAME.pub is the public key,"
            + " for swarmctl backup recipients add. The private key file also records the"
            + " cluster's signing key, so that forged backups are rejected.",
        "",
        "After restoring a cluster, use --from to create a key file that has the same"
            + " keys and passphrase as the old file, but trusts the new cluster's backups.",
        "",
        "Examples:",
        "  swarmctl backup keygen alice && swarmctl backup recipients add alice alice.pub",
        "  swarmctl backup keygen alice-2026 --from alice.key"
      })
  static final class Keygen extends SwarmCommand {
    @Parameters(
        paramLabel = "NAME",
        description = "Base name of the output files NAME.key and NAME.pub.")
    private String name = "";

    @Option(
        names = "--from",
        paramLabel = "FILE",
        description =
            "Private key file of a recipient of the cluster from which this cluster was restored.")
    private @Nullable Path from;

    @Override
    protected void checkArguments() {
      for (String ending : new String[] {".key", ".pub"}) {
        try {
          if (FileStatus.exists(Path.of(name + ending))) {
            throw CommandFailure.failed(name + ending + " already exists; choose another name");
          }
        } catch (IOException e) {
          throw CommandFailure.failed("cannot create the key files: " + ExceptionText.of(e));
        }
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      generate(session, name, from);
      session.printJson(
          json -> json.field("identity", name + ".key").field("recipient", name + ".pub"));
      session.print(
          name + ".key decrypts the backups; store it where it survives the loss of the cluster");
      // With --from, the recipient need not be added: it was restored together with the cluster.
      if (from == null) {
        session.print(
            "next: swarmctl backup recipients add "
                + ShellCommand.word(Path.of(name).getFileName())
                + " "
                + ShellCommand.word(name)
                + ".pub");
      }
      return ExitCode.DONE;
    }

    /// Writes the files of a new key, or of the key in `from`.
    static BackupIdentity generate(CommandSession session, String name, @Nullable Path from)
        throws InterruptedException, IOException {
      var directory = Path.of(name + ".key").getParent();
      if (directory != null && !FileStatus.exists(directory)) {
        throw CommandFailure.failed(
            "cannot create the key files: the directory " + directory + " does not exist");
      }
      var reply =
          session.cluster().call(admin -> admin.getBackups(BackupsRequest.getDefaultInstance()));
      if (!reply.hasSigner()) {
        throw CommandFailure.failed(
            "the contacted node does not create backups; connect to a primary node with --server");
      }
      var random = new SecureRandom();
      char[] passphrase;
      BackupIdentity identity;
      if (from == null) {
        passphrase = BackupPassphrase.readNew(session.context());
        identity = BackupIdentity.create(reply.getSigner(), random);
      } else {
        passphrase = BackupPassphrase.readExisting(session.context());
        identity =
            IdentityFile.read(TextFiles.readStrictly(from), passphrase)
                .believing(reply.getSigner());
      }
      write(name + ".key", IdentityFile.write(identity, passphrase, random));
      write(name + ".pub", identity.recipient() + "\n");
      Arrays.fill(passphrase, ' ');
      return identity;
    }

    private static void write(String file, String text) throws IOException {
      Path path = Path.of(file);
      var ownerOnly =
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
      try (var channel =
          Files.newByteChannel(
              path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly)) {
        channel.write(StandardCharsets.UTF_8.encode(text));
      }
    }
  }

  @Command(
      name = "now",
      description = "Starts a backup of all zones now and waits until it is complete.",
      footer = {
        "",
        "If the backup is not complete when the wait ends, the command prints the"
            + " affected placement groups with the node and the reason, and exits with code 1.",
        "",
        "Example:",
        "  swarmctl backup now"
      })
  static final class Now extends SwarmCommand {
    private static final long CALL_TIMEOUT_MIN_NANOS = TimeUnit.SECONDS.toNanos(2);
    static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
        names = "--wait",
        paramLabel = "TIME",
        converter = DurationConverter.class,
        description = "How long to wait. Default: the value of --timeout if given, otherwise 10m.")
    private @Nullable Duration wait;

    @Option(
        names = "--strict",
        description = "Exit with code 1 if an external vault did not store the backup.")
    private boolean strict;

    private Duration timeout() {
      return wait != null
          ? wait
          : RootCommand.of(spec).connection().givenTimeout().orElse(DEFAULT_TIMEOUT);
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var reply = backUp(session, timeout());
      ListBackups.show(session, reply);
      return strict && !ListBackups.refusals(reply).isEmpty() ? ExitCode.FAILED : ExitCode.DONE;
    }

    static BackupsReply backUp(CommandSession session, Duration timeout)
        throws InterruptedException {
      var request = BackupsRequest.getDefaultInstance();
      var backoff = new Backoff(timeout);
      session.cluster().callOnce(admin -> admin.backUpNow(request));
      int requestNumber = session.cluster().call(admin -> admin.getBackups(request)).getAsked();
      var reply =
          backoff.await(
              () -> readBackups(session, backoff.remaining()), now -> isSaved(now, requestNumber));
      if (!isSaved(reply, requestNumber)) {
        throw new CommandFailure(ExitCode.FAILED, describeUnsaved(reply, requestNumber, timeout));
      }
      return reply;
    }

    private static BackupsReply readBackups(CommandSession session, Duration left)
        throws InterruptedException {
      long nanos =
          Math.min(
              session.cluster().timeout().toNanos(),
              Math.max(left.toNanos(), CALL_TIMEOUT_MIN_NANOS));
      return session
          .cluster()
          .call(admin ->
              admin
                  .withDeadlineAfter(nanos, TimeUnit.NANOSECONDS)
                  .getBackups(BackupsRequest.getDefaultInstance()));
    }

    private static boolean isSaved(BackupsReply reply, int requestNumber) {
      return reply.getGroupsList().stream().allMatch(group -> isSaved(group, requestNumber));
    }

    private static boolean isSaved(SavedGroupInfo group, int requestNumber) {
      return group.hasSaved() && group.getSaved().getAsked() >= requestNumber;
    }

    private static List<String> describeUnsaved(
        BackupsReply reply, int requestNumber, Duration timeout) {
      var lines = new ArrayList<String>();
      lines.add(
          "the backup is not complete after "
              + timeout.toSeconds()
              + " s; the cluster keeps retrying:");
      reply.getGroupsList().stream()
          .filter(group -> !isSaved(group, requestNumber))
          .forEach(group -> lines.add("  " + ListBackups.describeOverdue(group)));
      return lines;
    }
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = {
        "Shows the newest backup of each placement group and the nodes that store it.",
        "Later changes are saved in a journal: JOURNAL UNTIL is the time of the last"
            + " saved change, and JOURNAL STORED ON lists the nodes that store the journal."
      },
      footer = {
        "",
        "STATE shows how widely the backup is replicated:",
        "  full          on the configured number of nodes, in two regions",
        "  durable       in two regions",
        "  local         in one region, until nodes in other regions are reachable",
        "  under-spread  in one region, because there are no nodes in other regions",
        "",
        "OVERDUE SINCE is the time since which a new backup"
            + " has been due but could not be created.",
        "",
        "A second table lists the nodes and external vaults. LAST READ IN FULL is the time at which"
            + " every object of the vault was last verified. LAST DRILL is the result of the last test"
            + " restore from that external vault alone. STATE is good, not verified, or the fault,"
            + " such as the number of backups that the vault cannot restore.",
        "",
        "Example:",
        "  swarmctl backup list"
      })
  static final class ListBackups extends SwarmCommand {
    private static final Columns<SavedGroupInfo> COLUMNS =
        Columns.<SavedGroupInfo>none()
            .with("GROUP", "group", SavedGroupInfo::getGroup)
            .with("SAVED", "saved", info -> Cells.time(info.getSaved().getTimeMillis()))
            .with("BYTES", "bytes", info -> info.getSaved().getBytes())
            .with("STORED ON", "nodes", info -> List.copyOf(info.getSaved().getNodesList()))
            .with("STATE", "state", info -> state(info.getSaved()))
            .with(
                "JOURNAL UNTIL",
                "editsUntil",
                info -> Cells.time(info.getJournal().getTimeMillis()))
            .with(
                "JOURNAL STORED ON",
                "editsNodes",
                info -> List.copyOf(info.getJournal().getNodesList()))
            .with(
                "OVERDUE SINCE",
                "lateSince",
                info -> Cells.time(info.getUnsaved().getSinceMillis()))
            .withDetail(
                "REFUSALS", "refusals", info -> List.copyOf(info.getSaved().getRefusalsList()))
            .withDetail(
                "OVERDUE ON NODE", "lateAt", info -> Cells.orNull(info.getUnsaved().getNode()))
            .withDetail("REASON", "lateWhy", info -> Cells.orNull(info.getUnsaved().getWhy()));

    private static final Columns<SavedFilesInfo> FILES =
        Columns.<SavedFilesInfo>none()
            .with("NODE", "node", SavedFilesInfo::getNode)
            .with("SAVED", "saved", info -> Cells.time(info.getSaved().getTimeMillis()))
            .with("BYTES", "bytes", info -> info.getSaved().getBytes())
            .with("STORED ON", "nodes", info -> List.copyOf(info.getSaved().getNodesList()))
            .with("STATE", "state", info -> state(info.getSaved()))
            .withDetail(
                "NOT SAVED",
                "notSaved",
                info ->
                    info.getSaved().getUnsavedList().stream()
                        .map(ListBackups::unsavedFile)
                        .toList());

    @Option(
        names = "--files",
        description = "Show the backups of each node's own files (backup.include) instead.")
    private boolean files;

    private static String state(SavedGroup saved) {
      return switch (saved.getSpread()) {
        case LOCAL -> "local";
        case DURABLE -> "durable";
        case FULL -> "full";
        case UNDER_SPREAD -> "under-spread";
        case SPREAD_UNSPECIFIED, UNRECOGNIZED -> "none";
      };
    }

    private static String unsavedFile(Unsaved file) {
      return file.getWhat() + ": " + file.getWhy();
    }

    static List<String> refusals(BackupsReply reply) {
      return reply.getGroupsList().stream()
          .flatMap(group -> group.getSaved().getRefusalsList().stream())
          .distinct()
          .toList();
    }

    /// Describes an overdue backup of a group, with the reason if it is known.
    static String describeOverdue(SavedGroupInfo group) {
      var late = group.getUnsaved();
      return "placement group "
          + group.getGroup()
          + (late.getWhy().isEmpty()
              ? ": its leader has not created the backup yet"
              : " cannot be backed up on " + late.getNode() + ": " + late.getWhy());
    }

    private static void showFiles(CommandSession session, BackupsReply reply) {
      session.list(FILES, "files", "no node has backed up its files yet", reply.getFilesList());
      for (var node : reply.getFilesList()) {
        for (var file : node.getSaved().getUnsavedList()) {
          session.print(
              Printable.of(
                  node.getNode()
                      + " could not back up "
                      + unsavedFile(file)
                      + " (since "
                      + Columns.text(Cells.time(file.getSinceMillis()))
                      + ")"));
        }
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = BackupsRequest.getDefaultInstance();
      var reply = session.cluster().call(admin -> admin.getBackups(request));
      if (files) {
        showFiles(session, reply);
      } else {
        show(session, reply);
        showVaults(session, reply);
      }
      return ExitCode.DONE;
    }

    private static void showVaults(CommandSession session, BackupsReply reply) {
      if (!session.isJson() && reply.getRecipientsCount() > 0 && reply.getVaultsCount() > 0) {
        session.print("");
        VaultOutput.columns(reply.getDrill()).printTable(session.terminal(), reply.getVaultsList());
      }
    }

    static void show(CommandSession session, BackupsReply reply) {
      if (reply.getRecipientsCount() == 0) {
        session.print(
            "no backups are created because no recipient is"
                + " configured; see swarmctl backup --help");
      }
      var listing = session.listing(COLUMNS, "groups", "no groups");
      reply.getGroupsList().forEach(listing::add);
      listing.endWith(
          "checks",
          json -> {
            VaultOutput.columns(reply.getDrill()).array(json, "vaults", reply.getVaultsList());
            if (reply.hasDrill()) {
              DrillOutput.fields(json.object("drill"), reply.getDrill());
              json.endObject();
            }
          });
      reply.getGroupsList().stream()
          .filter(SavedGroupInfo::hasUnsaved)
          .forEach(group -> session.print(Printable.of(describeOverdue(group))));
      refusals(reply).forEach(session::warn);
      if (reply.hasDrill()) {
        var drill = reply.getDrill();
        session.print(
            "last drill: "
                + Columns.text(Cells.time(drill.getTimeMillis()))
                + ", "
                + Plural.of(drill.getZones(), "zone")
                + ", "
                + DrillOutput.outcome(drill));
      }
    }
  }
}
