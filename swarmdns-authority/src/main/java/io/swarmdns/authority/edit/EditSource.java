package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.SubmitRequest;

/// Where an edit comes from: some zones take edits from one source alone.
public sealed interface EditSource {
  /// Somebody who may edit the zones.
  record User() implements EditSource {}

  /// The file that the zones follow.
  ///
  /// @param node that has it
  record File(String node) implements EditSource {}

  /// A move of the zones to another placement group, of which it is a step.
  record Move(ByteString id) implements EditSource {}

  /// The zone's primary, which says what the zone is.
  record Primary() implements EditSource {}

  /// What signs the zone here.
  record Signer() implements EditSource {}

  /// As a request names it.
  static EditSource of(SubmitRequest request) {
    if (!request.getMove().isEmpty()) {
      return new Move(request.getMove());
    }
    if (!request.getFileAt().isEmpty()) {
      return new File(request.getFileAt());
    }
    if (request.getFromPrimary()) {
      return new Primary();
    }
    return request.hasSigning() ? new Signer() : new User();
  }
}
