package io.swarmdns.authority.edit;

import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.EditOperation;
import java.util.List;
import java.util.Optional;

/// Checks an edit that makes a reverse zone follow forward zones. Privacy can change later, so the
/// job that writes the PTR records checks the forward zones again.
record PtrSourceChecks(GroupContents state, ZoneId zone) {
  private static final int SOURCES_MAX = 1_000;

  static void check(GroupContents state, ZoneEditRequest edit) throws ChangesetRefused {
    if (edit instanceof ZoneEditRequest.Incremental(var zone, var operations, _, _)) {
      for (var operation : operations) {
        if (operation instanceof EditOperation.SetRRset set
            && set.type() == AutomaticPtrs.SOURCES) {
          var sources = set.records().stream().map(AutomaticPtrs::source).toList();
          var problem = new PtrSourceChecks(state, zone).problem(sources);
          if (problem.isPresent()) {
            throw new ChangesetRefused(Refused.Kind.INVALID, zone, problem.get());
          }
        }
      }
    }
  }

  private Optional<String> problem(List<ZoneId> sources) {
    if (!ReverseNames.isReverse("0." + zone.origin())) {
      return Optional.of(
          "only a zone below in-addr.arpa or ip6.arpa can have automatic PTR records");
    }
    if (sources.size() > SOURCES_MAX) {
      return Optional.of("a reverse zone can follow at most " + SOURCES_MAX + " zones");
    }
    try (var lease = state.leaseInAnyGroup(zone).orElse(null)) {
      if (lease == null) {
        return Optional.empty(); // The store rejects the edit.
      }
      var version = lease.get();
      if (version.isSigned() && !state.isSignedHere(zone)) {
        return Optional.of(
            "a zone that is signed externally cannot have automatic PTR records, because the cluster could not sign them");
      }
      if (version.isOverlay()) {
        return Optional.of(
            "an overlay inherits the automatic PTR records of its base; for other names, create a separate reverse zone in the view");
      }
      var settings = state.clusterSettings();
      return sources.stream()
          .flatMap(source ->
              AutomaticPtrs.obstacle(version, source, settings.isPrivate(source)).stream())
          .findFirst();
    }
  }
}
