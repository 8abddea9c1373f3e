package io.swarmdns.admin.check;

import static io.swarmdns.authority.guard.RRsetErrors.HOPS_MAX;

import io.swarmdns.admin.guard.NameLookups;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.zone.check.Finding;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Follows the targets of a zone's records through the cluster's zones, and optionally through a
/// resolver. Blocks; not thread-safe.
final class DanglingTargets {

  private final AdminContext context;
  private final ZoneId zone;
  private final Function<NameLookup, Optional<NameLookupReply>> lookups;
  private final Optional<OutsideQueries> outside;
  private final FindingList findings;

  /// The advice of the zone's own checks about some targets. An entry is removed when its record is
  /// reported here.
  private final Map<RecordTarget, Finding> ownFindings;

  /// @param end the name that the chain has reached
  /// @param isInternal whether that name comes from a private zone
  private record Chain(RecordTarget record, DomainName end, boolean isInternal) {}

  DanglingTargets(
      AdminContext context,
      ZoneId zone,
      Function<NameLookup, Optional<NameLookupReply>> lookups,
      Optional<OutsideQueries> outside,
      FindingList findings,
      Map<RecordTarget, Finding> ownFindings) {
    this.context = context;
    this.zone = zone;
    this.lookups = lookups;
    this.outside = outside;
    this.findings = findings;
    this.ownFindings = ownFindings;
  }

  void check(ZoneVersion version) {
    var batch = new ArrayList<Chain>();
    RecordTarget.forEachWithPools(
        version,
        record -> {
          if (!record.isAcmeChallenge()) {
            batch.add(new Chain(record, record.target(), /* isInternal= */ false));
          }
          if (batch.size() == NameLookups.NAMES_MAX) {
            follow(batch);
            batch.clear();
          }
        });
    follow(batch);
  }

  private void follow(List<Chain> batch) {
    var isVisible = ZoneVisibility.ofCaller(context);
    var views = ViewSettings.views(context.clusterSettings());
    var leaving = new ArrayList<Chain>();
    var open = batch;
    for (int hops = 0; hops < HOPS_MAX && !open.isEmpty(); hops++) {
      var next = new ArrayList<Chain>();
      open.stream()
          .collect(
              Collectors.groupingBy(chain ->
                  views.closest(
                      zone.view(),
                      chain.end(),
                      id -> context.locator().isKnown(id) && isVisible.test(id))))
          .forEach((holder, chains) ->
              holder.ifPresentOrElse(
                  id -> step(id, chains, next, leaving), () -> leaving.addAll(chains)));
      open = next;
    }
    open.forEach(chain ->
        report(chain, "is part of a loop, or of a chain of more than " + HOPS_MAX + " aliases"));
    // DelegationCheck resolves the name servers.
    leaving.removeIf(chain -> chain.isInternal() || chain.record().type() == RrType.NS);
    outside.ifPresent(
        queries -> OutsideQueries.inParallel(leaving, chain -> resolve(queries, chain)));
  }

  private void step(ZoneId holder, List<Chain> chains, List<Chain> next, List<Chain> leaving) {
    var request =
        NameLookup.newBuilder()
            .setOrigin(holder.toString())
            .setGroup(context.locator().groupOf(holder).orElse(0));
    chains.forEach(chain -> request.addTargets(chain.end().toString()));
    var states =
        lookups
            .apply(request.build())
            .map(NameLookupReply::getTargetsList)
            .orElse(Collections.nCopies(chains.size(), TargetState.getDefaultInstance()))
            .iterator();
    boolean isInternal = OutsideQueries.isInternal(context, holder.origin());
    for (var chain : chains) {
      var state = states.next();
      switch (state.getKind()) {
        case CNAME, ALIAS ->
            next.add(new Chain(chain.record(), DomainName.parse(state.getNext()), isInternal));
        case DELEGATED -> leaving.add(chain);
        case NXDOMAIN -> report(chain, "does not exist");
        case NO_ADDRESS -> reportNoAddress(chain);
        case ADDRESS -> {}
        case UNKNOWN, UNRECOGNIZED ->
            subject(chain)
                .unknown("the target was not checked, because zone " + holder + " is unavailable");
      }
      if (state.getKind() == Kind.CNAME) {
        reportCname(chain);
      }
    }
  }

  private void resolve(OutsideQueries queries, Chain chain) {
    try {
      var host = queries.host(chain.end());
      if (!host.exists()) {
        report(chain, "does not exist (NXDOMAIN)");
      } else if (host.addresses().isEmpty()) {
        reportNoAddress(chain);
      }
    } catch (IOException e) {
      subject(chain).unknown(chain.end() + " was not checked: " + e.getMessage());
    }
  }

  private void reportCname(Chain chain) {
    var record = chain.record();
    if (record.needsHostName()
        && chain.end().equals(record.target())
        && !ownFindings.containsKey(record)) {
      findings
          .about("record", record.owner(), record.type())
          .ofRecord(record.dataText())
          .warning(
              "the target " + record.target() + " is a CNAME",
              "use the canonical name; see RFC 2181 §10.3");
    }
  }

  private void reportNoAddress(Chain chain) {
    if (chain.record().needsHostName() || chain.record().type() == RrType.ALIAS) {
      report(chain, "has no A or AAAA record");
    }
  }

  private void report(Chain chain, String problem) {
    var record = chain.record();
    var via = chain.end().equals(record.target()) ? "" : " leads to " + chain.end() + ", which";
    var severity = record.mayBeUnused() ? Severity.WARNING : Severity.ERROR;
    var advice =
        Optional.ofNullable(ownFindings.remove(record))
            .filter(_ -> via.isEmpty())
            .map(Finding::advice)
            .orElse("correct the target, or delete the record");
    subject(chain).add(severity, "the target " + record.target() + via + " " + problem, advice);
  }

  private FindingList.Subject subject(Chain chain) {
    return findings
        .about(FindingList.DANGLING, chain.record().owner(), chain.record().type())
        .ofRecord(chain.record().dataText());
  }
}
