package io.swarmdns.authority.settings;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TextFormat;
import io.swarmdns.proto.Setting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FutureTimesTest {
  private static final long NOW = 1_000_000_000;

  /// The times in the settings that are no [FutureTimes#PAST_EVENTS], by the reason.
  private static final Map<String, List<String>> OTHER_TIMES =
      Map.of(
          "has its own rule",
              List.of(
                  "JoinToken.expires_millis",
                  "GuardEvent.time_millis",
                  "ApiKey.expires_millis",
                  "TargetDrain.until_millis",
                  "SignedZone.propagated_millis",
                  "ManagedCertificate.due_millis"),
          "a later time only restricts access",
              List.of("AdminPolicy.created_millis", "ApiKey.created_millis", "Issuer.since_millis"),
          "a future time causes an immediate renewal",
              List.of(
                  "CookieSecretList.rolled_millis",
                  "SavedGroup.time_millis",
                  "SavedGroup.next_millis",
                  "SavedJournal.time_millis"),
          "another time bounds it",
              List.of(
                  "CachedTtl.until_millis",
                  "PrimaryContact.expiry_millis",
                  "ApiKey.session_expires_millis",
                  "VaultState.read_millis"),
          "identifies an entry or a request",
              List.of(
                  "HistoryPosition.time_millis",
                  "Fork.written_millis",
                  "BackupDrill.until_millis",
                  "VaultDrill.until_millis",
                  "OfflineSignatures.requested_millis"),
          "another party has set or signed it",
              List.of(
                  "Issued.expires_millis",
                  "ManagedCertificate.limited_until_millis",
                  "OfflineSignatures.until_millis",
                  "SigningKey.planned_millis"),
          "is a duration, or is only displayed",
              List.of("Configuration.kept_millis", "Refused.now_millis"),
          "belongs to the retention time",
              List.of(
                  "ClusterTime.calendar_millis",
                  "ClusterTime.latest_calendar_millis",
                  "ClusterTime.retention_millis",
                  "ClusterTime.started_millis",
                  "Jump.from_millis",
                  "Jump.to_millis",
                  "Setting.retained_since_millis",
                  "VaultState.outdated_since_millis"));

  @Test
  void everyTimeInTheSettingsHasARule() {
    var known = new TreeSet<>(FutureTimes.PAST_EVENTS);
    OTHER_TIMES.values().forEach(known::addAll);
    var found = new TreeSet<String>();
    collectTimes(Setting.getDescriptor(), found);
    assertEquals(known, found);
  }

  private static void collectTimes(Descriptor message, Set<String> found) {
    for (var field : message.getFields()) {
      if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        collectTimes(field.getMessageType(), found);
      } else if (field.getJavaType() == FieldDescriptor.JavaType.LONG
          && field.getName().endsWith("_millis")) {
        found.add(FutureTimes.name(field));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          target_drain {since_millis: 9000000000 until_millis: 9000000005} | target_drain {since_millis: 1000000000 until_millis: 1000000005}
          token {expires_millis: 9000000000} | token {expires_millis: 1604800000}
          key {kind: GUARD_SUSPENSION} guard_event {time_millis: 9000000000} | key {kind: GUARD_SUSPENSION} guard_event {time_millis: 1000000000}
          signed_zone {propagated_millis: 9000000000 parent_millis: 7} | signed_zone {parent_millis: 7}
          tls_certificate {failures: 1 due_millis: 9000000000} | tls_certificate {failures: 1 due_millis: 1000000000}
          api_key {purpose: SESSION created_millis: 9000000000 expires_millis: 9000000005} | api_key {purpose: SESSION created_millis: 9000000000 expires_millis: 1000000000}
          key {kind: GUARD_SUSPENSION} guard_event {time_millis: 1086400000} |
          target_drain {since_millis: 5 until_millis: 9000000000} |
          api_key {created_millis: 5 expires_millis: 9000000000} |
          tls_certificate {due_millis: 6000000000 issued {expires_millis: 9000000000}} |
          """)
  void onlyImpossibleTimesChange(String before, @Nullable String after) throws Exception {
    assertEquals(
        TextFormat.parse(after == null ? before : after, Setting.class),
        new FutureTimes(trustedAt(NOW)).corrected(TextFormat.parse(before, Setting.class)));
  }
}
