package io.swarmdns.admin.finding;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Compares the address hints of SVCB and HTTPS records with the addresses of their targets (RFC
/// 9460 §7.3). Clients may connect to a hint before they have resolved the target.
record AddressHints(ClusterView view, FindingList findings) {
  private static final int PRIORITY_BYTES = 2;

  private enum Family {
    IPV4(4, "ipv4hint", RrType.A, 4),
    IPV6(6, "ipv6hint", RrType.AAAA, 16);

    final int key;
    final String keyName;
    final int type;
    final int addressBytes;

    Family(int key, String keyName, int type, int addressBytes) {
      this.key = key;
      this.keyName = keyName;
      this.type = type;
      this.addressBytes = addressBytes;
    }
  }

  void check(DomainName owner, int type, byte[] rdata) {
    // RFC 9460 §2.4.2: clients ignore the parameters of a record in AliasMode.
    if (ByteBuffer.wrap(rdata).getShort() == 0) {
      return;
    }
    // RFC 9460 §2.5.2: the target "." stands for the owner.
    var target = RecordTarget.of(owner, type, rdata).map(RecordTarget::target).orElse(owner);
    if (target.equals(owner)
        && !view.lookUp(findings.zone(), owner).zone().equals(Optional.of(findings.zone()))) {
      return; // Another zone answers for the name, so clients never get this record.
    }
    for (var family : Family.values()) {
      var hints = hints(rdata, family);
      var addresses =
          hints.isEmpty() ? Optional.<Set<ByteString>>empty() : addresses(target, family);
      if (addresses.isPresent() && !addresses.get().equals(hints)) {
        findings
            .about(FindingCode.ADDRESS_HINT, owner, type)
            .ofRecord(RdataText.of(type, rdata))
            .warning(
                "the %s differs from the %s records of the target %s"
                    .formatted(family.keyName, RecordTypes.name(family.type), target),
                "update the hint, or remove it; see RFC 9460 §7.3");
      }
    }
  }

  private static Set<ByteString> hints(byte[] rdata, Family family) {
    var hints = new HashSet<ByteString>();
    var parameters =
        ByteBuffer.wrap(rdata).position(DomainName.end(rdata, PRIORITY_BYTES, rdata.length));
    while (parameters.remaining() >= 2 * Short.BYTES) {
      int key = Short.toUnsignedInt(parameters.getShort());
      int length = Math.min(Short.toUnsignedInt(parameters.getShort()), parameters.remaining());
      int end = parameters.position() + length;
      while (key == family.key && end - parameters.position() >= family.addressBytes) {
        hints.add(ByteString.copyFrom(parameters, family.addressBytes));
      }
      parameters.position(end);
    }
    return hints;
  }

  /// Returns empty if the target is steered, missing or outside the cluster.
  private Optional<Set<ByteString>> addresses(DomainName target, Family family) {
    var name = target;
    for (int hops = 0; hops < ClusterView.HOPS_MAX; hops++) {
      var state = view.lookUp(findings.zone(), name).state();
      boolean isAlias = state.getKind() == Kind.CNAME || state.getKind() == Kind.ALIAS;
      if (isAlias && !state.getSteered()) {
        name = DomainName.parse(state.getNext());
      } else if (state.hasAddresses()) {
        var all = new HashSet<>(state.getAddresses().getRdataList());
        all.removeIf(address -> address.size() != family.addressBytes);
        return Optional.of(all);
      } else {
        break;
      }
    }
    return Optional.empty();
  }
}
