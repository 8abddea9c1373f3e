package io.swarmdns.ctl.certificate;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.connect.Backoff;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.TlsCertificateQuery;
import io.swarmdns.proto.TlsCertificateRequest;
import io.swarmdns.proto.TlsCertificateStatus;
import io.swarmdns.system.pki.TrustStore;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl certificate`: manages the certificate that the cluster obtains with ACME.
@Command(
    name = "certificate",
    description =
        "Obtains and renews the TLS certificate for the web page, the API, DoT, DoH and DoQ.",
    footer = {
      "",
      "Every primary node uses it, unless its configuration names certificate files.",
      "",
      "Example:",
      "  swarmctl certificate request ns1.example.org ns2.example.org --accept-terms"
    })
public final class CertificateCommand extends CommandGroup {
  private static final TlsCertificateQuery QUERY = TlsCertificateQuery.getDefaultInstance();
  private static final Columns<TlsCertificateStatus> COLUMNS =
      Columns.<TlsCertificateStatus>none()
          .with("NAMES", "names", status -> List.copyOf(status.getNamesList()))
          .with("CA", "directory", status -> Cells.orNull(status.getDirectory()))
          .with("ISSUED FOR", "issued_names", status -> List.copyOf(status.getIssuedNamesList()))
          .with("EXPIRES", "expires", status -> Cells.time(status.getExpiresMillis()))
          .with("ORDER DUE", "ordering", TlsCertificateStatus::getOrdering)
          .with("NEXT ORDER", "next_order", status -> Cells.time(status.getDueMillis()))
          .with("FAILURE", "failure", status -> Cells.orNull(status.getFailure()));

  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Request.class, method("show"), Renew.class, Remove.class);
  }

  @Command(
      name = "show",
      aliases = {"status", "list"},
      description = "Shows the certificate, the next renewal and the last failure.",
      footer = {"", "Example:", "  swarmctl certificate show"})
  void show() throws InterruptedException {
    var status = session.cluster().call(admin -> admin.getTlsCertificate(QUERY));
    if (status.getNamesCount() == 0 && !session.isJson()) {
      session.print("no certificate was requested; see swarmctl certificate request");
    } else {
      session.show(COLUMNS, status);
    }
  }

  /// A command that starts an order and waits for its first outcome.
  abstract static class Ordering extends SwarmCommand {
    private static final Duration WAIT_MAX = Duration.ofMinutes(10);

    @Option(
        names = "--no-wait",
        description =
            "Do not wait for the CA. By default, the command waits for up to ten minutes.")
    private boolean noWait;

    abstract TlsCertificateStatus start(CommandSession session)
        throws InterruptedException, IOException;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      var status = start(session);
      if (!noWait && status.getOrdering() && status.getFailure().isEmpty()) {
        status =
            new Backoff(WAIT_MAX)
                .await(
                    () -> session.cluster().call(admin -> admin.getTlsCertificate(QUERY)),
                    now -> !now.getOrdering() || !now.getFailure().isEmpty());
      }
      session.show(COLUMNS, status);
      if (!noWait
          && (status.getOrdering()
              || !status.getFailure().isEmpty()
              || status.getExpiresMillis() == 0)) {
        session.warn(
            "the certificate was not issued; the cluster keeps trying, and swarmctl certificate renew retries at once");
        return ExitCode.FAILED;
      }
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "request",
      description = "Requests a certificate, which the cluster then renews automatically.",
      footer = {
        "",
        "The cluster answers the CA's DNS-01 challenges, so the zones must be delegated to it. The cluster has one certificate: list all names, because they replace the previous ones. Repeating a successful request orders nothing.",
        "",
        "Example:",
        "  swarmctl certificate request example.org '*.example.org' --accept-terms"
      })
  static final class Request extends Ordering {
    @Parameters(
        arity = "1..*",
        split = ",",
        paramLabel = "NAME",
        description = "Host names or wildcards.")
    private List<String> names = List.of();

    @Option(
        names = {"--accept-terms", "--agree-tos"},
        description = "Agree to the CA's terms of service.")
    private boolean acceptTerms;

    @Option(
        names = "--email",
        paramLabel = "ADDRESS",
        description = "Contact of the account at the CA.")
    private String email = "";

    @Option(
        names = "--directory",
        paramLabel = "URL",
        description =
            "ACME directory of the CA. Default: that of the previous request, or Let's Encrypt.")
    private String directory = "";

    @Option(
        names = "--ca-file",
        paramLabel = "FILE",
        description = "CA certificates that verify the directory's server, in PEM format.")
    private @Nullable Path caFile;

    @Option(
        names = "--eab-key-id",
        paramLabel = "ID",
        description = "Key ID for external account binding.")
    private String bindingId = "";

    @Option(
        names = "--eab-key-file",
        paramLabel = "FILE",
        description = "File with the key for external account binding, in base64url.")
    private @Nullable Path bindingFile;

    @Option(
        names = "--allow-private",
        description =
            "Allow names of private zones and views, although public CAs publish all names. These zones also get the challenges, for an internal CA.")
    private boolean allowPrivate;

    @Override
    TlsCertificateStatus start(CommandSession session) throws InterruptedException, IOException {
      var request =
          TlsCertificateRequest.newBuilder()
              .addAllNames(names)
              .setAcceptTerms(acceptTerms)
              .setEmail(email)
              .setDirectory(directory)
              .setCaPem(caFile == null ? "" : certificates(caFile))
              .setEabKeyId(bindingId)
              .setEabKey(bindingFile == null ? "" : TextFiles.readStrictly(bindingFile).strip())
              .setAllowPrivate(allowPrivate)
              .build();
      var dropped =
          new ArrayList<>(
              session.cluster().call(admin -> admin.getTlsCertificate(QUERY)).getNamesList());
      var status = session.cluster().call(admin -> admin.requestTlsCertificate(request));
      dropped.removeIf(name ->
          !Collections.disjoint(
              status.getNamesList(), List.of(name, name.replaceFirst("^[^.]+", "*"))));
      if (!dropped.isEmpty()) {
        session.warn("the new certificate will not cover " + String.join(", ", dropped));
      }
      return status;
    }

    /// Leaves out any private key in the file.
    private static String certificates(Path file) throws IOException {
      var pem = new StringBuilder();
      try {
        for (var certificate : TrustStore.read(file)) {
          pem.append("-----BEGIN CERTIFICATE-----\n")
              .append(Base64.getMimeEncoder().encodeToString(certificate.getEncoded()))
              .append("\n-----END CERTIFICATE-----\n");
        }
      } catch (CertificateException e) {
        throw new IOException(file + " contains a malformed certificate", e);
      }
      return pem.toString();
    }
  }

  @Command(
      name = "renew",
      description = "Orders a certificate with a new key now, and abandons any unfinished order.",
      footer = {"", "Example:", "  swarmctl certificate renew"})
  static final class Renew extends Ordering {
    @Override
    TlsCertificateStatus start(CommandSession session) throws InterruptedException {
      return session.cluster().callOnce(admin -> admin.renewTlsCertificate(QUERY));
    }
  }

  @Command(
      name = "remove",
      aliases = "delete",
      description = "Deletes the certificate and its keys, and ends the renewal.",
      footer = {
        "",
        "The certificate is not revoked.",
        "",
        "Example:",
        "  swarmctl certificate remove"
      })
  static final class Remove extends SwarmCommand {
    @Mixin private YesOption yes = new YesOption();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      if (!session.confirmed(
          "Nodes without certificate files will use self-signed certificates. Remove?", yes)) {
        return ExitCode.FAILED;
      }
      session.cluster().callOnce(admin -> admin.removeTlsCertificate(QUERY));
      session.done("the certificate was removed");
      return ExitCode.DONE;
    }
  }
}
