package io.swarmdns.ctl.backup;

import io.swarmdns.backup.archive.BackupVerifier;
import io.swarmdns.backup.archive.BackupVerifier.Content;
import io.swarmdns.backup.archive.BackupVerifier.Result;
import io.swarmdns.backup.archive.SavedClusters;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.ctl.command.RootCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.connect.ClientDefaults;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Listing;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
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
      "The backups of the nodes' files are verified too. For backups that were encrypted for other recipients, only the signatures and hashes are checked. The command fails if the key decrypts no backup.",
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
  private static final Columns<Result> COLUMNS =
      Columns.<Result>none()
          .with("GROUP", "group", result -> result.point().getGroup())
          .with("SAVED", "saved", result -> Cells.time(result.point().getTimeMillis()))
          .with("ZONES", "zones", result -> result.content().map(Content::zones).orElse(0L))
          .with("BYTES", "bytes", result -> result.content().map(Content::bytes).orElse(0L))
          .with("STATE", "state", BackupVerifyCommand::state)
          .with("JOURNAL UNTIL", "editsUntil", result -> Cells.time(result.editsMillis()));

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "VAULT",
      arity = "1..*",
      converter = VaultConverter.class,
      description = "A node's backup directory, a copy of one, or s3://BUCKET/PREFIX.")
  private List<VaultPlace> places = List.of();

  @Mixin private final BackupKeyOption key = new BackupKeyOption();

  @Override
  public Integer call() throws IOException {
    var main = RootCommand.of(spec);
    var context = main.context();
    var identity = key.read(context);
    var format = main.output().format(ClientDefaults.read(context.environment(), context.home()));
    var listing = Listing.begin(format, context.terminal(), COLUMNS, "backups", "no backups");
    var report = BackupVerifier.verify(SavedClusters.in(places, identity), listing::add);
    listing.end();
    report.notices().forEach(context.terminal().err()::println);
    if (!report.problems().isEmpty()) {
      throw CommandFailure.failed(
          "some backup objects failed verification: " + String.join("; ", report.problems()));
    }
    return (report.isGood() ? ExitCode.DONE : ExitCode.FAILED).number();
  }

  private static String state(Result result) {
    return result.fault().orElse(result.content().isPresent() ? "good" : "intact, not decrypted");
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
