package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.Steering;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// Makes the committed versions of a [ZoneStore] visible to readers and notifies its listeners.
///
/// Methods that change the table of zones run under the commit lock. The others are thread-safe.
final class ZonePublisher {
  /// A change to one zone. `before` is null for a new zone, and `after` is null for a removed zone.
  record Event(ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {}

  private final NameHash hasher;
  private final ZoneGroup group;
  private final Epochs epochs;
  private final List<ZoneListener> listeners = new CopyOnWriteArrayList<>();
  private volatile ZoneTable current;
  private volatile SteeringIndexer indexer;

  /// The [ServedZones] that combines this store's zones with those of other stores, or null if the
  /// store has not joined one.
  private volatile @Nullable ServedZones servedBy;

  ZonePublisher(NameHash hasher, ZoneGroup group, Epochs epochs) {
    this.hasher = hasher;
    this.group = group;
    this.epochs = epochs;
    this.current = new ZoneTable(hasher);
    this.indexer = new SteeringIndexer(hasher, new Steering());
  }

  ZoneTable current() {
    return current;
  }

  void subscribe(ZoneListener listener) {
    listeners.add(listener);
  }

  Steering steering() {
    return indexer.steering();
  }

  /// Makes the current and all later versions use the node's geolocation tables.
  void steerBy(Steering steering) {
    if (!steering.equals(steering())) {
      indexer = new SteeringIndexer(hasher, steering);
      current.zones().forEach(zone -> indexer.index(zone.current()));
    }
  }

  /// See [ZoneStore#join].
  void join(ServedZones served, int number) {
    if (servedBy != null && servedBy != served) {
      throw new IllegalStateException("the zone store has already joined another ServedZones");
    }
    steerBy(served.steering());
    group.number(number);
    served.show(group, current, ServedZones.ids(current));
    servedBy = served;
    served.updateSilence(); // zones may have expired in the meantime
  }

  void leave(ServedZones served) {
    served.hide(group);
    servedBy = null;
  }

  /// Must be called when the set of expired zones may have changed.
  void expiryChanged() {
    var served = servedBy;
    if (served != null) {
      served.updateSilence();
    }
  }

  /// Makes the steps visible to readers atomically. If this method throws, no step is visible.
  List<Event> makeVisible(List<ZoneStep> steps) {
    var table = current;
    List<Event> events = new ArrayList<>(steps.size());
    List<ZoneVersion> versions = new ArrayList<>(steps.size());
    List<ZoneId> removed = new ArrayList<>();
    for (var step : steps) {
      var zone = table.get(step.zone());
      var next = step.next();
      events.add(new Event(step.zone(), zone == null ? null : zone.current(), next));
      if (next == null) {
        removed.add(step.zone());
      } else {
        var changes = step.changes();
        if (zone == null || changes == null) {
          indexer.index(next);
        } else {
          indexer.index(zone.current(), changes, next);
        }
        PendingSerial.prepare(next, hasher);
        versions.add(next);
      }
    }
    var only = steps.size() == 1 && removed.isEmpty() ? table.get(steps.getFirst().zone()) : null;
    if (only != null) {
      only.publish(versions.getFirst());
    } else if (!steps.isEmpty()) {
      var zones = versions.stream().map(version -> new Zone(hasher, version, group)).toList();
      switchTo(table.with(zones, removed), steps.stream().map(ZoneStep::zone).toList());
    }
    return events;
  }

  /// Replaces the table of zones.
  ///
  /// @param changed the zones in which the two tables differ
  private void switchTo(ZoneTable next, List<ZoneId> changed) {
    var served = servedBy;
    if (served != null) {
      served.show(group, next, changed);
    }
    current = next;
  }

  /// Notifies the listeners of a change. Then schedules the replaced version to be released once no
  /// reader can still use it.
  void notifyListeners(Event event) {
    for (var listener : listeners) {
      try {
        listener.changed(event.zone, event.before, event.after);
      } catch (RuntimeException | Error e) {
        // The change is already visible, so still notify the other listeners and free the old
        // version.
        var thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
      }
    }
    if (event.before != null) {
      epochs.retire(event.before::release);
    }
  }
}
