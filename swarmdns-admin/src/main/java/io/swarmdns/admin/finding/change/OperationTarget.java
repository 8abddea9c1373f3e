package io.swarmdns.admin.finding.change;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.UpdatedRRsets;
import java.util.Optional;

/// Finds the RRset that a valid operation names. The type ANY stands for a whole name.
public record OperationTarget(DomainName origin) {

  /// Returns empty if the operation does not write records.
  public Optional<UpdatedRRsets.Key> of(Operation operation) {
    return switch (operation.getOperationCase()) {
      case SET -> of(operation.getSet());
      case ADD -> of(operation.getAdd());
      case REMOVE_RECORDS -> of(operation.getRemoveRecords());
      case PATCH ->
          of(operation.getPatch().getRrset().getOwner(), operation.getPatch().getRrset().getType());
      case REMOVE_RRSET ->
          of(operation.getRemoveRrset().getOwner(), operation.getRemoveRrset().getType());
      case REMOVE_NAME -> of(operation.getRemoveName(), "");
      case PTR_SOURCES, RESET, OPERATION_NOT_SET -> Optional.empty();
    };
  }

  private Optional<UpdatedRRsets.Key> of(RRsetText rrset) {
    return of(rrset.getOwner(), rrset.getType());
  }

  private Optional<UpdatedRRsets.Key> of(String owner, String type) {
    return Optional.of(
        new UpdatedRRsets.Key(
            Arguments.owner(owner, origin), type.isEmpty() ? RrType.ANY : Arguments.type(type)));
  }
}
