package io.swarmdns.admin.rpc;

import io.grpc.StatusRuntimeException;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.function.Function;

/// Grants as clients write them, in the form that they are kept in.
public final class GrantValidator {
  /// Of each kind of condition.
  private static final int CONDITIONS_MAX = 1_000;

  private GrantValidator() {}

  /// @throws StatusRuntimeException with what is wrong
  public static Grant validate(Grant wanted) {
    var verbs = wanted.getVerbsList().stream().distinct().sorted().toList();
    if (verbs.isEmpty() || verbs.contains(Verb.VERB_UNSPECIFIED)) {
      throw Arguments.invalid("to do what? transfer, notify or update");
    }
    if (verbs.contains(Verb.UNRECOGNIZED) || !wanted.getUnknownFields().asMap().isEmpty()) {
      throw unsupported();
    }
    var grant =
        Grant.newBuilder()
            .addAllVerbs(verbs)
            .addAllKeys(normalizeAll(wanted.getKeysList(), GrantValidator::name))
            .addAllNetworks(normalizeAll(wanted.getNetworksList(), GrantValidator::network))
            .addAllZones(
                normalizeAll(wanted.getZonesList(), zone -> Arguments.origin(zone).toString()))
            .setException(wanted.getException());
    UpdateGrantValidator.validateInto(wanted, grant);
    return grant.build();
  }

  private static StatusRuntimeException unsupported() {
    return Arguments.invalid("this node does not know all that is to be granted: upgrade it");
  }

  static String name(String text) {
    return Arguments.owner(text, DomainName.ROOT).toString();
  }

  static List<String> normalizeAll(List<String> texts, Function<String, String> check) {
    if (texts.size() > CONDITIONS_MAX) {
      throw Arguments.invalid(
          texts.size()
              + " keys, networks, zones, names or types; at most "
              + CONDITIONS_MAX
              + " in one grant");
    }
    return texts.stream().map(check).distinct().sorted().toList();
  }

  public static String network(String text) {
    try {
      return Prefix.parse(text).toString();
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid("'" + Arguments.printable(text) + "' " + e.getMessage());
    }
  }
}
