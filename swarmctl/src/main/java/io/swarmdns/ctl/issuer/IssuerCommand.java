package io.swarmdns.ctl.issuer;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.connect.AdminIdentityFile;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.IssuerStatus;
import io.swarmdns.proto.ReplaceIssuerRequest;
import io.swarmdns.proto.ShowIssuerRequest;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `swarmctl issuer`: manages the intermediate CA that issues the certificates of nodes and
/// administrators.
@Command(
    name = "issuer",
    description =
        "Manages the issuing CA, which signs the certificates of nodes and administrators.",
    footer = {
      "",
      "Every primary node has a copy of the issuing key.",
      "",
      "Examples:",
      "  swarmctl issuer show",
      "  swarmctl issuer replace --root-key /media/stick/swarm-root.key"
    })
public final class IssuerCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Show.class, Replace.class, IssuerRepairCommand.class);
  }

  @Command(
      name = "show",
      description =
          "Shows the validity of the issuing certificate, and"
              + " who would be affected by replacing it.",
      footer = {
        "",
        "NOT RENEWED lists the nodes that still have a certificate from a"
            + " previous issuer, or that have not reported theirs. UNKNOWN KEYS lists"
            + " the nodes and administrators whose public keys the cluster has"
            + " not recorded; replacing the issuer would lock them out.",
        "",
        "Example:",
        "  swarmctl issuer show"
      })
  static final class Show extends SwarmCommand {
    static final Columns<IssuerStatus> COLUMNS =
        Columns.<IssuerStatus>none()
            .with("NAME", "name", IssuerStatus::getName)
            .with("NOT BEFORE", "begins", issuer -> Cells.time(issuer.getBeginMillis()))
            .with("NOT AFTER", "ends", issuer -> Cells.time(issuer.getEndMillis()))
            .with("NOT RENEWED", "former_at", issuer -> List.copyOf(issuer.getFormerAtList()))
            .with("UNKNOWN KEYS", "unknown", issuer -> List.copyOf(issuer.getUnknownList()))
            .with(
                "BACKUP SIGNERS",
                "backup_signers",
                issuer -> List.copyOf(issuer.getBackupSignersList()));

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = ShowIssuerRequest.getDefaultInstance();
      session.show(COLUMNS, session.cluster().call(admin -> admin.showIssuer(request)));
      return ExitCode.DONE;
    }
  }

  /// `swarmctl issuer replace`: the root key is read locally and never leaves this machine.
  @Command(
      name = "replace",
      description = "Replaces the issuing key and certificate, using the cluster's root key.",
      footer = {
        "",
        "Run this command before the issuing certificate expires, and after removing a"
            + " primary node from which the issuing key may have been copied. Nodes renew"
            + " their certificates automatically, and existing"
            + " administrators keep their access. All other certificates"
            + " signed with the previous key are rejected from then on.",
        "",
        "Example:",
        "  swarmctl issuer replace --root-key /media/stick/swarm-root.key"
      })
  static final class Replace extends SwarmCommand {
    private static final int DAYS_MAX = 7300;

    @Option(
        names = "--root-key",
        paramLabel = "FILE",
        required = true,
        description = "Root key file (swarm-root.key) that swarmdnsd init wrote.")
    private Path rootKey = Path.of("");

    @Option(
        names = "--days",
        paramLabel = "N",
        defaultValue = "1825",
        description =
            "Validity of the new issuing certificate in days, limited by the"
                + " validity of the root certificate. Default: ${DEFAULT-VALUE}.")
    private int days = 1825;

    @Option(
        names = "--force",
        description =
            "Proceed even if this locks out nodes or"
                + " administrators whose public keys are unknown.")
    private boolean force;

    @Override
    protected void checkArguments() {
      if (days < 1 || days > DAYS_MAX) {
        throw CommandFailure.usage("--days must be between 1 and " + DAYS_MAX);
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
      if (now.getFormerAtCount() > 0) {
        now =
            cluster
                .backoff()
                .await(
                    () ->
                        cluster.call(
                            admin -> admin.showIssuer(ShowIssuerRequest.getDefaultInstance())),
                    status -> status.getFormerAtCount() == 0);
      }
      if (!now.getName().equals(issuer.getSubjectX500Principal().getName())) {
        throw CommandFailure.failed(
            "the new issuing certificate has already been superseded by"
                + " another replacement; see swarmctl issuer show");
      }
      session.show(Show.COLUMNS, now);
      if (now.getFormerAtCount() > 0) {
        session.warn(
            "some nodes do not have a new certificate yet; they renew it"
                + " when they are running; see swarmctl issuer show");
      }
      return ExitCode.DONE;
    }
  }
}
