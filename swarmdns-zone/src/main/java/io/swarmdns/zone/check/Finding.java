package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.text.Problem.Severity;
import io.swarmdns.zone.text.RdataText;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// An error or warning that a check found in a zone version. A finding identifies records by name,
/// because a zone version has no file names or line numbers.
///
/// @param owner the affected owner name
/// @param type the type of the affected records, or 0 if no existing record is affected
/// @param data the RDATA of the affected record in wire format, or null for any record of the type
/// @param record which of the matching records to report, counted from 1 in file order; for
///   example, 2 reports the second SOA record of a zone that has several
/// @param message a description of the problem, without the owner name
/// @param advice how to fix the problem
public record Finding(
    Severity severity,
    DomainName owner,
    int type,
    @Nullable ByteBuffer data,
    int record,
    String message,
    String advice) {
  /// Returns the RDATA of the affected record in presentation format, or an empty string.
  public String rdata() {
    if (data == null) {
      return "";
    }
    byte[] bytes = new byte[data.remaining()];
    data.duplicate().get(bytes);
    return RdataText.of(type, bytes);
  }

  EditError toError() {
    return EditError.at(owner, type, message).withAdvice(advice);
  }

  /// Formats the finding as `owner: message (advice)`.
  @Override
  public String toString() {
    return toError().toString();
  }

  /// Formats the finding as `owner: message`.
  public String text() {
    return owner + ": " + message;
  }
}
