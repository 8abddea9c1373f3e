package io.swarmdns.admin.rpc;

import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.stream.Stream;

/// Which records a grant for updates is about: as clients write it, in the form that it is kept in.
public final class UpdateGrantValidator {
  private UpdateGrantValidator() {}

  /// @param to has the zones and keys already
  /// @throws io.grpc.StatusRuntimeException with what is wrong
  static void validateInto(Grant wanted, Grant.Builder to) {
    if (hasRecordConditions(wanted) && !to.getVerbsList().equals(List.of(Verb.UPDATE))) {
      throw Arguments.invalid("names and types are for updates alone: make a grant of its own");
    }
    to.addAllNames(GrantValidator.normalizeAll(wanted.getNamesList(), GrantValidator::name))
        .addAllTrees(GrantValidator.normalizeAll(wanted.getTreesList(), GrantValidator::name))
        .setKeyName(wanted.getKeyName() && !wanted.getKeyTree())
        .setKeyTree(wanted.getKeyTree())
        .addAllTypes(types(wanted));
    Stream.concat(to.getNamesList().stream(), to.getTreesList().stream())
        .forEach(name -> requireZone(to, name, name + " is in none of the zones"));
    if (usesKeyName(wanted)) {
      to.getKeysList()
          .forEach(key ->
              requireZone(to, key, "the key's own name, " + key + ", is in none of the zones"));
    }
  }

  /// Whether a grant is for some records only.
  static boolean hasRecordConditions(Grant grant) {
    return grant.getNamesCount() + grant.getTreesCount() + grant.getTypesCount() > 0
        || usesKeyName(grant);
  }

  private static boolean usesKeyName(Grant grant) {
    return grant.getKeyName() || grant.getKeyTree();
  }

  /// Whether only signed requests can fit.
  public static boolean requiresTsig(Grant grant) {
    return usesKeyName(grant) && grant.getNamesCount() + grant.getTreesCount() == 0;
  }

  private static List<String> types(Grant wanted) {
    var types = GrantValidator.normalizeAll(wanted.getTypesList(), UpdateGrantValidator::type);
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

  private static void requireZone(Grant.Builder grant, String text, String problem) {
    var name = DomainName.parse(text);
    boolean isInZone =
        grant.getZonesList().stream().map(DomainName::parse).anyMatch(name::isAtOrBelow);
    if (grant.getZonesCount() > 0 && !isInZone) {
      throw Arguments.invalid(problem + " that it is for");
    }
  }
}
