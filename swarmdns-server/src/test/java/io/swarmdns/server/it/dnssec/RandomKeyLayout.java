package io.swarmdns.server.it.dnssec;

import io.swarmdns.zone.sign.SigningPlan.Denial;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.random.RandomGenerator;

/// The random keys and NSEC or NSEC3 parameters with which another DNS implementation signs a zone.
///
/// @param salt the NSEC3 salt in hexadecimal, or `-` for none
record RandomKeyLayout(
    PreviousSigner signer, List<PlannedKey> keys, Denial denial, String salt, int iterations) {
  /// RSA, P-384 and Ed448 are slow, so they are chosen less often.
  private static final List<Integer> ALGORITHMS = List.of(13, 13, 13, 13, 15, 15, 8, 8, 10, 14, 16);

  enum Use {
    CSK,
    KSK,
    ZSK,
    /// Published, but signs nothing.
    IDLE,
    REVOKED,
    /// No longer published; only the key file remains.
    RETIRED
  }

  /// @param hasDs whether the parent zone has a DS record for the key
  record PlannedKey(int algorithm, Use use, boolean hasSepFlag, boolean hasDs) {
    boolean signs() {
      return use != Use.IDLE && use != Use.RETIRED;
    }
  }

  static RandomKeyLayout of(PreviousSigner signer, RandomGenerator random) {
    var algorithms = new LinkedHashSet<Integer>();
    int count = random.nextInt(3) == 0 ? 2 : 1;
    while (algorithms.size() < count) {
      algorithms.add(ALGORITHMS.get(random.nextInt(ALGORITHMS.size())));
    }
    var keys = new ArrayList<PlannedKey>();
    for (int algorithm : algorithms) {
      boolean hasDs = keys.isEmpty() || random.nextBoolean();
      int layout = random.nextInt(signer == PreviousSigner.POWERDNS ? 5 : 6);
      if (layout < 3) {
        keys.add(new PlannedKey(algorithm, Use.CSK, layout < 2 && random.nextInt(4) > 0, hasDs));
      } else if (layout < 5) {
        keys.add(new PlannedKey(algorithm, Use.KSK, true, hasDs));
        keys.add(new PlannedKey(algorithm, Use.ZSK, false, false));
      } else {
        // The parent zone still has the DS record of a CSK without the SEP flag.
        keys.add(new PlannedKey(algorithm, Use.CSK, false, hasDs));
        keys.add(new PlannedKey(algorithm, Use.KSK, true, false));
      }
    }
    for (var use : List.of(Use.IDLE, Use.REVOKED, Use.RETIRED)) {
      if (random.nextInt(6) == 0 && (use != Use.REVOKED || signer == PreviousSigner.BIND)) {
        keys.add(
            new PlannedKey(
                algorithms.getFirst(), use, use == Use.REVOKED || random.nextBoolean(), false));
      }
    }
    return new RandomKeyLayout(
        signer,
        keys,
        List.of(Denial.values()).get(random.nextInt(Denial.values().length)),
        random.nextBoolean() ? "-" : "%08x".formatted(random.nextInt()),
        random.nextInt(3) == 0 ? random.nextInt(10) : 0);
  }
}
