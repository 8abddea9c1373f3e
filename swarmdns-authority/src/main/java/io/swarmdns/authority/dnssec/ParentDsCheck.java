package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.text.RdataText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The keys of a zone that moves in, held against the DS records that lead to them: resolvers
/// refuse a zone whose parent leads to none of its keys.
///
/// @param keys data of DNSKEY records
public record ParentDsCheck(DomainName zone, List<byte[]> keys) {
  public static ParentDsCheck of(DomainName zone, ImportedKeys taken) {
    return new ParentDsCheck(zone, taken.pairs().stream().map(ParentDsCheck::data).toList());
  }

  private static byte[] data(ZoneKeyPair pair) {
    return KeyData.of(pair.getFlags(), pair.getAlgorithm(), pair.getPublicKey().toByteArray());
  }

  /// Asks the parent's servers, and no others. Blocks.
  ///
  /// @return what could not be found out, as sentences
  /// @throws IllegalArgumentException when the parent leads to other keys
  public List<String> check(RRsetClient parents, List<ServerAddress> servers) {
    var dsRecords = new ArrayList<byte[]>();
    var unchecked = new ArrayList<String>();
    for (var server : servers) {
      try {
        dsRecords.addAll(parents.query(server, zone).records());
      } catch (TransferFailed e) {
        unchecked.add("not checked whether the parent leads to these keys: " + e.getMessage());
      }
    }
    check(dsRecords);
    return unchecked;
  }

  /// @param delegations data of the parent's DS records; none: nobody trusts the zone yet
  /// @throws IllegalArgumentException when they lead to other keys
  public void check(List<byte[]> delegations) {
    boolean fits =
        delegations.stream()
            .anyMatch(each -> keys.stream().anyMatch(key -> Delegations.leadsTo(each, zone, key)));
    if (!fits && !delegations.isEmpty()) {
      throw new IllegalArgumentException(
          "the parent's DS records lead to the keys "
              + tags(delegations.stream().map(KeyData::namedTag))
              + ", and the zone has "
              + tags(keys.stream().map(KeyData::tag))
              + ": resolvers refuse it. Import the zone as it is signed by the keys that the parent"
              + " leads to, and bring those; or have the parent's DS records replaced first by: "
              + expectedDs());
    }
  }

  private static String tags(Stream<Integer> tags) {
    return tags.distinct().sorted().map(String::valueOf).collect(Collectors.joining(", "));
  }

  private String expectedDs() {
    var entries = keys.stream().filter(KeyData::isEntryPoint).toList();
    return (entries.isEmpty() ? keys : entries)
        .stream()
            .map(key -> RdataText.of(RrType.DS, KeyData.delegation(zone, key)))
            .collect(Collectors.joining("; "));
  }
}
