package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.RootCommand;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.SignatureRequest;
import io.swarmdns.proto.SignatureText;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyResponse;
import io.swarmdns.zone.offline.RequestText;
import io.swarmdns.zone.sign.ZoneKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The `swarmctl dnssec` commands for a KSK that is kept offline. The cluster writes a key signing
/// request, the offline machine signs the request, and the cluster imports the signed response.
final class OfflineKskCommands {
  private OfflineKskCommands() {}

  @Command(
      name = "request",
      description =
          "Writes a key signing request (KSR) for an offline KSK, covering the coming months.",
      footer = {
        "",
        "Copy FILE to the machine that holds the KSK and sign it there with swarmctl"
            + " dnssec sign-request. Then import the response with swarmctl dnssec"
            + " import-response. The zone does not change until then. Importing the first"
            + " response starts a rollover from the zone's current KSK to the offline KSK.",
        "",
        "Examples:",
        "  swarmctl dnssec request example.org example.org.request",
        "  swarmctl dnssec request example.org example.org.request --days 365"
      })
  static final class Request extends SwarmCommand {
    private static final Columns<SignatureText> COLUMNS =
        Columns.<SignatureText>none()
            .with("ZONE", "origin", SignatureText::getOrigin)
            .with("COVERS UNTIL", "until", text -> Cells.time(text.getUntilMillis()))
            .with("CHECKSUM", "sum", SignatureText::getSum);

    @Mixin private ZoneArgument zone = new ZoneArgument();

    @Parameters(index = "1", paramLabel = "FILE", description = "File to write the request to.")
    private Path file = Path.of("");

    @Option(
        names = "--days",
        paramLabel = "DAYS",
        description = "Number of days that the request covers. Default: 180.")
    private int days;

    @Option(
        names = "--online",
        description =
            "Make this the last request: roll over to a new KSK"
                + " that the cluster generates and keeps online.")
    private boolean online;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      var asked =
          SignatureRequest.newBuilder()
              .setOrigin(zone.id())
              .setDays(days)
              .setOnline(online)
              .build();
      var request = session.cluster().call(admin -> admin.requestSignatures(asked));
      Files.writeString(file, request.getText());
      session.show(COLUMNS, request);
      session.print(
          "next, on the machine that holds the KSK: swarmctl dnssec sign-request "
              + ShellCommand.word(file)
              + " RESPONSE");
      return ExitCode.DONE;
    }
  }

  /// `swarmctl dnssec sign-request`: uses only local files, because the machine is offline.
  @Command(
      name = "sign-request",
      description =
          "Signs a key signing request (KSR) with an offline KSK. Needs no network connection.",
      mixinStandardHelpOptions = true,
      versionProvider = SwarmctlVersion.class,
      footer = {
        "",
        "Check that the printed checksum equals the CHECKSUM that swarmctl dnssec request"
            + " printed; this proves that the keys in the request were not altered."
            + " KSK is a BIND K*.private file or a Knot DNS PEM file.",
        "",
        "For a KSK rollover, sign the next request with both"
            + " keys: --key OLD --new-key DIRECTORY.",
        "",
        "Examples:",
        "  swarmctl dnssec sign-request example.org.request example.org.response --new-key keys",
        "  swarmctl dnssec sign-request example.org.request example.org.response \\",
        "    --key keys/Kexample.org.+013+12345.private"
      })
  static final class SignRequest implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
        index = "0",
        paramLabel = "REQUEST",
        description = "Request file written by swarmctl dnssec request.")
    private Path requestFile = Path.of("");

    @Parameters(
        index = "1",
        paramLabel = "RESPONSE",
        description = "File to write the signed response to.")
    private Path responseFile = Path.of("");

    @Option(
        names = "--key",
        paramLabel = "KSK",
        description = "Private key file of the KSK; may be repeated.")
    private List<Path> kskFiles = new ArrayList<>();

    @Option(
        names = "--new-key",
        paramLabel = "DIRECTORY",
        description =
            "Generate a new KSK, sign with it, and write its key files to this directory,"
                + " or to DIRECTORY/VIEW for a zone in a view.")
    private @Nullable Path directory;

    @Override
    public Integer call() throws IOException {
      if (kskFiles.isEmpty() && directory == null) {
        throw CommandFailure.usage(
            "specify the KSK with --key FILE, or generate one with --new-key DIRECTORY");
      }
      var text = TextFiles.read(requestFile);
      var request = read(text);
      var zone = RequestText.zone(text);
      var out = RootCommand.of(spec).context().terminal().out();
      show(out, request, zone);
      var signer = new KskFile(request);
      var ksks = new ArrayList<ZoneKey>();
      for (var each : kskFiles) {
        ksks.add(signer.read(each));
      }
      var made = directory == null ? null : signer.create();
      if (made != null) {
        ksks.add(signer.key("the new KSK", made.getPrivateKey().toByteArray()));
      }
      var response = signed(request, ksks);
      if (made != null && directory != null) {
        var path =
            BindKeyFiles.write(
                request.zone().toString(),
                made,
                BindKeyFiles.directory(directory, zone.toString()));
        out.println("new KSK:   " + path + " (keep a backup copy)");
      }
      Files.writeString(responseFile, response.write(zone.view()));
      out.println(
          "next: swarmctl dnssec import-response "
              + ShellCommand.word(zone)
              + " "
              + ShellCommand.word(responseFile));
      return ExitCode.DONE.number();
    }

    private static KeyResponse signed(KeyRequest request, List<ZoneKey> ksks) {
      try {
        return KeyResponse.sign(request, ksks);
      } catch (IllegalArgumentException e) {
        throw CommandFailure.refused(String.valueOf(e.getMessage()));
      }
    }

    private KeyRequest read(String text) {
      try {
        var request = RequestText.read(text);
        var end = Instant.ofEpochSecond(request.untilSeconds());
        if (end.isBefore(Instant.now())) {
          throw CommandFailure.refused(
              "the request "
                  + requestFile
                  + " expired at "
                  + end
                  + "; create a new one with: swarmctl dnssec request");
        }
        return request;
      } catch (IllegalArgumentException e) {
        throw CommandFailure.refused(requestFile + " " + e.getMessage());
      }
    }

    private static void show(PrintWriter out, KeyRequest request, ZoneId zone) {
      out.println("zone:      " + zone);
      out.println("until:     " + Instant.ofEpochSecond(request.untilSeconds()));
      out.println("checksum:  " + RequestText.sum(request, zone.view()));
    }
  }

  @Command(
      name = "import-response",
      description = "Imports a signed key response (SKR) from an offline KSK.",
      footer = {
        "",
        "The cluster verifies every signature before it accepts the response. If"
            + " the KSK is new, a KSK rollover starts, and swarmctl dnssec status"
            + " shows when to add the new DS record to the parent zone.",
        "",
        "Example:",
        "  swarmctl dnssec import-response example.org example.org.response"
      })
  static final class ImportResponse extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();

    @Parameters(
        index = "1",
        paramLabel = "FILE",
        description = "Response file written by swarmctl dnssec sign-request.")
    private Path file = Path.of("");

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      var response =
          SignatureText.newBuilder().setOrigin(zone.id()).setText(TextFiles.read(file)).build();
      DnssecStatusView.show(
          session, session.cluster().call(admin -> admin.takeSignatures(response)));
      return ExitCode.DONE;
    }
  }
}
