package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.typed.TtlConverter;
import io.swarmdns.proto.ListSigningPoliciesRequest;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.SigningPolicy.Denial;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "policy",
    description = "Lists, shows, creates, changes or deletes DNSSEC signing policies.",
    footer = {
      "",
      "The policy named \"default\" applies to zones that were signed without"
          + " --policy. Settings that you omit keep their values. Zones adopt a changed"
          + " policy automatically; changing the algorithm starts an algorithm rollover.",
      "",
      "Examples:",
      "  swarmctl dnssec policy",
      "  swarmctl dnssec policy default --parent 192.0.2.53",
      "  swarmctl dnssec policy shops --denial nsec3 --zsk-days 30"
    })
final class DnssecPolicyCommand extends SwarmCommand {
  private static final Columns<SigningPolicySetting> COLUMNS =
      Columns.<SigningPolicySetting>none()
          .with("POLICY", "name", SigningPolicySetting::getName)
          .with("ALGORITHM", "algorithm", each -> orNull(each.getPolicy().getAlgorithm()))
          .with("SEPARATE KSK", "two_keys", each -> each.getPolicy().getTwoKeys())
          .with("DENIAL", "denial", each -> Cells.enumText(each.getPolicy().getDenial()))
          .with("ZSK DAYS", "zsk_days", each -> orNull(each.getPolicy().getZoneKeyDays()))
          .with("KSK DAYS", "ksk_days", each -> orNull(each.getPolicy().getEntryKeyDays()))
          .with("PARENT SERVERS", "parents", each -> List.copyOf(each.getPolicy().getParentsList()))
          .withDetail("KEYS IN HSM", "device", each -> each.getPolicy().getDevice() ? true : null)
          .withDetail("DNSKEY TTL", "key_ttl", each -> orNull(each.getPolicy().getKeyTtlSeconds()))
          .withDetail(
              "PROPAGATION (S)", "propagation", each -> orNull(each.getPolicy().getSpreadSeconds()))
          .withDetail(
              "SIGNATURE DAYS",
              "signature_days",
              each -> orNull(each.getPolicy().getSignatureDays()))
          .withDetail("ZONEMD", "zonemd", each -> each.getPolicy().getZonemd() ? true : null)
          .withDetail("BOOTSTRAP", "bootstrap", each -> each.getPolicy().getSignal() ? true : null);

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "Policy to show, change or delete. A missing policy is created. Without NAME, the policies are listed.")
  private String name = "";

  @Option(
      names = "--algorithm",
      paramLabel = "NAME",
      description =
          "Signing algorithm: ecdsap256sha256 (default),"
              + " ecdsap384sha384, ed25519, ed448, rsasha256 or rsasha512.")
  private String algorithm = "";

  @Option(
      names = "--two-keys",
      arity = "1",
      description =
          "true: use a separate KSK and ZSK. false (default):"
              + " use a single combined signing key (CSK).")
  private @Nullable Boolean twoKeys;

  @Option(
      names = "--denial",
      paramLabel = "KIND",
      description = "Authenticated denial of existence: nsec (default), nsec3 or nsec3-opt-out.")
  private String denial = "";

  @Option(
      names = "--zsk-days",
      paramLabel = "DAYS",
      description = "Days between automatic ZSK rollovers; 0 (default) disables them.")
  private @Nullable Integer zskDays;

  @Option(
      names = "--ksk-days",
      paramLabel = "DAYS",
      description = "Days between automatic KSK rollovers; 0 (default) disables them.")
  private @Nullable Integer kskDays;

  @Option(
      names = "--parent",
      paramLabel = "ADDRESS",
      split = ",",
      description =
          "Name servers of the parent zone. The cluster queries them for DS records, so"
              + " you need not confirm changes with swarmctl dnssec ds --published.")
  private List<String> parents = new ArrayList<>();

  @Option(
      names = "--key-ttl",
      paramLabel = "TTL",
      converter = TtlConverter.class,
      description = "TTL of the DNSKEY records, such as 300 or 5m. Default: 1h.")
  private @Nullable Integer keyTtl;

  @Option(
      names = "--propagation",
      paramLabel = "TIME",
      converter = TtlConverter.class,
      description =
          "Maximum time for a change to reach all secondary servers, such as 300 or 5m. Default: 1h.")
  private @Nullable Integer propagation;

  @Option(
      names = "--device",
      arity = "1",
      description =
          "true: generate new keys in the HSM (PKCS #11) that"
              + " the primary nodes share. Default: false.")
  private @Nullable Boolean device;

  @Option(
      names = "--zonemd",
      arity = "1",
      description =
          "true: publish a ZONEMD digest (RFC 8976), which"
              + " secondary servers can verify. Default: false.")
  private @Nullable Boolean zonemd;

  @Option(
      names = "--bootstrap",
      arity = "1",
      description =
          "true: publish DNSSEC bootstrapping signals (RFC 9615), so that supporting"
              + " registries add a zone's first DS record automatically. The zone that contains"
              + " the name servers' names must also be signed by this cluster. Default: false.")
  private @Nullable Boolean bootstrap;

  @Option(names = "--remove", description = "Delete the policy.")
  private boolean remove;

  private static @Nullable Integer orNull(int number) {
    return number == 0 ? null : number;
  }

  @Override
  protected void checkArguments() {
    if ((zskDays != null && zskDays < 0) || (kskDays != null && kskDays < 0)) {
      throw CommandFailure.usage(
          "--zsk-days and --ksk-days must not be negative; 0 disables automatic rollovers");
    }
    if (name.isEmpty() && (remove || hasSettings())) {
      throw CommandFailure.usage("specify the NAME of the policy, such as default");
    }
    if (remove && hasSettings()) {
      throw CommandFailure.usage("--remove cannot be used with options that change the policy");
    }
  }

  private boolean hasSettings() {
    return !algorithm.isEmpty()
        || !denial.isEmpty()
        || !parents.isEmpty()
        || Stream.of(twoKeys, zskDays, kskDays, keyTtl, propagation, device, zonemd, bootstrap)
            .anyMatch(Objects::nonNull);
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListSigningPoliciesRequest.getDefaultInstance();
    var known =
        session.cluster().call(admin -> admin.listSigningPolicies(request)).getPoliciesList();
    if (name.isEmpty()) {
      session.list(
          COLUMNS,
          "policies",
          "no signing policies are defined; all zones use the default settings",
          known);
      return ExitCode.DONE;
    }
    var before = known.stream().filter(each -> each.getName().equals(name)).findFirst();
    var wanted = SigningPolicySetting.newBuilder().setName(name);
    if (!remove) {
      wanted.setPolicy(
          changed(before.orElse(SigningPolicySetting.getDefaultInstance()).getPolicy()));
    }
    var policy = wanted.build();
    boolean shows = !remove && !hasSettings();
    if (!shows || before.isEmpty()) {
      session.cluster().call(admin -> admin.setSigningPolicy(policy));
    }
    if (shows) {
      show(session, policy, before);
    } else {
      session.done("policy " + name + (remove ? " deleted" : " saved"));
    }
    return ExitCode.DONE;
  }

  private void show(
      CommandSession session, SigningPolicySetting policy, Optional<SigningPolicySetting> before) {
    if (session.isJson()) {
      session.printJson(json ->
          COLUMNS.fields(json.field("outcome", "done").field("created", before.isEmpty()), policy));
      return;
    }
    if (before.isEmpty()) {
      session.done("policy " + name + " did not exist and was created with the default settings");
    }
    session.show(COLUMNS, policy);
  }

  private SigningPolicy changed(SigningPolicy before) {
    var policy = before.toBuilder();
    if (!algorithm.isEmpty()) {
      policy.setAlgorithm(algorithm());
    }
    if (twoKeys != null) {
      policy.setTwoKeys(twoKeys);
    }
    if (!denial.isEmpty()) {
      policy.setDenial(denial());
    }
    if (zskDays != null) {
      policy.setZoneKeyDays(zskDays);
    }
    if (kskDays != null) {
      policy.setEntryKeyDays(kskDays);
    }
    if (keyTtl != null) {
      policy.setKeyTtlSeconds(keyTtl);
    }
    if (propagation != null) {
      policy.setSpreadSeconds(propagation);
    }
    if (device != null) {
      policy.setDevice(device);
    }
    if (zonemd != null) {
      policy.setZonemd(zonemd);
    }
    if (bootstrap != null) {
      policy.setSignal(bootstrap);
    }
    if (!parents.isEmpty()) {
      policy.clearParents().addAllParents(parents);
    }
    return policy.build();
  }

  private int algorithm() {
    var wanted = algorithm.toUpperCase(Locale.ROOT).replace("-", "");
    return Arrays.stream(SigningAlgorithm.values())
        .filter(each -> each.name().equals(wanted) || each.number() == asNumber())
        .findFirst()
        .map(SigningAlgorithm::number)
        .orElseThrow(() ->
            CommandFailure.usage(
                "unsupported algorithm "
                    + algorithm
                    + "; use ecdsap256sha256, ecdsap384sha384, ed25519, ed448, rsasha256 or rsasha512"));
  }

  private int asNumber() {
    return algorithm.matches("\\d{1,3}") ? Integer.parseInt(algorithm) : 0;
  }

  private Denial denial() {
    return switch (denial.toLowerCase(Locale.ROOT).replace('_', '-')) {
      case "nsec" -> Denial.NSEC;
      case "nsec3" -> Denial.NSEC3;
      case "nsec3-opt-out", "nsec3-optout", "opt-out", "optout" -> Denial.NSEC3_OPT_OUT;
      default ->
          throw CommandFailure.usage(
              "invalid --denial value " + denial + "; use nsec, nsec3 or nsec3-opt-out");
    };
  }
}
