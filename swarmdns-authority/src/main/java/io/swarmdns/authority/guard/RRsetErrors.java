package io.swarmdns.authority.guard;

import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.zone.check.SpfRecord;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.Delegations;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The checks of one RRset that look up other names in the cluster. Each returns the first error.
/// An unknown name causes none.
///
/// @param names looks up a name as the zone's clients would
public record RRsetErrors(Function<DomainName, TargetState> names) {
  public static final int HOPS_MAX = 16;

  Optional<String> ofTarget(RecordTarget record) {
    if (record.isAcmeChallenge() || record.mayBeUnused()) {
      return Optional.empty();
    }
    var subject = "the target " + record.target();
    return switch (end(record.target()).getKind()) {
      case NXDOMAIN -> Optional.of(subject + " does not exist, or leads to a missing name");
      case NO_ADDRESS ->
          Optional.of(subject + " has no A or AAAA record")
              .filter(_ -> record.needsHostName() || record.type() == RrType.ALIAS);
      case CNAME, ALIAS -> Optional.of(subject + " is part of a loop");
      case ADDRESS, DELEGATED, UNKNOWN, UNRECOGNIZED -> Optional.empty();
    };
  }

  /// Returns the state at the end of a chain of aliases.
  TargetState end(DomainName name) {
    return follow(name, Set.of(Kind.CNAME, Kind.ALIAS));
  }

  private TargetState follow(DomainName name, Set<Kind> aliases) {
    var state = names.apply(name);
    for (int hops = 1; hops < HOPS_MAX && aliases.contains(state.getKind()); hops++) {
      state = names.apply(DomainName.parse(state.getNext()));
    }
    return state;
  }

  /// Compares a DS RRset with the keys of the child zone, if the cluster has that zone.
  public Optional<String> ofDs(DomainName owner, List<byte[]> records) {
    var usable = Delegations.usable(records);
    var child = names.apply(owner);
    boolean matches =
        usable.stream()
            .anyMatch(ds ->
                child.getDnskeysList().stream()
                    .anyMatch(key -> Delegations.leadsTo(ds, owner, key.toByteArray())));
    return matches || usable.isEmpty() || !child.getApex() || child.getKind() == Kind.UNKNOWN
        ? Optional.empty()
        : Optional.of(
            "no DS record matches a key of the zone "
                + owner
                + ", so validating resolvers reject that zone");
  }

  /// Follows the includes of the SPF record in a TXT RRset (RFC 7208 §4.6.4 and §5.2).
  public Optional<String> ofIncludes(DomainName owner, List<byte[]> records) {
    return ofSpf(owner, TargetStates.spf(records));
  }

  Optional<String> ofSpf(DomainName owner, List<String> own) {
    return own.size() == 1 ? new Includes().visit(owner, own.getFirst()) : Optional.empty();
  }

  /// The limit on the lookups also bounds the recursion.
  private final class Includes {
    private final Set<DomainName> path = new HashSet<>();
    private int lookups;

    Optional<String> visit(DomainName name, String text) {
      var record = SpfRecord.parse(text);
      lookups += record.lookups();
      if (!path.add(name)) {
        return Optional.of("the includes of the SPF record form a loop at " + name);
      }
      if (lookups > SpfRecord.LOOKUPS_MAX) {
        // The syntax check reports a record that exceeds the limit by itself.
        return Optional.of(
                "the SPF record and its includes need more than "
                    + SpfRecord.LOOKUPS_MAX
                    + " DNS lookups")
            .filter(_ -> path.size() > 1);
      }
      for (var target : record.includes()) {
        var error = include(target);
        if (error.isPresent()) {
          return error;
        }
      }
      path.remove(name);
      return Optional.empty();
    }

    /// A missing name is reported as a dangling target instead.
    private Optional<String> include(DomainName target) {
      var state = follow(target, Set.of(Kind.CNAME));
      if (!state.getDetailed()
          || !Set.of(Kind.ADDRESS, Kind.NO_ADDRESS, Kind.ALIAS).contains(state.getKind())) {
        return Optional.empty();
      }
      return state.getSpfCount() == 1
          ? visit(target, state.getSpf(0))
          : Optional.of(
              "the SPF record includes %s, which has %d SPF records instead of one"
                  .formatted(target, state.getSpfCount()));
    }
  }
}
