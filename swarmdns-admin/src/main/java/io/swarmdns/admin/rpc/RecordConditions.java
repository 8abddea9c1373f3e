package io.swarmdns.admin.rpc;

import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.stream.Stream;

/// Which records a grant for updates is about: as clients write it, in the form that it is kept in.
public final class RecordConditions {
  private RecordConditions() {}

  /// @param to has the zones and keys already
  /// @throws io.grpc.StatusRuntimeException with what is wrong
  static void copy(Grant wanted, Grant.Builder to) {
    if (areIn(wanted) && !to.getVerbsList().equals(List.of(Verb.UPDATE))) {
      throw Arguments.invalid("names and types are for updates alone: make a grant of its own");
    }
    to.addAllNames(GrantCheck.all(wanted.getNamesList(), GrantCheck::name))
        .addAllTrees(GrantCheck.all(wanted.getTreesList(), GrantCheck::name))
        .setKeyName(wanted.getKeyName() && !wanted.getKeyTree())
        .setKeyTree(wanted.getKeyTree())
        .addAllTypes(types(wanted));
    Stream.concat(to.getNamesList().stream(), to.getTreesList().stream())
        .forEach(name -> requireZone(to, name, name + " is in none of the zones"));
    if (isForKeys(wanted)) {
      to.getKeysList()
          .forEach(key ->
              requireZone(to, key, "the key's own name, " + key + ", is in none of the zones"));
    }
  }

  /// Whether a grant is for some records only.
  static boolean areIn(Grant grant) {
    return grant.getNamesCount() + grant.getTreesCount() + grant.getTypesCount() > 0
        || isForKeys(grant);
  }

  private static boolean isForKeys(Grant grant) {
    return grant.getKeyName() || grant.getKeyTree();
  }

  /// Whether only signed requests can fit.
  public static boolean needKey(Grant grant) {
    return isForKeys(grant) && grant.getNamesCount() + grant.getTreesCount() == 0;
  }

  private static List<String> types(Grant wanted) {
    var types = GrantCheck.all(wanted.getTypesList(), RecordConditions::type);
    var any = RecordTypes.name(RrType.ANY);
    return types.contains(any) ? List.of(any) : types;
  }

  private static String type(String text) {
    int type = Arguments.type(text);
    if (RecordTypes.isMeta(type) && type != RrType.ANY) {
      throw Arguments.invalid("no zone has records of the type " + RecordTypes.name(type));
    }
    return RecordTypes.name(type);
  }

  private static void requireZone(Grant.Builder grant, String text, String otherwise) {
    var name = DomainName.parse(text);
    boolean isInZone =
        grant.getZonesList().stream().map(DomainName::parse).anyMatch(name::isAtOrBelow);
    if (grant.getZonesCount() > 0 && !isInZone) {
      throw Arguments.invalid(otherwise + " that it is for");
    }
  }
}
