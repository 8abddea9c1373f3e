package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Validates a signed zone as a resolver would: every authoritative RRset must have a currently
/// valid signature for each algorithm in the DNSKEY RRset (RFC 4035 §2.2). The parent's DS records
/// are checked separately, against [Result#entryKeys].
///
/// @param verifiedMax the approximate number of RRsets whose signatures are verified
///   cryptographically, in addition to the SOA and DNSKEY RRsets. These RRsets are spread evenly
///   over the zone. All other checks cover every RRset.
public record DnssecValidator(SignatureVerifier verifier, Instant now, int verifiedMax) {

  /// @param problemsByReason one text for each reason why resolvers would reject answers
  /// @param entryKeys the RDATA of the keys that have a valid signature over the DNSKEY RRset
  /// @param rrsets the number of RRsets that must be signed
  /// @param verified how many of those RRsets were verified cryptographically
  public record Result(
      Map<String, String> problemsByReason, List<byte[]> entryKeys, int rrsets, int verified) {
    /// Returns the texts of the problems; empty for a valid zone.
    public List<String> problems() {
      return List.copyOf(problemsByReason.values());
    }
  }

  /// Validates the signatures and the NSEC or NSEC3 chain of a zone.
  ///
  /// @param zone the zone version, which the caller must keep from being freed during the call
  public Result validate(ZoneVersion zone) {
    return validate(zone, _ -> true);
  }

  /// Like [#validate(ZoneVersion)], but verifies signatures cryptographically only at the selected
  /// names.
  public Result validate(ZoneVersion zone, Predicate<DomainName> isVerified) {
    var run = new Run(zone, apex(zone));
    run.isVerified = isVerified;
    var chain = new DenialChainValidator(zone, run.problems);
    run.checkAll(chain::check);
    chain.finish();
    return run.result();
  }

  /// Validates the zone as it would be served directly after a change of keys: the apex is signed
  /// with the plan, and all other names still have their current signatures.
  public Result validateWith(ZoneVersion zone, SigningPlan plan) {
    var old = apex(zone);
    var data = new TreeMap<>(old.data());
    data.keySet().removeAll(SigningPlan.KEY_TYPES);
    data.putAll(plan.keys());
    var signatures = new NameSignatures(zone.origin(), plan).of(old.unsigned(data), Map.of());
    var signed = Map.of(RrType.RRSIG, new RRsetData(0, signatures));
    var run =
        new Run(zone, new NameContent(zone.origin(), data, Map.of(), signed, true, true, false));
    run.checkAll(_ -> {});
    return run.result();
  }

  private static NameContent apex(ZoneVersion zone) {
    return NameContent.read(zone.origin(), zone.apex(), new NodeRRsets(zone.origin()));
  }

  /// A key of the DNSKEY RRset that resolvers accept for validation.
  private record Key(byte[] data, int tag) {
    static boolean isUsable(byte[] data) {
      return data.length > 4
          && (data[0] << 8 & KeyData.ZONE_KEY) != 0
          && (data[1] & KeyData.REVOKE) == 0;
    }
  }

  /// The state of one validation.
  private final class Run {
    private final ValidationProblems problems = new ValidationProblems();
    private final Map<Integer, List<Key>> keysByAlgorithm = new TreeMap<>();
    private final List<byte[]> entryKeys = new ArrayList<>();
    private final ZoneVersion zone;
    private final NameContent apex;
    private final int stride;
    private Predicate<DomainName> isVerified = _ -> true;
    private int rrsets;
    private int verified;

    Run(ZoneVersion zone, NameContent apex) {
      this.zone = zone;
      this.apex = apex;
      // At least half of the records are signatures.
      stride = Math.max(1, Math.ceilDiv(zone.recordCount() / 2, verifiedMax));
      for (byte[] data : records(apex.data(), RrType.DNSKEY)) {
        if (Key.isUsable(data)) {
          keysByAlgorithm
              .computeIfAbsent(KeyData.algorithm(data), _ -> new ArrayList<>())
              .add(new Key(data, KeyData.tag(data)));
        }
      }
      if (keysByAlgorithm.isEmpty()) {
        problems.add(zone.origin(), RrType.DNSKEY, "has no usable zone key");
      }
    }

    private static List<byte[]> records(Map<Integer, RRsetData> rrsets, int type) {
      var rrset = rrsets.get(type);
      return rrset == null ? List.of() : rrset.records();
    }

    void checkAll(Consumer<NameContent> visitor) {
      var reader = new NodeRRsets(zone.origin());
      var nodes = zone.nodes();
      for (long node = nodes.next(); node != 0; node = nodes.next()) {
        var name =
            node == zone.apex()
                ? apex
                : NameContent.read(NodeNames.absolute(node, zone.origin()), node, reader);
        name.data().forEach((type, rrset) -> check(name, type, rrset));
        name.link().forEach((type, rrset) -> check(name, type, rrset));
        visitor.accept(name);
      }
    }

    private void check(NameContent name, int type, RRsetData rrset) {
      if (!name.isSigned(type)) {
        return;
      }
      boolean isDnskey = name.isApex() && type == RrType.DNSKEY;
      boolean isSampled =
          (++rrsets % stride == 0 && isVerified.test(name.owner()))
              || isDnskey
              || type == RrType.SOA;
      verified += isSampled ? 1 : 0;
      var signatures =
          records(name.signatures(), RrType.RRSIG).stream()
              .filter(each -> RRsetData.covered(each) == type)
              .toList();
      keysByAlgorithm.forEach((algorithm, keys) -> {
        var failure = "has no signature by a published key";
        boolean isValid = false;
        for (var key : keys) {
          for (byte[] signature : signatures) {
            if (Signature.isBy(signature, algorithm, key.tag())) {
              var problem = periodProblem(signature);
              if (problem.isEmpty()
                  && (!isSampled
                      || Signature.verifies(
                          signature, key.data(), zone.origin(), name.owner(), rrset, verifier))) {
                isValid = true;
                if (isDnskey) {
                  entryKeys.add(key.data());
                }
              }
              failure = problem.orElse("has a signature that does not verify");
            }
          }
        }
        if (!isValid) {
          problems.add(name.owner(), type, failure + " for algorithm " + algorithm);
        }
      });
    }

    private Optional<String> periodProblem(byte[] signature) {
      int seconds = (int) now.getEpochSecond(); // serial number arithmetic (RFC 4034 §3.1.5)
      if (Signature.end(signature) - seconds < 0) {
        return Optional.of("has an expired signature");
      }
      return Signature.begin(signature) - seconds > 0
          ? Optional.of("has a signature that is not yet valid")
          : Optional.empty();
    }

    Result result() {
      return new Result(problems.textsByReason(), entryKeys, rrsets, verified);
    }
  }
}
