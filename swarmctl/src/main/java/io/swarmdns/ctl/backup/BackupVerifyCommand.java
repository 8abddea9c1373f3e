package io.swarmdns.ctl.backup;

import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.archive.SavedSwarm;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.ctl.command.RootCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.connect.ClientDefaults;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Listing;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// `swarmctl backup verify`: reads vaults directly, so it needs no running node.
@Command(
    name = "verify",
    description =
        "Decrypts and verifies every backup in a vault, and the journal of later changes.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "The command needs no running node. It checks all signatures, hashes and"
          + " authentication tags, and shows the size of each backup and"
          + " the time of the last change in the journal. The exit"
          + " code is 1 if any data is corrupt or missing.",
      "",
      "A node stores the backups of only some placement groups. If"
          + " you specify several vaults, data that is missing or"
          + " corrupt in one vault is read from the others.",
      "",
      "Examples:",
      "  swarmctl backup verify /var/lib/swarmdns/data/backup --key alice.key",
      "  swarmctl backup verify 's3://backups/dns?region=eu-central-1' --key alice.key"
    })
final class BackupVerifyCommand implements Callable<Integer> {
  private static final Columns<PointResult> COLUMNS =
      Columns.<PointResult>none()
          .with("GROUP", "group", result -> result.point().getGroup())
          .with("SAVED", "saved", result -> Cells.time(result.point().getTimeMillis()))
          .with("ZONES", "zones", PointResult::zones)
          .with("BYTES", "bytes", PointResult::bytes)
          .with("STATE", "state", PointResult::state)
          .with("JOURNAL UNTIL", "editsUntil", result -> Cells.time(result.editsMillis()));

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "VAULT",
      arity = "1..*",
      converter = VaultConverter.class,
      description = "A node's backup directory, a copy of one, or s3://BUCKET/PREFIX.")
  private List<VaultPlace> places = List.of();

  @Mixin private final BackupKeyOption key = new BackupKeyOption();

  /// The verification result of one backup.
  ///
  /// @param bytes the uncompressed size
  /// @param state `good`, or a description of the fault
  /// @param editsMillis the time of the last journal entry after this backup; 0 if the journal has
  ///   no such entry, or if the placement group has a newer backup
  private record PointResult(
      BackupPoint point, long zones, long bytes, String state, long editsMillis) {
    boolean isValid() {
      return state.equals("good");
    }

    PointResult with(JournalResult edits) {
      return new PointResult(
          point, zones, bytes, isValid() ? edits.state() : state, edits.lastMillis());
    }
  }

  /// The verification result of the journal that follows a backup.
  private record JournalResult(String state, long lastMillis) {}

  @Override
  public Integer call() throws IOException {
    var main = RootCommand.of(spec);
    var context = main.context();
    var identity = key.read(context);
    var refused = new ArrayList<String>();
    var format = main.output().format(ClientDefaults.read(context.environment(), context.home()));
    var listing = Listing.begin(format, context.terminal(), COLUMNS, "backups", "no backups");
    boolean good = true;
    for (var cluster : SavedSwarm.in(places, identity)) {
      good &= verify(cluster, listing, refused);
    }
    listing.end();
    if (!refused.isEmpty()) {
      throw CommandFailure.failed(
          "some backup objects failed verification: " + String.join("; ", refused));
    }
    return (good ? ExitCode.DONE : ExitCode.FAILED).number();
  }

  private boolean verify(SavedSwarm cluster, Listing<PointResult> listing, List<String> refused)
      throws IOException {
    var keys = EpochKeys.of(cluster.vault(), cluster.identity());
    var signer = cluster.identity().signer();
    var points = Points.signedBy(signer, cluster.vault(), refused);
    var newest = new TreeMap<Integer, BackupPoint>();
    var saved = new TreeSet<Integer>();
    points.forEach(point -> saved.addAll(point.getGroupsList()));
    for (var history :
        GroupHistory.read(cluster.vault(), signer, List.of(), new ArrayList<>()).values()) {
      history.points().stream().findFirst().ifPresent(point -> newest.put(history.group(), point));
      history.warnings().forEach(RootCommand.of(spec).context().terminal().err()::println);
    }
    boolean good = true;
    for (var point : points) {
      var result = verify(cluster.vault(), point, keys);
      if (point.equals(newest.get(point.getGroup()))) {
        result = result.with(verifyJournal(cluster, point, keys, refused));
      }
      listing.add(result);
      good &= result.isValid();
    }
    saved.removeAll(newest.keySet());
    if (!saved.isEmpty()) {
      RootCommand.of(spec)
          .context()
          .terminal()
          .err()
          .println(
              "these vaults contain no backups of placement groups "
                  + saved
                  + "; check other nodes or vaults");
    }
    return good;
  }

  private static JournalResult verifyJournal(
      SavedSwarm cluster, BackupPoint point, EpochKeys keys, List<String> refused)
      throws IOException {
    var signer = cluster.identity().signer();
    var last = new AtomicLong();
    long reached =
        Journal.verify(
            cluster.vault(),
            point.getGroup(),
            point.getIndex(),
            signer,
            keys,
            entry -> last.set(entry.getTimeMillis()),
            refused);
    boolean isWhole = Journal.newest(cluster.vault(), point.getGroup(), reached, signer) == reached;
    return new JournalResult(isWhole ? "good" : "later edits are missing", last.get());
  }

  private static PointResult verify(Vault vault, BackupPoint point, EpochKeys keys) {
    try (var archive = Points.open(vault, point, keys)) {
      long bytes = archive.openAll().transferTo(OutputStream.nullOutputStream());
      long zones =
          archive.streams().stream().filter(stream -> stream.getName().startsWith("zone ")).count();
      return new PointResult(
          point, zones, bytes, bytes == archive.size() ? "good" : "too short", 0);
    } catch (IOException e) {
      return new PointResult(point, 0, 0, ExceptionText.of(e), 0);
    }
  }

  /// Parses a vault location: a directory, or `s3://BUCKET/PREFIX?endpoint=URL`.
  static final class VaultConverter implements ITypeConverter<VaultPlace> {
    @Override
    public VaultPlace convert(@Nullable String text) {
      try {
        return VaultPlace.parse(String.valueOf(text));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException("'" + text + "' " + e.getMessage());
      }
    }
  }
}
