package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Stores the refresh results of secondary zones in the cluster's settings, many zones per log
/// entry. Thread-safe.
final class PrimaryContactTracker {
  /// The maximum number of zones in one settings change.
  private static final int BATCH_MAX = 500;

  private final String author;
  private final SettingsWriter settings;
  private final Map<ZoneId, PrimaryContact> unsaved = new HashMap<>();

  PrimaryContactTracker(String author, SettingsWriter settings) {
    this.author = author;
    this.settings = settings;
  }

  synchronized void record(ZoneId zone, PrimaryContact contact) {
    unsaved.put(zone, contact);
  }

  /// Returns a zone's latest refresh result, whether or not it has been stored yet.
  synchronized PrimaryContact contact(ZoneId zone) {
    var noted = unsaved.get(zone);
    return noted != null
        ? noted
        : settings
            .state()
            .settings()
            .primaryContact(zone)
            .orElse(PrimaryContact.getDefaultInstance());
  }

  synchronized boolean isEmpty() {
    return unsaved.isEmpty();
  }

  private synchronized List<Map.Entry<ZoneId, PrimaryContact>> nextBatch() {
    return unsaved.entrySet().stream().limit(BATCH_MAX).map(Map.Entry::copyOf).toList();
  }

  /// Stores the unsaved refresh results. If the settings change fails, the results are kept for the
  /// next flush.
  Duration flush() throws InterruptedException {
    for (var batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
      var now = batch;
      if (settings.tryChange(author, cluster -> change(cluster, now))
          instanceof SettingsWriter.Outcome.Failed) {
        return Duration.ofSeconds(1);
      }
      synchronized (this) {
        now.forEach(saved -> unsaved.remove(saved.getKey(), saved.getValue()));
      }
    }
    return JobScheduler.NEVER;
  }

  /// Builds the settings change for a batch, omitting zones that are no longer secondary zones.
  private static Optional<SettingsChange.Builder> change(
      Settings cluster, List<Map.Entry<ZoneId, PrimaryContact>> contacts) {
    var change = SettingsChange.newBuilder();
    for (var contact : contacts) {
      var name = contact.getKey().toString();
      cluster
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
