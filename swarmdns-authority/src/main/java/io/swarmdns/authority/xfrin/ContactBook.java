package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tells the swarm how zones stand with their primaries, those of many zones in one entry of the
/// log. Thread-safe.
final class ContactBook {
  /// Zones in one change of settings.
  private static final int TOGETHER_MAX = 500;

  private final String author;
  private final SettingsWriter settings;
  private final Map<DomainName, PrimaryContact> untold = new HashMap<>();

  ContactBook(String author, SettingsWriter settings) {
    this.author = author;
    this.settings = settings;
  }

  synchronized void note(DomainName origin, PrimaryContact contact) {
    untold.put(origin, contact);
  }

  /// What is known of a zone, be it told or not.
  synchronized PrimaryContact contact(DomainName origin) {
    var noted = untold.get(origin);
    return noted != null
        ? noted
        : settings
            .state()
            .settings()
            .primaryContact(origin)
            .orElse(PrimaryContact.getDefaultInstance());
  }

  synchronized boolean isEmpty() {
    return untold.isEmpty();
  }

  private synchronized List<Map.Entry<DomainName, PrimaryContact>> some() {
    return untold.entrySet().stream().limit(TOGETHER_MAX).map(Map.Entry::copyOf).toList();
  }

  /// Tells all of it. Where the swarm takes no changes, it is told the next time. Blocks.
  void tell() throws InterruptedException {
    for (var batch = some(); !batch.isEmpty(); batch = some()) {
      var now = batch;
      if (settings.tryChange(author, swarm -> change(swarm, now))
          instanceof SettingsWriter.Outcome.Failed) {
        return;
      }
      synchronized (this) {
        now.forEach(told -> untold.remove(told.getKey(), told.getValue()));
      }
    }
  }

  /// Nothing of zones that were released meanwhile.
  private static Optional<SettingsChange.Builder> change(
      Settings swarm, List<Map.Entry<DomainName, PrimaryContact>> contacts) {
    var change = SettingsChange.newBuilder();
    for (var contact : contacts) {
      var name = contact.getKey().toString();
      swarm
          .get(Kind.PRIMARY_SOURCE, name)
          .ifPresent(source ->
              change
                  .addExpected(source)
                  .addSet(
                      Setting.newBuilder()
                          .setKey(Settings.key(Kind.PRIMARY_CONTACT, name))
                          .setPrimaryContact(contact.getValue())));
    }
    return change.getSetCount() == 0 ? Optional.empty() : Optional.of(change);
  }
}
