package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.system.ShellCommand;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the certificates of the cluster and of its administrators that end soon.
record CertificateWarnings(AdminContext context, IssuerHandler issuer, Instant now) {
  private static final Duration ADMINISTRATOR_EXPIRY_NOTICE = Duration.ofDays(30);

  /// The notice period is long, because the root key may have to be retrieved from offline storage.
  private static final Duration ISSUER_EXPIRY_NOTICE = Duration.ofDays(365);

  private static final Duration ROOT_EXPIRY_NOTICE = ISSUER_EXPIRY_NOTICE.multipliedBy(2);

  List<Problem> all() {
    var warnings = new ArrayList<Problem>();
    var rootExpiry = context.rootCertificate().getNotAfter().toInstant();
    ofRoot(rootExpiry).ifPresent(warnings::add);
    ofIssuer(rootExpiry).ifPresent(warnings::add);
    context
        .clusterSettings()
        .administratorExpiries()
        .forEach((name, expiry) -> ofAdministrator(name, expiry).ifPresent(warnings::add));
    return warnings;
  }

  private Optional<Problem> ofRoot(Instant expiry) {
    if (!expiry.isBefore(now.plus(ROOT_EXPIRY_NOTICE))) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            ProblemKind.ROOT_EXPIRY,
            "the cluster's root certificate ends on %s, and no certificate can outlast it"
                .formatted(date(expiry)),
            Remedy.of(
                "Restore a backup into a new cluster with swarmdnsd restore --from VAULT --key FILE, and join the nodes to that cluster")));
  }

  private Optional<Problem> ofIssuer(Instant rootExpiry) {
    var expiry = issuer.expiry();
    if (!expiry.isBefore(rootExpiry)) {
      return Optional.empty(); // A replacement would end at the same time.
    }
    if (!Certificates.isValidAt(issuer.effective(), now)) {
      return Optional.of(
          new Problem(
              ProblemKind.ISSUER_EXPIRY,
              "the cluster's issuing certificate, which ends on %s, is not valid now"
                  .formatted(date(expiry)),
              Remedy.of(
                  "Check the clock, run swarmdnsd renew-issuer --root-key FILE on each primary node, and then run swarmctl issuer replace --root-key FILE")));
    }
    if (!expiry.isBefore(now.plus(ISSUER_EXPIRY_NOTICE))) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            ProblemKind.ISSUER_EXPIRY,
            "the cluster's issuing certificate expires on %s, after which the nodes can no longer authenticate each other"
                .formatted(date(expiry)),
            Remedy.of("Replace it with swarmctl issuer replace --root-key FILE")));
  }

  private Optional<Problem> ofAdministrator(String name, Instant expiry) {
    if (!expiry.isBefore(now.plus(ADMINISTRATOR_EXPIRY_NOTICE))) {
      return Optional.empty();
    }
    var message =
        "the certificate of administrator %s %s on %s"
            .formatted(name, expiry.isBefore(now) ? "expired" : "expires", date(expiry));
    var remedy =
        Remedy.of(
            "Create a new administrator with swarmctl admin create NAME, then run ",
            ShellCommand.of("swarmctl admin revoke", name));
    return Optional.of(
        new Problem(ProblemKind.ADMINISTRATOR_EXPIRY, message, remedy)
            .about("administrator " + name));
  }

  private static LocalDate date(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC);
  }
}
