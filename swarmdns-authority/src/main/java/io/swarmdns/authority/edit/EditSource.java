package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.SubmitRequest;

/// The source of an edit. Some zones, such as secondary zones, accept edits from only one source.
public sealed interface EditSource {
  /// A client that is authorized to edit the zones.
  record User(Source kind) implements EditSource {}

  /// The zone file from which the zone is loaded.
  ///
  /// @param node the node on which the file is stored
  record File(String node) implements EditSource {}

  /// A move of the zone to another placement group. The edit is one step of that move.
  record Move(ByteString id) implements EditSource {}

  /// The primary server that supplies the zone's content.
  record Primary(Source kind) implements EditSource {}

  /// The cluster's own DNSSEC signer.
  record Signer() implements EditSource {}

  /// A leader job that maintains derived data, such as the addresses of an ALIAS.
  record Automatic() implements EditSource {}

  /// Determines the source of a request from its fields.
  static EditSource of(SubmitRequest request) {
    if (!request.getMove().isEmpty()) {
      return new Move(request.getMove());
    }
    if (!request.getFileAt().isEmpty()) {
      return new File(request.getFileAt());
    }
    if (request.getFromPrimary()) {
      return new Primary(declared(request, Source.PRIMARY_SERVER));
    }
    if (request.getDerivedCount() > 0 || request.getSource() == Source.DERIVATION) {
      return new Automatic();
    }
    return request.hasSigning() ? new Signer() : new User(declared(request, Source.CLIENT));
  }

  private static Source declared(SubmitRequest request, Source usual) {
    return request.getSourceValue() == 0 ? usual : request.getSource();
  }

  /// The source that the zone's history stores.
  default Source recorded() {
    return switch (this) {
      case User(var kind) -> kind;
      case Primary(var kind) -> kind;
      case File _ -> Source.ZONE_FILE;
      case Move _ -> Source.MOVE;
      case Signer _ -> Source.SIGNER;
      case Automatic _ -> Source.DERIVATION;
    };
  }
}
