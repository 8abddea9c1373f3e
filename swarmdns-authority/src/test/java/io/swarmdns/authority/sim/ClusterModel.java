package io.swarmdns.authority.sim;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.Precondition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The reference model of all zones: the expected result of applying all edits in log order.
final class ClusterModel {
  private final TreeMap<DomainName, ModelZone> zones = new TreeMap<>();

  /// The versions of each zone since it was last replaced in full, by serial.
  private final Map<DomainName, Map<Integer, ModelZone>> versions = new HashMap<>();

  /// The versions of each zone since it was last created, by serial.
  private final Map<DomainName, Map<Integer, ModelZone>> everSeen = new HashMap<>();

  /// The log index at which each zone was last created.
  private final Map<DomainName, Long> createdAt = new HashMap<>();

  private Consumer<DomainName> creationListener = _ -> {};

  /// @param listener called whenever a zone is created or recreated
  void onZoneCreated(Consumer<DomainName> listener) {
    creationListener = listener;
  }

  /// Returns the index of the log entry that last created the zone, or -1 if there is none.
  long createdAt(DomainName origin) {
    return createdAt.getOrDefault(origin, -1L);
  }

  SortedMap<DomainName, ModelZone> zones() {
    return Collections.unmodifiableSortedMap(zones);
  }

  @Nullable ModelZone zone(DomainName origin) {
    return zones.get(origin);
  }

  /// Applies a committed edit to the model, and checks that the edit was valid and had the expected
  /// result.
  ///
  /// @param index the index of the edit's log entry
  /// @param serials the results that the log recorded for the changed zones
  void onCommitted(SimEdit.Zones edit, long index, List<ZoneSerial> serials) {
    edit.preconditions().forEach(this::require);
    Map<String, ZoneSerial> logged = new HashMap<>();
    serials.forEach(serial -> logged.put(serial.getOrigin(), serial));
    for (var zone : edit.zones()) {
      var before = zones.get(zone.origin());
      var after = after(zone, before);
      boolean changed =
          zone instanceof SimEdit.FullZone whole
                  && (before == null || !whole.content().isSame(before))
              || !(zone instanceof SimEdit.FullZone)
                  && after.filter(it -> it.equals(before)).isEmpty();
      if (before == null && after.isEmpty()) {
        changed = false;
      }
      var result = logged.remove(zone.origin().toString());
      if ((result != null) != changed) {
        throw new InvariantViolation(
            "edit "
                + id(edit)
                + " of "
                + zone
                + ": the log has the result "
                + result
                + ", but the model has "
                + after);
      }
      if (result != null
          && (result.getRemoved() != after.isEmpty()
              || (after.isPresent() && result.getSerial() != after.get().serial()))) {
        throw new InvariantViolation(
            "edit "
                + id(edit)
                + " of "
                + zone
                + " has the result "
                + result
                + ", but the model expects serial "
                + after.map(ModelZone::serial)
                + " after "
                + (before == null ? "nothing" : before.serial()));
      }
      if (before == null && after.isPresent()) {
        createdAt.put(zone.origin(), index);
        creationListener.accept(zone.origin());
      }
      // Replacing a zone with identical content keeps its history.
      put(zone.origin(), after.orElse(null), changed && zone instanceof SimEdit.FullZone);
    }
    if (!logged.isEmpty()) {
      throw new InvariantViolation(
          "edit " + id(edit) + " changed zones that it does not name: " + logged);
    }
  }

  private static String id(SimEdit edit) {
    return idText(edit.id());
  }

  static String idText(ByteString id) {
    return id.toStringUtf8();
  }

  private void put(DomainName origin, @Nullable ModelZone after, boolean whole) {
    if (after == null) {
      zones.remove(origin);
      versions.remove(origin);
      everSeen.remove(origin);
      return;
    }
    var before = zones.put(origin, after);
    if (whole) {
      versions.remove(origin);
    }
    versions.computeIfAbsent(origin, _ -> new HashMap<>()).put(after.serial(), after);
    var other = everSeen.computeIfAbsent(origin, _ -> new HashMap<>()).put(after.serial(), after);
    if (other != null && !other.equals(after)) {
      throw new InvariantViolation(
          "zone "
              + origin
              + " previously had serial "
              + after.serial()
              + " with different content");
    }
    if (before != null && after.serial() - before.serial() < 0) {
      throw new InvariantViolation(
          "the serial of zone "
              + origin
              + " decreased from "
              + before.serial()
              + " to "
              + after.serial());
    }
  }

  private Optional<ModelZone> after(SimEdit.ZoneOp op, @Nullable ModelZone before) {
    return switch (op) {
      case SimEdit.Incremental(var origin, var operations, boolean byUpdate) -> {
        var zone = requireZone(op, before);
        yield Optional.of(zone.edited(origin, operations, byUpdate));
      }
      case SimEdit.FullZone(var origin, var content, boolean mustBeNew) -> {
        if (mustBeNew && before != null) {
          throw new InvariantViolation(
              "zone " + origin + " was created although it already existed");
        }
        yield Optional.of(
            Optional.ofNullable(before).filter(zone -> zone.isSame(content)).orElse(content));
      }
      case SimEdit.Removal _ -> Optional.empty();
      case SimEdit.RollBack(var origin, int serial) -> {
        var now = requireZone(op, before);
        var was = versions.getOrDefault(origin, Map.of()).get(serial);
        if (was == null) {
          throw new InvariantViolation(
              "zone "
                  + origin
                  + " was rolled back to serial "
                  + serial
                  + ", which is not in its history");
        }
        yield Optional.of(serial == now.serial() ? now : was.withSerial(now.serial() + 1));
      }
    };
  }

  private static ModelZone requireZone(SimEdit.ZoneOp op, @Nullable ModelZone zone) {
    if (zone == null) {
      throw new InvariantViolation("an edit was committed for a zone that does not exist: " + op);
    }
    return zone;
  }

  private void require(Precondition condition) {
    var zone = zones.get(condition.zone().origin());
    boolean holds =
        switch (condition) {
          case Precondition.ZoneAbsent _ -> zone == null;
          case Precondition.ZoneExists _ -> zone != null;
          case Precondition.SerialIs(var _, int serial) -> zone != null && zone.serial() == serial;
          case Precondition.RRsetExists(var _, var owner, int type) ->
              zone != null && zone.rrsets().containsKey(new ModelZone.Key(owner, type));
          case Precondition.RRsetAbsent(var _, var owner, int type) ->
              zone != null && !zone.rrsets().containsKey(new ModelZone.Key(owner, type));
          case Precondition.NameExists(var _, var owner) -> zone != null && hasName(zone, owner);
          case Precondition.NameAbsent(var _, var owner) -> zone != null && !hasName(zone, owner);
          case Precondition.RRsetEquals(var _, var owner, int type, int _, var records) -> {
            var rrset = zone == null ? null : zone.rrsets().get(new ModelZone.Key(owner, type));
            yield rrset != null && rrset.records().equals(ModelZone.RRset.of(0, records).records());
          }
        };
    if (!holds) {
      throw new InvariantViolation(
          "an edit was committed although its precondition is false: " + condition);
    }
  }

  private static boolean hasName(ModelZone zone, DomainName owner) {
    return zone.rrsets().keySet().stream().anyMatch(key -> key.owner().equals(owner));
  }

  /// Returns the serials to which the zone can be rolled back.
  List<Integer> serials(DomainName origin) {
    return new ArrayList<>(new TreeMap<>(versions.getOrDefault(origin, Map.of())).keySet());
  }
}
