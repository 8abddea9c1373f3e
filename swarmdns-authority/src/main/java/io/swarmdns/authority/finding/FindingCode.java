package io.swarmdns.authority.finding;

import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Collection;
import java.util.List;

/// The codes of the findings in replies, which docs/reference/api.md explains. Programs rely on a
/// code, so it never changes. A finding is advice, unless its code names the guard that refuses it.
public enum FindingCode {
  // Harm
  PUBLIC_BELOW_PRIVATE(Guard.EXPOSURE),
  PRIVATE_RECORDS_RESTORED(Guard.EXPOSURE),
  UPDATES_REACH_BASE(Guard.EXPOSURE),
  WEAK_SECRET(Guard.EXPOSURE),
  HIDES_PARENT(Guard.OUTAGE),
  BOGUS_CHILD(Guard.OUTAGE),

  // Records
  RECORD,
  SPF_REMOVED,
  ALIAS_UNRESOLVED,
  ALIAS_FAMILY,
  LEASES_DELETED,
  ZONEMD_REMOVED,
  DANGLING_TARGET,
  MAIL_POLICY,
  DS_MISMATCH,
  MISSING_GLUE,
  ADDRESS_HINT,

  // Imports, exports and copies
  DYNAMIC_KEPT,
  DELEGATION_KEPT,
  RECORDS_OMITTED,
  TTL_KEPT,
  OLD_NAME,
  NOT_COPIED,
  PRIVATE_COPY,
  OVERLAY_COPIED,
  STEERING_COPIED,

  // Secondary zones and secondary servers
  KEYS_MISSING,
  NEVER_TRANSFERRED,
  REFRESH,
  POWERDNS_RECORDS,
  FORCED_TRANSFER,

  // Grants
  OPEN_GRANT,
  UNSIGNED_UPDATES,
  GRANT_OVERRIDDEN,
  GRANT_WITHOUT_EFFECT,
  QUERY_GRANT_MISSING,
  NO_SUCH_ZONE,

  // Unusual effects
  ROLLOVER_NOT_STARTED,
  COMBINED_KEY,
  SETTING_REPLACED,
  ZONE_REPLACED,

  // Timed changes
  TIMED_CHANGE,
  TIME_TOO_CLOSE,
  TTL_NOT_LOWERED,
  TTL_OUTLASTS_PERIOD,

  // The defaults of a new zone
  DELEGATED_BY_DEFAULT,
  SIGNED_BY_DEFAULT,
  NOT_SIGNED,

  NOT_CHECKED,

  // All other warnings of an area
  ZONE,
  DNSSEC,
  STEERING,
  ACCESS,
  GUARD,
  SETTINGS;

  private final String guard;

  FindingCode() {
    guard = "";
  }

  FindingCode(Guard refusing) {
    guard = refusing.toString();
  }

  /// Returns a warning about the request as a whole.
  public TextProblem of(String message) {
    return builder(message).build();
  }

  public List<TextProblem> ofEach(Collection<String> messages) {
    return messages.stream().map(this::of).toList();
  }

  /// Returns a remark, which does not fail a strict command.
  public TextProblem remark(String message) {
    return builder(message).setInformational(true).build();
  }

  public TextProblem.Builder about(ZoneId zone, String message) {
    return builder(message).setZone(zone.toString());
  }

  /// @param type 0 if the finding concerns the whole name
  public TextProblem.Builder about(DomainName owner, int type, String message) {
    return builder(message)
        .setOwner(owner.toString())
        .setType(type == 0 ? "" : RecordTypes.name(type));
  }

  private TextProblem.Builder builder(String message) {
    return TextProblem.newBuilder().setCode(toString()).setGuard(guard).setMessage(message);
  }

  @Override
  public String toString() {
    return FindingMessages.code(this);
  }
}
