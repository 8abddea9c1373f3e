package io.swarmdns.admin.dnssec;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.dnssec.ImportedKeys;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetData;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Rejects imported DNSSEC keys that do not match the DS records in the parent zone. The DS records
/// are taken from the request, or else looked up in the parent zone.
record ImportedKeyDsCheck(AdminContext context) {
  /// @param warnings receives a warning for each check that could not be performed
  /// @return the keys, with the parent's DS records if they are known
  /// @throws IllegalArgumentException if there are DS records and none matches a key
  ImportedKeys check(
      ZoneId zone, ImportedKeys imported, SignZoneRequest request, List<String> warnings) {
    return parentDs(zone, request, warnings).map(imported::withParentDs).orElse(imported);
  }

  private Optional<RRsetClient.Result> parentDs(
      ZoneId zone, SignZoneRequest request, List<String> warnings) {
    if (request.getDelegationCount() > 0) {
      return Optional.of(
          new RRsetClient.Result(
              DsRecordText.parse(zone.origin(), request.getDelegationList()), 0));
    }
    var servers =
        request.getParentsCount() > 0
            ? request.getParentsList()
            : context.clusterSettings().signingPolicy(request.getPolicy()).getParentsList();
    var lookup = context.parents().ds(zone, servers);
    if (lookup.answers().isEmpty() && lookup.failures().isEmpty()) {
      warnings.add(
          "the imported keys were not checked against the parent zone's DS"
              + " records; compare their key tags with the output of dig DS "
              + ShellCommand.word(zone.origin()));
    }
    lookup
        .failures()
        .forEach(failure ->
            warnings.add(
                "could not check the imported keys against the parent zone's DS records: "
                    + failure));
    return lookup.answers().stream().reduce(ImportedKeyDsCheck::union);
  }

  /// Combines the answers of two servers, because a resolver may have received either one.
  private static RRsetClient.Result union(RRsetClient.Result one, RRsetClient.Result other) {
    var all = Stream.concat(one.records().stream(), other.records().stream()).toList();
    return new RRsetClient.Result(
        RRsetData.of(RrType.DS, 0, all).records(), Math.max(one.ttlSeconds(), other.ttlSeconds()));
  }
}
