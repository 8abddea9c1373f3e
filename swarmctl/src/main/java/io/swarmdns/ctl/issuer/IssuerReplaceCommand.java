package io.swarmdns.ctl.issuer;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.connect.AdminIdentityFile;
import io.swarmdns.ctl.connect.Pkcs10Request;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.IssuerStatus;
import io.swarmdns.proto.ReplaceIssuerRequest;
import io.swarmdns.proto.ShowIssuerRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `swarmctl issuer replace`: the root key is read here, and never leaves this machine.
@Command(
    name = "replace",
    description = "Makes a new issuing certificate and key with the swarm's root key.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "After a primary was removed that may have kept the former key, and before the former",
      "certificate ends. Nodes get new certificates by themselves; those of administrators go on",
      "working. Whatever else the former key has made, or will make, is refused from then on.",
      "",
      "Example:",
      "  swarmctl issuer replace --root-key /media/stick/swarm-root.key"
    })
final class IssuerReplaceCommand extends SwarmCommand {
  private static final long POLL_MILLIS = 300;
  private static final int DAYS_MAX = 7300;

  @Option(
      names = "--root-key",
      paramLabel = "FILE",
      required = true,
      description = "What swarmdnsd init wrote, and you have put away.")
  private Path rootKey = Path.of("");

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "1825",
      description =
          "How long it issues, at most as long as the root lives. Default: ${DEFAULT-VALUE}.")
  private int days = 1825;

  @Option(
      names = "--force",
      description = "Also shut out nodes and administrators whose keys are not known.")
  private boolean force;

  @Override
  protected void checkArguments() {
    if (days < 1 || days > DAYS_MAX) {
      throw CommandFailure.usage("--days takes a number from 1 to " + DAYS_MAX);
    }
  }

  @Override
  protected ExitCode run(CommandSession session)
      throws InterruptedException, IOException, GeneralSecurityException {
    var cluster = session.cluster();
    var before = cluster.call(admin -> admin.showIssuer(ShowIssuerRequest.getDefaultInstance()));
    X509Certificate root = AdminIdentityFile.certificate(before.getRoot().toByteArray());
    PrivateKey signing = AdminIdentityFile.readKey(rootKey, root);
    KeyPair keys = Pkcs10Request.newKeys();
    X509Certificate issuer =
        IssuingCertificate.sign(
            root, signing, keys.getPublic(), Instant.now(), Duration.ofDays(days));
    var request =
        ReplaceIssuerRequest.newBuilder()
            .setCertificate(ByteString.copyFrom(issuer.getEncoded()))
            .setIssuerKey(ByteString.copyFrom(keys.getPrivate().getEncoded()))
            .setForce(force)
            .build();
    IssuerStatus now = cluster.callOnce(admin -> admin.replaceIssuer(request));
    long deadlineNanos = System.nanoTime() + cluster.timeout().toNanos();
    while (now.getFormerAtCount() > 0 && System.nanoTime() - deadlineNanos < 0) {
      Thread.sleep(POLL_MILLIS);
      now = cluster.call(admin -> admin.showIssuer(ShowIssuerRequest.getDefaultInstance()));
    }
    if (!now.getName().equals(issuer.getSubjectX500Principal().getName())) {
      throw CommandFailure.failed("another issuer has replaced this one meanwhile");
    }
    session.show(IssuerShowCommand.COLUMNS, now);
    if (now.getFormerAtCount() > 0) {
      session.warn(
          "not all nodes have a new certificate yet; they get it once they run. See swarmctl issuer"
              + " show");
    }
    return ExitCode.DONE;
  }
}
