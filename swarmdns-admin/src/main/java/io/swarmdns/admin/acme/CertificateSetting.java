package io.swarmdns.admin.acme;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Reads and writes the setting that holds the certificate and the state of its order.
public final class CertificateSetting {
  private static final SettingKey KEY =
      Settings.key(SettingKey.Kind.TLS_CERTIFICATE, Settings.SINGLETON);
  private static final Duration ORDER_EXPECTED = Duration.ofMinutes(30);

  private CertificateSetting() {}

  public static Optional<ManagedCertificate> in(Settings settings) {
    return settings.get(KEY.getKind(), KEY.getName()).map(Setting::getTlsCertificate);
  }

  /// Returns an empty change that conflicts with any other change of the setting.
  static SettingsChange.Builder unchangedSince(Settings now) {
    var change = SettingsChange.newBuilder();
    in(now).ifPresentOrElse(known -> change.addExpected(of(known)), () -> change.addAbsent(KEY));
    return change;
  }

  static Setting of(ManagedCertificate value) {
    return Setting.newBuilder().setKey(KEY).setTlsCertificate(value).build();
  }

  static X509Certificate leaf(ManagedCertificate.Issued issued) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(issued.getChain(0).newInput());
  }

  public static Optional<Problem> warning(Settings settings, Instant now) {
    return in(settings)
        .filter(it ->
            it.getFailures() > 0
                || now.toEpochMilli() - it.getDueMillis() > ORDER_EXPECTED.toMillis())
        .map(it -> {
          var message =
              it.hasIssued()
                  ? "the TLS certificate is valid until %s, and its replacement could not be obtained"
                      .formatted(Instant.ofEpochMilli(it.getIssued().getExpiresMillis()))
                  : "the requested TLS certificate could not be obtained";
          var cause = it.getFailure().isEmpty() ? "" : " (" + it.getFailure() + ")";
          return new Problem(
              ProblemKind.TLS_CERTIFICATE,
              message + cause,
              Remedy.of("For details, run swarmctl certificate show"));
        });
  }
}
