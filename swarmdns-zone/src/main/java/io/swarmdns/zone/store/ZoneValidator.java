package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.util.List;

/// Decides whether a zone version may be served.
public interface ZoneValidator {
  /// Returns the errors that prevent this version from being served, or an empty list if it is
  /// valid.
  List<EditError> errors(ZoneVersion version);

  /// Like [#errors], for a version that differs from a valid one only at the `edited` names. Checks
  /// only these names and the names related to them, not the whole zone.
  List<EditError> errorsAt(ZoneVersion version, List<DomainName> edited);

  /// Checks that an edit or replacement of a signed zone does not break DNSSEC validation. Returns
  /// errors for RRsets that have no signature, or that changed without getting a new signature.
  ///
  /// @param before the signed version before the change
  /// @param edited the changed RRsets, grouped by name; an empty list means that the whole zone was
  ///   replaced, and then only the apex is checked
  default List<EditError> unsignedBy(
      ZoneVersion before, ZoneVersion after, List<RRsetChange> edited) {
    return List.of();
  }

  /// Returns errors for the records that the changes add, if secondary servers would reject them.
  ///
  /// @param after the version that includes the changes
  default List<EditError> errorsInNewRecords(ZoneVersion after, List<RRsetChange> changes) {
    return List.of();
  }

  /// Accepts every version. For tests and for content that was validated elsewhere.
  ZoneValidator NONE =
      new ZoneValidator() {
        @Override
        public List<EditError> errors(ZoneVersion version) {
          return List.of();
        }

        @Override
        public List<EditError> errorsAt(ZoneVersion version, List<DomainName> edited) {
          return List.of();
        }
      };
}
