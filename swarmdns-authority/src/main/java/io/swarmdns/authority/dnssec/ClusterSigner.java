package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.hsm.HsmException;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SigningSubmitter;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DigestSigner;
import io.swarmdns.zone.sign.DigestSigner.Digest;
import io.swarmdns.zone.sign.DnssecValidator;
import io.swarmdns.zone.sign.EditSigner;
import io.swarmdns.zone.sign.SignatureTimes;
import io.swarmdns.zone.sign.SignatureVerifier;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.sign.SigningPlan.Denial;
import io.swarmdns.zone.sign.WholeSigner;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.store.Nsec3Parameters;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneSigner;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Signs zones with the DNSSEC keys stored in the cluster's settings. Thread-safe.
public final class ClusterSigner implements ZoneSigner {
  /// The maximum number of zones with decrypted keys in the cache. Decrypting a key takes as long
  /// as creating a signature.
  private static final int OPENED_MAX = 10_000;

  /// The number of RRsets, besides SOA and DNSKEY, whose signatures the safety check verifies
  /// cryptographically. A key that fails does so for every RRset, and verifying is slower than
  /// signing.
  private static final int VERIFIED_MAX = 2;

  private final Supplier<Settings> cluster;
  private final ZoneKeySealer sealer;
  private final NameHash hasher;
  private final InstantSource clock;
  private final KeyOpener keys;
  private final SignatureVerifier verifier;
  private volatile Consumer<ZoneId> zonemdListener = _ -> {};

  /// Turns a stored key into a key that can create signatures.
  @FunctionalInterface
  interface KeyOpener {
    /// @param secret the secret with which the private key is encrypted
    ZoneKey open(ZoneId zone, SigningKey key, byte[] secret);
  }

  /// An LRU cache of decrypted keys, guarded by its own monitor.
  private final Map<ZoneId, OpenedKeys> opened =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ZoneId, OpenedKeys> eldest) {
          return size() > OPENED_MAX;
        }
      };

  /// The decrypted keys of a zone. They are valid while `stored` and `seal` are unchanged.
  private record OpenedKeys(
      List<SigningKey> stored,
      Optional<Setting> seal,
      List<ZoneKey> keySigners,
      List<ZoneKey> zoneSigners) {}

  /// @param cluster supplies the cluster's settings
  /// @param hasher the name hash function of the zone store
  public ClusterSigner(
      Supplier<Settings> cluster, ZoneKeySealer sealer, NameHash hasher, InstantSource clock) {
    this(
        cluster,
        sealer,
        hasher,
        clock,
        (zone, key, secret) -> ZoneKeys.signer(zone, key, secret, sealer.hsm()),
        SignatureVerifier.STANDARD);
  }

  /// @param keys creates the objects that sign; tests can substitute their own
  ClusterSigner(
      Supplier<Settings> cluster,
      ZoneKeySealer sealer,
      NameHash hasher,
      InstantSource clock,
      KeyOpener keys,
      SignatureVerifier verifier) {
    this.verifier = verifier;
    this.cluster = cluster;
    this.sealer = sealer;
    this.hasher = hasher;
    this.clock = clock;
    this.keys = keys;
  }

  @Override
  public Optional<Signing> of(ZoneVersion zone) {
    return plan(zone)
        .map(plan -> {
          var digest = Digest.of(wantsDigest(zone.keyOwner()), zone);
          if (digest == Digest.LATER) {
            zonemdListener.accept(zone.id());
          }
          return new DigestSigner(
              new EditSigner(plan, hasher, chainSource(zone.keyOwner())), digest);
        });
  }

  @Override
  public List<String> problems(ZoneVersion signed) {
    return validator().validate(signed).problems();
  }

  @Override
  public boolean isUnsigning(ZoneId zone) {
    return cluster.get().signedZone(zone).filter(SignedZone::getStripping).isPresent();
  }

  /// Returns the problems, by reason, for which resolvers would reject a signed zone directly after
  /// its signing state has changed to `setting`.
  Map<String, String> problemsWith(ZoneVersion zone, SignedZone setting) {
    return validator().validateWith(zone, plan(cluster.get(), zone, setting)).problemsByReason();
  }

  private DnssecValidator validator() {
    return new DnssecValidator(verifier, clock.instant(), VERIFIED_MAX);
  }

  /// The clock by which signatures are dated.
  public InstantSource clock() {
    return clock;
  }

  /// Removes the decrypted keys of a zone from the cache.
  public void forget(ZoneId zone) {
    synchronized (opened) {
      opened.remove(zone);
    }
  }

  private EditSigner.ChainSource chainSource(ZoneId zone) {
    return cluster.get().signedZone(zone).filter(SignedZone::getImportedChain).isPresent()
        ? EditSigner.ChainSource.IMPORTED
        : EditSigner.ChainSource.OWN;
  }

  /// Returns false while the zone has the signatures of the signer from which it was imported.
  public boolean hasOwnChain(ZoneId zone) {
    return chainSource(zone) == EditSigner.ChainSource.OWN;
  }

  private boolean wantsDigest(ZoneId zone) {
    var now = cluster.get();
    return now.signedZone(zone).filter(each -> now.signingPolicy(each).getZonemd()).isPresent();
  }

  /// Sets a listener that is called with a zone's name when an edit has left the zone's ZONEMD
  /// digest to be computed later.
  public void onZonemdDeferred(Consumer<ZoneId> listener) {
    zonemdListener = listener;
  }

  /// Signs a zone that was imported as a zone file, without changing the serial. Returns empty if
  /// the cluster does not sign the zone, or if the HSM that holds the zone's keys fails. After an
  /// HSM failure, the imported data stays unsigned and is therefore rejected as a replacement for a
  /// signed zone.
  ///
  /// @param store holds the base zone, if the zone is an overlay
  /// @param workers the threads that create the signatures
  public Optional<ZoneVersion> sign(ZoneVersion text, ZoneStore store, Executor workers) {
    if (wantsDigest(text.keyOwner())) {
      zonemdListener.accept(text.id());
    }
    boolean reuses = text.isOverlay() && hasOwnChain(text.keyOwner());
    try (var base = reuses ? store.lease(text.keyOwner()).orElse(null) : null) {
      return plan(text)
          .map(plan ->
              base == null
                  ? WholeSigner.sign(text, text.serial(), plan, hasher, workers)
                  : WholeSigner.signOverlay(text, base.get(), plan, hasher, workers));
    } catch (CompletionException e) {
      if (e.getCause() instanceof HsmException) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// Builds an overlay again from its base zone, signs it if necessary, and commits it. Blocks.
  public EditOutcome rebuild(ZoneId overlay, SigningSubmitter submitter, Executor workers)
      throws InterruptedException, IOException {
    return submitter.rebuildOverlay(
        overlay,
        zone -> {
          var signed = sign(zone, submitter.group().store(), workers);
          if (signed.isEmpty() && plan(zone).isPresent()) {
            throw new IllegalStateException("cannot sign " + overlay + ", because the HSM failed");
          }
          return signed;
        },
        this);
  }

  /// Returns the current keys and parameters for signing a zone; empty if the cluster does not sign
  /// the zone.
  ///
  /// @throws IllegalStateException if this node cannot access the zone's private keys
  public Optional<SigningPlan> plan(ZoneVersion zone) {
    var now = cluster.get();
    return now.signedZone(zone.keyOwner())
        .filter(signed -> !signed.getStripping())
        .map(signed -> plan(now, zone, signed));
  }

  private SigningPlan plan(Settings now, ZoneVersion zone, SignedZone setting) {
    var keys = opened(now, zone.keyOwner(), setting);
    var policy = now.signingPolicy(setting);
    var rrsets =
        keyRRsets(zone.origin(), setting, policy, CdsMetadata.effective(now, zone.keyOwner()));
    var apex = OfflineKsks.withoutUnsigned(setting, rrsets, clock.millis());
    return new SigningPlan(
        apex,
        OfflineKsks.keySigners(keys.keySigners(), setting, apex, clock.millis()),
        keys.zoneSigners(),
        denial(policy),
        times(zone, policy, clock.instant()),
        Nsec3Parameters.forSigning(
            setting.getNsec3().getIterations(), setting.getNsec3().getSalt().toByteArray()));
  }

  public static Denial denial(SigningPolicy policy) {
    return switch (policy.getDenial()) {
      case NSEC, UNRECOGNIZED -> Denial.NSEC;
      case NSEC3 -> Denial.NSEC3;
      case NSEC3_OPT_OUT -> Denial.NSEC3_OPT_OUT;
    };
  }

  public static SignatureTimes times(ZoneVersion zone, SigningPolicy policy, Instant now) {
    long soa = OwnerNode.rrset(zone.apex(), RrType.SOA);
    long expire = soa == 0 ? 0 : Soa.expireSeconds(soa) & 0xffffffffL;
    return SignatureTimes.at(
        now, Duration.ofDays(SigningPolicyValues.signatureDays(policy)), expire);
  }

  private OpenedKeys opened(Settings now, ZoneId zone, SignedZone setting) {
    var seal = now.get(Kind.KEY_SEAL, Settings.SINGLETON);
    synchronized (opened) {
      var known = opened.get(zone);
      if (known != null && known.stored.equals(setting.getKeysList()) && known.seal.equals(seal)) {
        return known;
      }
    }
    byte[] secret =
        sealer
            .secret(seal)
            .orElseThrow(() ->
                new IllegalStateException(
                    "cannot decrypt the DNSSEC keys of " + zone + ": " + sealer.failure()));
    var signers = new HashMap<SigningKey, ZoneKey>(); // A CSK is opened once for both roles.
    Function<SigningKey, ZoneKey> open =
        key -> signers.computeIfAbsent(key, _ -> keys.open(zone, key, secret));
    var next =
        new OpenedKeys(
            setting.getKeysList(),
            seal,
            signers(setting, ZoneKeys::signsKeys, open),
            signers(setting, ZoneKeys::signsZone, open));
    synchronized (opened) {
      opened.put(zone, next);
    }
    return next;
  }

  private static List<ZoneKey> signers(
      SignedZone setting, Predicate<SigningKey> which, Function<SigningKey, ZoneKey> open) {
    return setting.getKeysList().stream()
        .filter(which)
        .filter(key -> !key.getOffline())
        .map(open)
        .toList();
  }

  /// Returns the DNSKEY, CDS and CDNSKEY RRsets for the zone apex, by type.
  static Map<Integer, RRsetData> keyRRsets(
      DomainName zone, SignedZone setting, SigningPolicy policy, CdsMetadata metadata) {
    var keys = new ArrayList<byte[]>();
    setting.getForeignKeysList().forEach(key -> keys.add(key.toByteArray()));

    for (var key : setting.getKeysList()) {
      if (ZoneKeys.isPublished(key)) {
        keys.add(ZoneKeys.dnskeyRdata(key));
      }
    }
    int ttl = SigningPolicyValues.keyTtlSeconds(policy);
    var apex = new HashMap<Integer, RRsetData>();
    apex.put(RrType.DNSKEY, RRsetData.of(RrType.DNSKEY, ttl, keys));
    apex.putAll(CdsRecords.of(zone, setting, metadata, ttl));
    return apex;
  }
}
