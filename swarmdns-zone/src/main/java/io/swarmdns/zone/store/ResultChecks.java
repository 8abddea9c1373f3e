package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneChange.Unsigning;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies the checks of a [ZoneValidator] that suit the kind of a change. Each method returns null
/// if the result of the change is accepted.
///
/// @param base the version before the change, or null if the zone is new
record ResultChecks(ZoneValidator validator, @Nullable ZoneVersion base, ZoneVersion next) {
  @Nullable Refusal wholeZone() {
    return newErrors(validator::errors);
  }

  /// @param requested the changes to records that the edit itself makes
  /// @param changes all changes, including those of the signer
  @Nullable Refusal edit(
      ZoneChange edit, List<RRsetChange> requested, List<RRsetChange> changes, ZoneSigner signer) {
    var before = Objects.requireNonNull(base);
    var unsigning =
        edit instanceof ZoneChange.Update update ? update.unsigning() : Unsigning.REFUSED;
    if (unsigning == Unsigning.NOT_OURS) {
      return null;
    }
    // A deletion or a new TTL cannot make a name invalid.
    var owners =
        requested.stream()
            .filter(change -> !change.addedRecords().isEmpty())
            .map(RRsetChange::owner)
            .distinct()
            .toList();
    boolean isZoneFile = unsigning == Unsigning.ALLOWED;
    var refusal = isZoneFile ? wholeZone() : newErrorsAt(before, owners);
    if (refusal == null
        && (edit instanceof ZoneChange.Authored || edit instanceof ZoneChange.Dynamic)) {
      var errors = new ArrayList<>(validator.errorsInNewRecords(next, requested));
      errors.addAll(UnsignedZonemd.additionErrors(next, requested));
      refusal = invalid(next.id(), errors);
    }
    if (refusal == null) {
      refusal = EditChecks.nameServerRefusal(before, changes);
    }
    boolean mayBeUnsigned = isZoneFile && !next.isSigned() || signer.isUnsigning(next.id());
    return refusal == null && before.isSigned() && !mayBeUnsigned
        ? invalid(next.id(), validator.unsignedBy(before, next, NoteKind.without(changes)))
        : refusal;
  }

  /// Checks the apex and the given names. A validator returns a limited number of errors, so if the
  /// zone already had errors there, each name is compared separately.
  private @Nullable Refusal newErrorsAt(ZoneVersion before, List<DomainName> owners) {
    var errors = validator.errorsAt(next, owners);
    if (errors.isEmpty() || validator.errorsAt(before, owners).isEmpty()) {
      return invalid(next.id(), errors);
    }
    return Stream.concat(Stream.of(List.<DomainName>of()), owners.stream().map(List::of))
        .map(names -> newErrors(zone -> validator.errorsAt(zone, names)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /// Rejects the errors that a check finds only after the change. A zone that was once a secondary
  /// zone can have errors, and they must not block other changes.
  private @Nullable Refusal newErrors(Function<ZoneVersion, List<EditError>> check) {
    var errors = new ArrayList<>(check.apply(next));
    if (base != null && !errors.isEmpty()) {
      errors.removeAll(check.apply(base));
    }
    return invalid(next.id(), errors);
  }

  static @Nullable Refusal invalid(ZoneId zone, List<EditError> errors) {
    return errors.isEmpty() ? null : new Refusal(Refusal.Kind.INVALID, zone, errors);
  }
}
