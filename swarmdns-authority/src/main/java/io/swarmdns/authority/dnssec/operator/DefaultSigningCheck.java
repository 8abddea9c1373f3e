package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.settings.DefaultSigning;
import io.swarmdns.authority.settings.DeletedZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;

/// Decides whether a new zone that [DefaultSigning] covers can be signed with new keys. Blocks
/// while the parent zone is queried.
public record DefaultSigningCheck(Settings cluster, ParentZones parents) {
  /// Whether the zone has signatures or keys from another signer. Its author may want to import the
  /// private keys, so the zone is left unchanged.
  public static boolean hasOwnDnssec(ZoneVersion zone) {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    return zone.isSigned() || apex.ofType(RrType.DNSKEY) != null;
  }

  /// Returns the reason why the zone must stay unsigned, with a remedy.
  public Optional<String> refusal(ZoneId zone, String policy) {
    return DefaultSigning.missingPolicy(cluster, policy)
        .or(() -> retainedKeys(zone))
        .or(() -> obstacle(zone, policy));
  }

  /// Like [#refusal], for a zone whose author requests new keys.
  public Optional<String> obstacle(ZoneId zone, String policy) {
    return SigningPolicyCheck.problem(zone, cluster.signingPolicy(policy))
        .or(() -> parentDs(zone, policy));
  }

  /// New keys would prevent the reuse of the old ones.
  private Optional<String> retainedKeys(ZoneId zone) {
    return new DeletedZoneKeys(cluster, zone)
        .retained()
        .filter(keys -> mayHaveDs(keys.getSignedZone()))
        .map(_ ->
            "the parent zone may have DS records for the keys of a deleted zone of this name;"
                + " run swarmctl zone sign "
                + ShellCommand.word(zone)
                + ", with or without --reuse-keys");
  }

  /// Returns false only for keys that the cluster managed alone, and for which it has neither seen
  /// nor requested a DS record.
  private static boolean mayHaveDs(SignedZone zone) {
    return zone.getManual()
        || zone.hasOffline()
        || zone.getForeignKeysCount() > 0
        || zone.getParentKeysCount() + zone.getParentDsCount() > 0
        || zone.getKeysList().stream()
            .anyMatch(key -> key.hasEntry() && key.getEntry().getStage() != Stage.COMING);
  }

  /// As for `zone sign`, a server that does not answer is no obstacle: an unknown DS record breaks
  /// an unsigned zone too.
  private Optional<String> parentDs(ZoneId zone, String policy) {
    return parents.ds(zone, cluster.signingPolicy(policy).getParentsList()).answers().stream()
        .map(answer -> new KnownDs(zone, SignedZone.getDefaultInstance()).with(answer.records()))
        .filter(KnownDs::isBroken)
        .findFirst()
        .map(ds ->
            ds.text()
                + " would match no new key; remove them, and run swarmctl zone sign "
                + ShellCommand.word(zone));
  }

  /// Returns the notice for the preview of a new primary zone whose author has made no choice.
  public Optional<TextProblem> preview(ZoneVersion zone) {
    var signing = new DefaultSigning(cluster, zone.id());
    return signing
        .policyOfDefaults()
        .filter(_ -> !zone.isPrivate() && !hasOwnDnssec(zone))
        .map(policy ->
            refusal(zone.id(), policy)
                .map(signing::refusalWarning)
                .orElseGet(() -> signing.signedNotice(policy)));
  }
}
