package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.xbill.DNS.CDNSKEYRecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.NSEC3PARAMRecord;
import org.xbill.DNS.NSEC3Record;
import org.xbill.DNS.NSECRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;
import org.xbill.DNS.utils.base32;

/// A signed zone as received by AXFR. Validates the zone with dnsjava, independently of the
/// product's code.
public final class SignedZoneCopy {
  private static final base32 BASE32HEX = new base32(base32.Alphabet.BASE32HEX, false, true);

  private final Name origin;
  private final List<Record> records;
  private final NavigableMap<Name, Map<Integer, RRset>> names = new TreeMap<>();

  private SignedZoneCopy(Name origin, List<Record> records) {
    this.origin = origin;
    this.records = records;
    for (var record : records) {
      names
          .computeIfAbsent(record.getName(), _ -> new TreeMap<>())
          .computeIfAbsent(record.getRRsetType(), _ -> new RRset())
          .addRR(record);
    }
  }

  public static SignedZoneCopy from(InetSocketAddress server, String zone) throws IOException {
    var origin = Name.fromString(zone);
    var transfer = ZoneTransferIn.newAXFR(origin, server, null);
    try {
      transfer.run();
    } catch (ZoneTransferException e) {
      throw new IOException("AXFR of " + zone + " from " + server + " failed", e);
    }
    var records = transfer.getAXFR();
    return new SignedZoneCopy(origin, records.subList(0, records.size() - 1));
  }

  public String text() {
    return records.stream().map(record -> record + "\n").collect(Collectors.joining());
  }

  public List<Record> records() {
    return records;
  }

  public Set<DNSKEYRecord> keys() {
    return records.stream()
        .filter(record -> record.getType() == Type.DNSKEY)
        .map(DNSKEYRecord.class::cast)
        .collect(Collectors.toSet());
  }

  /// Checks that every DS record leads to a key that signs the DNSKEY RRset, that every algorithm
  /// signs every authoritative RRset (RFC 4035 §2.2), and that the denial chain is complete.
  ///
  /// @param verified the signatures that have been verified before, with their RRsets
  public void validate(List<DSRecord> delegation, Set<List<Object>> verified) throws Exception {
    var keys = keys();
    var dnskeys = Objects.requireNonNull(at(origin).get(Type.DNSKEY), "no DNSKEY RRset");
    var entryKeys = signers(dnskeys, keys, new HashSet<>());
    for (var ds : delegation) {
      assertTrue(
          entryKeys.stream()
              .anyMatch(
                  key -> ds.equals(new DSRecord(origin, DClass.IN, 0, ds.getDigestID(), key))),
          () -> "no key that signs the DNSKEY RRset matches " + ds);
    }
    names.forEach((name, rrsets) ->
        rrsets.forEach((type, rrset) -> {
          if (isSigned(name, type)) {
            assertEquals(
                algorithms(keys), algorithms(signers(rrset, keys, verified)), rrset::toString);
          }
        }));
    for (var record : records) {
      if (record instanceof CDNSKEYRecord offered) {
        assertEquals(0, offered.getFlags() & DNSKEYRecord.Flags.REVOKE, offered::toString);
      }
    }
    var parameters = at(origin).get(Type.NSEC3PARAM);
    if (parameters == null) {
      validateNsec();
    } else {
      validateNsec3((NSEC3PARAMRecord) parameters.first());
    }
  }

  /// Checks that a resolver that has cached only these keys can validate the SOA record.
  public void requireSignedBy(Set<DNSKEYRecord> cached) {
    var soa = Objects.requireNonNull(at(origin).get(Type.SOA));
    assertTrue(
        signers(soa, keys(), new HashSet<>()).stream().anyMatch(cached::contains), soa::toString);
  }

  private static Set<Integer> algorithms(Collection<DNSKEYRecord> keys) {
    return keys.stream().map(DNSKEYRecord::getAlgorithm).collect(Collectors.toSet());
  }

  /// Returns the keys that have signed the RRset. Fails if any signature is invalid.
  private static List<DNSKEYRecord> signers(
      RRset rrset, Set<DNSKEYRecord> keys, Set<List<Object>> verified) {
    return rrset.sigs().stream()
        .map(signature ->
            keys.stream()
                .filter(key -> verifies(rrset, signature, key, verified))
                .findFirst()
                .orElseThrow(() -> new AssertionError("invalid signature: " + signature)))
        .toList();
  }

  private static boolean verifies(
      RRset rrset, RRSIGRecord signature, DNSKEYRecord key, Set<List<Object>> verified) {
    List<Object> identity = List.of(Set.copyOf(rrset.rrs(false)), signature, key);
    try {
      if (!verified.contains(identity)) {
        DNSSEC.verify(rrset, signature, key);
        verified.add(identity);
      }
      return true;
    } catch (DNSSEC.DNSSECException e) {
      return false;
    }
  }

  private Map<Integer, RRset> at(Name name) {
    return names.getOrDefault(name, Map.of());
  }

  private boolean isCut(Name name) {
    return !name.equals(origin) && at(name).containsKey(Type.NS);
  }

  /// Returns the name and its ancestors, up to the apex.
  private Stream<Name> upwards(Name name) {
    return IntStream.rangeClosed(0, name.labels() - origin.labels())
        .mapToObj(labels -> labels == 0 ? name : new Name(name, labels));
  }

  private boolean isOccluded(Name name) {
    return upwards(name).skip(1).anyMatch(this::isCut);
  }

  private boolean isSigned(Name name, int type) {
    return !isOccluded(name) && (!isCut(name) || type == Type.DS || type == Type.NSEC);
  }

  /// Returns the names that own authoritative data or a delegation, in canonical order.
  private List<Name> owners() {
    return names.keySet().stream()
        .filter(name -> !isOccluded(name))
        .filter(name -> !Set.of(Type.NSEC, Type.NSEC3).containsAll(at(name).keySet()))
        .toList();
  }

  private Set<Integer> bitmap(Name name) {
    var types = new HashSet<>(at(name).keySet());
    types.removeIf(type -> type != Type.NS && !isSigned(name, type));
    if (types.stream().anyMatch(type -> isSigned(name, type))) {
      types.add(Type.RRSIG);
    }
    return types;
  }

  private static Set<Integer> set(int[] types) {
    return IntStream.of(types).boxed().collect(Collectors.toSet());
  }

  private <T> List<T> all(Class<T> type) {
    return records.stream().sorted().filter(type::isInstance).map(type::cast).toList();
  }

  private void validateNsec() {
    var owners = owners();
    var chain = all(NSECRecord.class);
    assertEquals(owners, chain.stream().map(Record::getName).toList());
    for (int i = 0; i < chain.size(); i++) {
      var link = chain.get(i);
      assertEquals(owners.get((i + 1) % owners.size()), link.getNext(), link::toString);
      assertEquals(bitmap(link.getName()), set(link.getTypes()), link::toString);
    }
  }

  /// RFC 5155 §7.1: with opt-out, only insecure delegations and the empty non-terminals above them
  /// may be omitted.
  private void validateNsec3(NSEC3PARAMRecord parameters) throws Exception {
    var chain = all(NSEC3Record.class);
    boolean isOptOut = chain.stream().allMatch(link -> link.getFlags() == 1);
    var byHash = new HashMap<Name, Name>();
    var required = new HashSet<Name>();
    for (var owner : owners()) {
      for (var name : upwards(owner).toList()) {
        byHash.put(hashed(parameters.hashName(name)), name);
        if (!isOptOut || !isCut(owner) || at(owner).containsKey(Type.DS)) {
          required.add(name);
        }
      }
    }
    for (int i = 0; i < chain.size(); i++) {
      var link = chain.get(i);
      var name = Objects.requireNonNull(byHash.get(link.getName()), () -> "superfluous: " + link);
      required.remove(name);
      assertEquals(chain.get((i + 1) % chain.size()).getName(), hashed(link.getNext()));
      assertEquals(bitmap(name), set(link.getTypes()), () -> name + ": " + link);
    }
    assertEquals(Set.of(), required, "names without an NSEC3 record");
    assertEquals(List.of(), all(NSECRecord.class));
  }

  private Name hashed(byte[] hash) throws IOException {
    return Name.fromString(BASE32HEX.toString(hash), origin);
  }
}
