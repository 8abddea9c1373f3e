package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Writes the keys of a zone with their roles and states, for BIND, Knot DNS and PowerDNS.
///
/// During a rollover, the states err on the safe side: a replaced key is described as still known
/// to all resolvers, and its successor as only just introduced. The new server therefore repeats
/// the waiting periods instead of removing the old key too early.
///
/// @param zone the zone's ID
record BindKeyExport(String zone, List<ZoneKeyPair> keys, Instant now) {
  private static final Set<Stage> SIGNING = Set.of(Stage.EARLY, Stage.ACTIVE, Stage.LATE);
  private static final Set<Stage> NEW = Set.of(Stage.EARLY, Stage.COMING);
  private static final Set<Stage> RETIRED =
      Set.of(Stage.STAGE_UNSPECIFIED, Stage.REPLACED, Stage.LATE);
  private static final Set<Stage> STABLE = Set.of(Stage.STAGE_UNSPECIFIED, Stage.ACTIVE);

  /// @return the paths of the private key files
  List<Path> write(Path parent) throws IOException {
    String origin = ZoneOrigins.origin(zone);
    var directory = BindKeyFiles.directory(parent, zone);
    var files = new ArrayList<Path>();
    var counts = new HashMap<String, Integer>();
    for (var key : keys) {
      var name = BindKeyFiles.baseName(origin, key);
      int count = counts.merge(name, 1, Integer::sum);
      var base = directory.resolve(count == 1 ? name : name + "-" + count);
      files.add(BindKeyFiles.write(origin, key, base, importCommands(key), timing(key)));
      Files.writeString(Path.of(base + ".state"), state(key));
    }
    return files;
  }

  /// Describes the properties of the keys that another server may not reproduce.
  List<String> warnings() {
    var warnings = new ArrayList<String>();
    if (keys.stream().anyMatch(key -> isRetired(key) || isReplacing(key))) {
      warnings.add(
          "a key rollover is in progress, which the new server must complete; if possible, wait"
              + " until swarmctl dnssec status shows no next step, and export again");
    }
    if (keys.stream().anyMatch(this::losesKskRoleInPowerDns)) {
      warnings.add(
          "a KSK lacks the SEP flag while another key has it, so PowerDNS would not sign the DNSKEY"
              + " RRset with that KSK; before you move to PowerDNS, complete swarmctl dnssec roll "
              + ShellCommand.word(zone));
    }
    if (KeyData.hasTagCollision(keys.stream().map(BindKeyFiles::dnskeyRdata).toList())) {
      warnings.add(
          "two keys have the same key tag, so the file names of one have a suffix that BIND does not"
              + " recognize; before you move to BIND, complete swarmctl dnssec roll "
              + ShellCommand.word(zone));
    }
    return warnings;
  }

  /// PowerDNS derives the roles from the flags of the active keys of each algorithm.
  private boolean losesKskRoleInPowerDns(ZoneKeyPair key) {
    return isKsk(key)
        && !hasSepFlag(key)
        && keys.stream()
            .filter(other -> other.getAlgorithm() == key.getAlgorithm() && !isRevoked(other))
            .anyMatch(other -> hasSepFlag(other) && isNeeded(other));
  }

  /// Whether resolvers depend on the key's signatures.
  private static boolean isNeeded(ZoneKeyPair key) {
    return SIGNING.contains(key.getZskState()) || isKsk(key) && !NEW.contains(key.getKskState());
  }

  /// Returns the key that replaces this one. Unless the state files link the two keys, BIND may
  /// retire the wrong one.
  private Optional<ZoneKeyPair> successor(ZoneKeyPair key) {
    return keys.stream()
        .filter(other -> other.getAlgorithm() == key.getAlgorithm() && !isRetired(other))
        .filter(other -> isKsk(other) == isKsk(key) && isZsk(other) == isZsk(key))
        .filter(other -> isRetired(key) || isNew(other) && !isNew(key))
        .findFirst();
  }

  private boolean isReplacing(ZoneKeyPair key) {
    return NEW.contains(key.getZskState())
        || !STABLE.contains(key.getKskState())
            && keys.stream().filter(BindKeyExport::isKsk).count() > 1;
  }

  private static boolean isKsk(ZoneKeyPair key) {
    return key.getKskState() != Stage.STAGE_UNSPECIFIED;
  }

  private static boolean isZsk(ZoneKeyPair key) {
    return key.getZskState() != Stage.STAGE_UNSPECIFIED;
  }

  private static boolean hasSepFlag(ZoneKeyPair key) {
    return (key.getFlags() & KeyData.ENTRY_POINT) != 0;
  }

  private static boolean isRevoked(ZoneKeyPair key) {
    return (key.getFlags() & KeyData.REVOKE) != 0;
  }

  private static boolean isRetired(ZoneKeyPair key) {
    return RETIRED.contains(key.getZskState()) && RETIRED.contains(key.getKskState());
  }

  private static boolean isNew(ZoneKeyPair key) {
    return NEW.contains(key.getZskState()) || NEW.contains(key.getKskState());
  }

  private static boolean signs(ZoneKeyPair key) {
    return isKsk(key) || SIGNING.contains(key.getZskState());
  }

  private static String yesNo(boolean value) {
    return value ? "yes" : "no";
  }

  private String importCommands(ZoneKeyPair key) {
    if (isRevoked(key)) {
      return "; This key is revoked. Do not import it into Knot DNS or PowerDNS.\n";
    }
    boolean signsZone = !isKsk(key) || SIGNING.contains(key.getZskState());
    return """
    ; Knot DNS: keymgr ZONE import-bind FILE.private
    ; Knot DNS: keymgr ZONE set ID ksk=%s zsk=%s sep=%s
    ; PowerDNS: pdnsutil import-zone-key ZONE FILE.private %s %s
    """
        .formatted(
            yesNo(isKsk(key)),
            yesNo(signsZone),
            yesNo(hasSepFlag(key)),
            isNeeded(key) ? "active" : "inactive",
            hasSepFlag(key) ? "ksk" : "zsk");
  }

  /// Returns the time from which the new server may assume that the key was published.
  private String published(ZoneKeyPair key) {
    return BindKeyFiles.time(isNew(key) ? now : Instant.ofEpochMilli(key.getCreatedMillis()));
  }

  private String timing(ZoneKeyPair key) {
    var since = published(key);
    var text = new StringBuilder("Created: %1$s\nPublish: %1$s\n".formatted(since));
    if (signs(key) || key.getZskState() == Stage.REPLACED) {
      text.append("Activate: ").append(since).append('\n');
    }
    if (isRevoked(key)) {
      text.append("Revoke: ").append(since).append('\n');
    } else if (!signs(key) && key.getZskState() == Stage.REPLACED) {
      text.append("Inactive: ").append(BindKeyFiles.time(now)).append('\n');
    }
    return text.toString();
  }

  /// Returns the `.state` file, in which BIND's `dnssec-policy` keeps the roles of a key and the
  /// states of its records.
  private String state(ZoneKeyPair key) {
    var text =
        new StringBuilder(
            """
            ; BIND requires a comment in the first line of a key state file.
            Algorithm: %d
            Length: %d
            Lifetime: 0
            KSK: %s
            ZSK: %s
            Generated: %5$s
            Published: %5$s
            Active: %5$s
            GoalState: %6$s
            """
                .formatted(
                    key.getAlgorithm(),
                    bits(key),
                    yesNo(isKsk(key)),
                    yesNo(isZsk(key)),
                    published(key),
                    isRetired(key) || successor(key).isPresent() ? "hidden" : "omnipresent"));
    successor(key).ifPresent(next -> text.append("Successor: " + BindKeyFiles.tag(next) + "\n"));
    keys.stream()
        .filter(other -> successor(other).equals(Optional.of(key)))
        .findFirst()
        .ifPresent(old -> text.append("Predecessor: " + BindKeyFiles.tag(old) + "\n"));
    var dnskey = isNew(key) ? "rumoured" : "omnipresent";
    text.append(recordState("DNSKEY", dnskey));
    if (isZsk(key)) {
      text.append(recordState("ZRRSIG", roleState(key, ZoneKeyPair::getZskState)));
    }
    if (isKsk(key)) {
      text.append(recordState("KRRSIG", dnskey));
      boolean hasDs = !isRevoked(key) && key.getKskState() != Stage.EARLY;
      text.append(recordState("DS", hasDs ? roleState(key, ZoneKeyPair::getKskState) : "hidden"));
    }
    return text.toString();
  }

  private String recordState(String type, String state) {
    return "%1$sChange: %2$s\n%1$sState: %3$s\n".formatted(type, BindKeyFiles.time(now), state);
  }

  /// Returns the state of the records that belong to a role: the zone's signatures for a ZSK, and
  /// the DS record for a KSK.
  private String roleState(ZoneKeyPair key, Function<ZoneKeyPair, Stage> role) {
    boolean hasPredecessor =
        keys.stream().anyMatch(other -> role.apply(other) == Stage.REPLACED && !isRevoked(other));
    return switch (role.apply(key)) {
      case COMING, STAGE_UNSPECIFIED, UNRECOGNIZED -> "hidden";
      case EARLY, WANTED -> "rumoured";
      // BIND withdraws a key at once if the key has a successor and is not fully introduced.
      case ACTIVE -> hasPredecessor && successor(key).isEmpty() ? "rumoured" : "omnipresent";
      case REPLACED, LATE -> "omnipresent";
    };
  }

  /// Returns the key size as BIND computes it. BIND rejects a state file with another size.
  private static int bits(ZoneKeyPair key) {
    byte[] data = key.getPublicKey().toByteArray();
    return switch (SigningAlgorithm.of(key.getAlgorithm()).orElseThrow()) {
      case RSASHA256, RSASHA512 -> {
        // RFC 3110 §2: the length of the exponent, the exponent, and the modulus.
        int at = data[0] == 0 ? 3 + ByteBuffer.wrap(data).getChar(1) : 1 + (data[0] & 0xff);
        yield new BigInteger(1, data, at, data.length - at).bitLength();
      }
      case ECDSAP256SHA256, ECDSAP384SHA384 -> data.length * 4;
      case ED25519, ED448 -> data.length * 8;
    };
  }
}
