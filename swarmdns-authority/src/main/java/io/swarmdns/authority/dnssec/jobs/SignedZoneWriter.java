package io.swarmdns.authority.dnssec.jobs;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/// Commits the signer's changes to a zone's signing state. A change succeeds only if the state is
/// still the one that the signer has read. Blocks.
public final class SignedZoneWriter {
  private final SettingsWriter settings;

  /// The leader prepares no edit while a settings change is in flight. Committing one change at a
  /// time therefore keeps the wait of an edit short when many zones change their keys at once.
  private final Semaphore commits = new Semaphore(1, /* fair= */ true);

  public SignedZoneWriter(SettingsWriter settings) {
    this.settings = settings;
  }

  enum Attempt {
    COMMITTED,
    /// The zone's setting was no longer the expected one, so nothing was changed.
    SUPERSEDED,
    /// The change was rejected, or its outcome is unknown.
    FAILED
  }

  public boolean change(ZoneId zone, SignedZone before, Optional<SignedZone> after)
      throws InterruptedException {
    return tryChange(zone, before, after) != Attempt.FAILED;
  }

  Attempt tryChange(ZoneId zone, SignedZone before, Optional<SignedZone> after)
      throws InterruptedException {
    commits.acquire();
    try {
      return commit(zone, before, after);
    } finally {
      commits.release();
    }
  }

  private Attempt commit(ZoneId zone, SignedZone before, Optional<SignedZone> after)
      throws InterruptedException {
    var superseded = new AtomicBoolean();
    var key = Settings.key(Kind.SIGNED_ZONE, zone.toString());
    var outcome =
        settings.tryChange(
            "signer",
            now -> {
              if (!now.zoneKeys(zone).equals(Optional.of(before))) {
                superseded.set(true);
                return Optional.empty();
              }
              var change =
                  SettingsChange.newBuilder()
                      .addExpected(now.get(key.getKind(), key.getName()).orElseThrow());
              return Optional.of(
                  after.isEmpty()
                      ? change.addRemove(key)
                      : change.addSet(Setting.newBuilder().setKey(key).setSignedZone(after.get())));
            });
    if (superseded.get()) {
      return Attempt.SUPERSEDED;
    }
    return outcome instanceof SettingsWriter.Outcome.Committed ? Attempt.COMMITTED : Attempt.FAILED;
  }
}
