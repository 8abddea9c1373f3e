package io.swarmdns.authority.guard;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.zone.check.SpfRecord;
import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Describes a name for the checks of the records that refer to it.
public final class TargetStates {
  /// Keeps the reply about a thousand names well below the size limit of a message.
  private static final int ADDRESSES_MAX = 64;

  private TargetStates() {}

  /// @param name a name at or below the zone's apex
  public static TargetState of(ZoneTargetLookup zone, DomainName name) {
    var state =
        kind(zone, name).setDetailed(true).setApex(!zone.records(name, RrType.SOA).isEmpty());
    zone.records(name, RrType.DNSKEY).forEach(key -> state.addDnskeys(ByteString.copyFrom(key)));
    var match = zone.match(name);
    if (match.answers()) {
      var texts = zone.records(match.owner(), RrType.TXT);
      state
          .addAllSpf(spf(texts))
          .setDmarc(texts.stream().anyMatch(StoredZoneChecks::isDmarc))
          .setIpv6Only(
              zone.source(name).isEmpty()
                  && zone.records(match.owner(), RrType.A).isEmpty()
                  && !zone.records(match.owner(), RrType.AAAA).isEmpty());
      addAddresses(zone, match.owner(), state);
    }
    return state.build();
  }

  private static void addAddresses(
      ZoneTargetLookup zone, DomainName owner, TargetState.Builder state) {
    var source = zone.source(owner);
    var addresses = new ArrayList<>(zone.records(owner, RrType.A));
    addresses.addAll(zone.records(owner, RrType.AAAA));
    state.setSteered(source.filter(it -> it.type() != RrType.ALIAS).isPresent());
    if (source.isEmpty() && addresses.size() <= ADDRESSES_MAX) {
      state
          .getAddressesBuilder()
          .addAllRdata(addresses.stream().map(ByteString::copyFrom).toList());
    }
  }

  /// @param texts a TXT RRset
  public static boolean hasSpf(@Nullable RRsetData texts) {
    return texts != null && !spf(texts.records()).isEmpty();
  }

  public static List<String> spf(List<byte[]> records) {
    return records.stream().map(StoredZoneChecks::text).filter(SpfRecord::is).toList();
  }

  private static TargetState.Builder kind(ZoneTargetLookup zone, DomainName name) {
    var state = TargetState.newBuilder();
    var source = zone.source(name);
    return switch (zone.find(name).orElse(null)) {
      case null -> state.setKind(Kind.DELEGATED);
      case AliasStep.Redirect next ->
          state
              .setKind(
                  source.filter(it -> it.type() == RrType.ALIAS).isPresent()
                      ? Kind.ALIAS
                      : Kind.CNAME)
              .setNext(next.target().toString());
      case AliasStep.Found found ->
          state.setKind(
              found.addresses().isEmpty() && source.isEmpty() ? Kind.NO_ADDRESS : Kind.ADDRESS);
      case AliasStep.Failed _, AliasStep.Hidden _ ->
          state.setKind(zone.match(name).answers() ? Kind.UNKNOWN : Kind.NXDOMAIN);
    };
  }
}
