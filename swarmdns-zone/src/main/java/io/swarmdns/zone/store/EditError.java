package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.RecordTypes;
import org.jspecify.annotations.Nullable;

/// One reason for the [Refusal] of a change.
///
/// @param owner the affected name, or null if the error concerns the whole zone
/// @param type the type of the affected records, or 0 if the error concerns no single type
/// @param message a complete description, which includes the name
/// @param advice how to correct the error; can be empty
public record EditError(@Nullable DomainName owner, int type, String message, String advice) {

  public static EditError ofZone(String message) {
    return new EditError(null, 0, message, "");
  }

  /// Returns an error whose message is `owner: problem`.
  public static EditError at(DomainName owner, int type, String problem) {
    return new EditError(owner, type, owner + ": " + problem, "");
  }

  /// Returns an error whose message is `owner TYPE` and the rest.
  public static EditError ofRRset(DomainName owner, int type, String rest) {
    return new EditError(owner, type, owner + " " + RecordTypes.name(type) + rest, "");
  }

  public EditError withAdvice(String remedy) {
    return new EditError(owner, type, message, remedy);
  }

  /// Formats the error as `message (advice)`.
  @Override
  public String toString() {
    return advice.isEmpty() ? message : message + " (" + advice + ")";
  }
}
