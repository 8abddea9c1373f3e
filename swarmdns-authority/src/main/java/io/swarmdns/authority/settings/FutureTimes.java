package io.swarmdns.authority.settings;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.ManagedCertificate;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TrustedTime;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Corrects the times that a clock wrote into the settings while it was ahead. A past event that is
/// dated in the future counts as having happened now, and an impossible deadline is brought
/// forward.
public record FutureTimes(TrustedTime now) {
  /// The fields that date past events. `FutureTimesTest` lists the other times, with the reasons.
  static final Set<String> PAST_EVENTS =
      Set.of(
          "ApiKey.used_millis",
          "BackupDrill.good_millis",
          "BackupDrill.time_millis",
          "BackupRecipient.added_millis",
          "DeletedZoneSerial.deleted_millis",
          "Duty.since_millis",
          "EnrolledNode.enrolled_millis",
          "Fork.found_millis",
          "Grant.created_millis",
          "ManualKeyState.published_millis",
          "ManualKeyState.signing_millis",
          "ParentLag.since_millis",
          "PrimaryContact.confirmed_millis",
          "PrimaryContact.failed_millis",
          "ReservedZone.since_millis",
          "Revocation.revoked_millis",
          "SavedGroup.durable_millis",
          "SignedZone.kept_millis",
          "SignedZone.parent_millis",
          "SigningKey.created_millis",
          "TargetDrain.since_millis",
          "TsigKey.created_millis",
          "TsigKey.shown_millis",
          "Unsaved.since_millis");

  private static final Duration TOKEN_VALIDITY_MAX = Duration.ofDays(7);

  /// Bounds a suspension of a guard, and the delay after a failed ACME order.
  private static final Duration DAY = Duration.ofDays(1);

  public Setting corrected(Setting setting) {
    return (Setting) withPastEvents(withDeadlines(setting));
  }

  private boolean isFuture(long millis) {
    return millis > now.millis() + NodeClock.SKEW_MAX.toMillis();
  }

  private long within(Duration length, long millis) {
    return isFuture(millis - length.toMillis()) ? now.millis() + length.toMillis() : millis;
  }

  private Setting withDeadlines(Setting setting) {
    var next = setting.toBuilder();
    switch (setting.getValueCase()) {
      case TOKEN ->
          next.getTokenBuilder()
              .setExpiresMillis(within(TOKEN_VALIDITY_MAX, setting.getToken().getExpiresMillis()));
      case GUARD_EVENT -> {
        var length = setting.getKey().getKind() == Kind.GUARD_SUSPENSION ? DAY : Duration.ZERO;
        if (isFuture(setting.getGuardEvent().getTimeMillis() - length.toMillis())) {
          next.getGuardEventBuilder().setTimeMillis(now.millis());
        }
      }
      case API_KEY -> correct(next.getApiKeyBuilder());
      case TARGET_DRAIN -> correct(next.getTargetDrainBuilder());
      case SIGNED_ZONE -> {
        if (isFuture(setting.getSignedZone().getPropagatedMillis())) {
          next.getSignedZoneBuilder().clearPropagatedMillis();
        }
      }
      case TLS_CERTIFICATE -> correct(next.getTlsCertificateBuilder());
      default -> {}
    }
    return next.build();
  }

  private void correct(ApiKey.Builder key) {
    if (key.getPurpose() != ApiKey.Purpose.PROGRAM && isFuture(key.getCreatedMillis())) {
      key.setExpiresMillis(Math.min(now.millis(), key.getExpiresMillis()));
    }
  }

  private void correct(TargetDrain.Builder drain) {
    if (isFuture(drain.getSinceMillis()) && drain.getUntilMillis() > 0) {
      drain.setUntilMillis(now.millis() + drain.getUntilMillis() - drain.getSinceMillis());
    }
  }

  private void correct(ManagedCertificate.Builder certificate) {
    long dueMillis = certificate.getDueMillis();
    boolean isRetry =
        certificate.getFailures() > 0 || dueMillis > certificate.getIssued().getExpiresMillis();
    if (isRetry
        && isFuture(dueMillis - DAY.toMillis())
        && dueMillis > certificate.getLimitedUntilMillis()) {
      certificate.setDueMillis(Math.max(now.millis(), certificate.getLimitedUntilMillis()));
    }
  }

  private Message withPastEvents(Message message) {
    var next = message.toBuilder();
    message.getAllFields().forEach((field, value) -> next.setField(field, corrected(field, value)));
    return next.build();
  }

  private Object corrected(FieldDescriptor field, Object value) {
    return switch (value) {
      case Message nested -> withPastEvents(nested);
      case List<?> values -> values.stream().map(each -> corrected(field, each)).toList();
      case Long millis when isFuture(millis) && PAST_EVENTS.contains(name(field)) -> now.millis();
      default -> value;
    };
  }

  static String name(FieldDescriptor field) {
    return field.getContainingType().getName() + "." + field.getName();
  }
}
