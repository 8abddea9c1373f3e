package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A [ZoneChange], [Precondition] or [ZoneResult] together with the zone that it concerns. These
/// types name only the zone's origin, which several views can share.
public record InView<T>(ZoneId zone, T value) {
  /// Pairs a change with the zone of the version that it contains. A change without a version
  /// concerns the default view.
  public static InView<ZoneChange> of(ZoneChange change) {
    var version = versionOf(change);
    return new InView<>(version == null ? ZoneId.of(change.origin()) : version.id(), change);
  }

  /// Like [#of(ZoneChange)].
  public static InView<ZoneResult> of(ZoneResult result) {
    return new InView<>(
        result instanceof ZoneResult.Replaced replaced
            ? replaced.version().id()
            : ZoneId.of(result.origin()),
        result);
  }

  /// Pairs a precondition with its zone in the default view.
  public static InView<Precondition> of(Precondition condition) {
    return new InView<>(ZoneId.of(condition.origin()), condition);
  }

  /// Pairs each value with the same zone.
  public static <T> List<InView<T>> all(ZoneId zone, List<T> values) {
    return values.stream().map(value -> new InView<>(zone, value)).toList();
  }

  /// Returns the zone versions that the changes contain.
  public static List<ZoneVersion> versionsOf(List<InView<ZoneChange>> changes) {
    return changes.stream().flatMap(change -> Stream.ofNullable(versionOf(change.value))).toList();
  }

  private static @Nullable ZoneVersion versionOf(ZoneChange change) {
    return switch (change) {
      case ZoneChange.Create(ZoneVersion version) -> version;
      case ZoneChange.Replace(ZoneVersion version) -> version;
      case ZoneChange.Succeed(ZoneVersion version) -> version;
      case ZoneChange.Restore(ZoneVersion version) -> version;
      case ZoneChange.Remove _,
          ZoneChange.Edit _,
          ZoneChange.Update _,
          ZoneChange.Authored _,
          ZoneChange.AuthoredDynamic _,
          ZoneChange.KeepingDynamic _,
          ZoneChange.Dynamic _,
          ZoneChange.Sign _,
          ZoneChange.Privacy _ ->
          null;
    };
  }
}
