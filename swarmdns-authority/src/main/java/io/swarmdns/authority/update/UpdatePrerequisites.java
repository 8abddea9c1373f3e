package io.swarmdns.authority.update;

import io.swarmdns.authority.update.UpdateReader.UpdateRecord;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Parses the prerequisite section (RFC 2136 §2.4). Records of class IN are value-dependent
/// prerequisites, and are compared as whole RRsets.
final class UpdatePrerequisites {
  /// A client can choose owners with one hash code. A hash map then stays fast only if its keys are
  /// comparable.
  private record Key(DomainName owner, int type) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      return type != other.type ? Integer.compare(type, other.type) : owner.compareTo(other.owner);
    }
  }

  private final ZoneId zone;
  private final List<Precondition> valueIndependent = new ArrayList<>();
  private final Map<Key, List<byte[]>> valueDependent = new LinkedHashMap<>();

  UpdatePrerequisites(ZoneId zone) {
    this.zone = zone;
  }

  void add(UpdateRecord rr) throws UpdateRefused {
    if (rr.ttlSeconds() != 0) {
      throw UpdateReader.malformed("the prerequisite " + rr + " must have TTL 0");
    }
    var owner = rr.owner();
    int type = rr.type();
    boolean isName = type == RrType.ANY && rr.rrClass() != UpdateMessage.CLASS_IN;
    if (!isName && RecordTypes.isMeta(type)) {
      throw UpdateReader.malformed(
          "invalid prerequisite " + rr + ": meta types and query types cannot be stored in a zone");
    }
    switch (rr.rrClass()) {
      case UpdateMessage.CLASS_IN ->
          valueDependent
              .computeIfAbsent(new Key(owner, type), _ -> new ArrayList<>())
              .add(rr.data());
      case UpdateMessage.CLASS_ANY -> {
        UpdateMessage.requireNoRdata(rr);
        valueIndependent.add(
            isName
                ? new Precondition.NameExists(zone, owner)
                : new Precondition.RRsetExists(zone, owner, type));
      }
      case UpdateMessage.CLASS_NONE -> {
        UpdateMessage.requireNoRdata(rr);
        valueIndependent.add(
            isName
                ? new Precondition.NameAbsent(zone, owner)
                : new Precondition.RRsetAbsent(zone, owner, type));
      }
      default -> throw UpdateMessage.wrongClass(zone.origin(), rr);
    }
  }

  List<Precondition> all() {
    valueDependent.forEach((key, records) ->
        valueIndependent.add(
            new Precondition.RRsetEquals(
                zone, key.owner, key.type, Precondition.RRsetEquals.ANY_TTL, records)));
    return valueIndependent;
  }
}
