package io.swarmdns.admin.steer;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.AliasStatus;
import io.swarmdns.proto.AliasStatusRequest;
import io.swarmdns.proto.ExplainRequest;
import io.swarmdns.proto.SteeringExplanation;
import io.swarmdns.zone.answer.SteeringExplainer;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.select.Explanation;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains how this node answers a query: from which view and zone, and with which steered
/// targets.
public record ExplainHandler(AdminContext context) {
  /// Returns the placement group of the zone that answers the query.
  public int group(ZoneLocator locator, ExplainRequest request) {
    try {
      var zone = AnsweringZone.find(context, request).zone();
      return zone.map(id -> locator.groupOf(id).orElse(0)).orElse(0);
    } catch (StatusRuntimeException _) {
      return 0; // The handler reports the error.
    }
  }

  public SteeringExplanation explain(ExplainRequest request) throws InterruptedException {
    var query = AnsweringZone.find(context, request);
    var zone = query.zone().orElseThrow(() -> noZone(query, request));
    var reply =
        SteeringExplanation.newBuilder()
            .setView(query.view())
            .setZone(zone.toString())
            .addAllSkipped(query.skipped())
            .addAllDiagnostics(FindingCode.STEERING.ofEach(caveats(request)));
    try (var version = context.served().lease(zone).orElse(null)) {
      if (version == null) {
        return reply
            .addDiagnostics(
                FindingCode.STEERING.of(
                    "steering is not explained, because no reachable node holds the zone"))
            .build();
      }
      SteeringExplainer.explain(
              context.served(),
              zone,
              query.name(),
              query.type(),
              query.client(),
              request.getRegion())
          .ifPresent(result ->
              addSteering(reply.setLocation(location(query.client())), version.get(), result));
      var lookup = new ZoneTargetLookup(version.get(), context.served().hasher());
      var alias = lookup.source(query.name()).filter(source -> source.type() == RrType.ALIAS);
      if (alias.isPresent()) {
        addAlias(reply, version.get(), lookup, alias.get());
      }
      if (Placeholders.isSuspended(version.get())) {
        reply.addDiagnostics(
            FindingCode.STEERING.of(
                "the zone refuses all queries, because its SOA record is disabled or has not been transferred"));
      }
    }
    return reply.build();
  }

  private void addAlias(
      SteeringExplanation.Builder reply,
      ZoneVersion zone,
      ZoneTargetLookup lookup,
      SourceRecord source)
      throws InterruptedException {
    var alias = reply.getAliasBuilder().setTarget(source.target().toString());
    for (int type : AliasFamilies.TYPES) {
      lookup
          .records(source.owner(), type)
          .forEach(rdata -> alias.addAddresses(RdataText.of(type, rdata)));
    }
    var job = context.steering().aliases().get();
    try (var owner =
        context
            .served()
            .lease(
                OverlayRules.isInherited(zone, source.owner(), RrType.ALIAS)
                    ? zone.keyOwner()
                    : zone.id())
            .orElse(null)) {
      var status =
          job.isEmpty() || owner == null
              ? Optional.<AliasStatus>empty()
              : job.get()
                  .status(
                      AliasStatusRequest.newBuilder()
                          .setOrigin(owner.get().id().toString())
                          .setSerial(owner.get().serial())
                          .addOwners(source.owner().toString())
                          .build());
      status.ifPresentOrElse(
          known ->
              known
                  .getFailuresList()
                  .forEach(failure ->
                      alias
                          .setError(failure.getReason())
                          .setErrorSinceMillis(failure.getSinceMillis())),
          () ->
              reply.addDiagnostics(
                  FindingCode.STEERING.of(
                      "the result of the last ALIAS lookup is unknown, because the zone's leader did not report it")));
    }
  }

  private StatusRuntimeException noZone(AnsweringZone query, ExplainRequest request) {
    var view = query.view().isEmpty() ? "the default view" : "view " + query.view();
    var notes = Stream.concat(query.skipped().stream(), caveats(request).stream());
    return Arguments.notFound(
        "no zone of %s answers %s for this client".formatted(view, query.name())
            + notes.map(note -> "; " + note).collect(Collectors.joining()));
  }

  /// Returns the reasons why the explanation may differ from a real answer.
  private List<String> caveats(ExplainRequest request) {
    var caveats = new ArrayList<String>();
    if (request.getLocal().isEmpty()
        && request.getView().isEmpty()
        && context.clusterSettings().views().stream()
            .anyMatch(view -> view.getLocalAddressesCount() > 0)) {
      caveats.add(
          "some views depend on the address that receives the query; specify it with --local");
    }
    if (!ZoneVisibility.ofCaller(context).scope().all()) {
      caveats.add("any private zones and zones in views outside your scope are not considered");
    }
    return caveats;
  }

  private void addSteering(
      SteeringExplanation.Builder reply, ZoneVersion zone, Explanation result) {
    reply
        .setOwner(result.owner().toString())
        .setType(RecordTypes.name(result.type()))
        .setRule(result.ruleIndex() + 1)
        .setMatch(result.plan().rules().get(result.ruleIndex()).match().toString())
        .setScope(result.scopePrefixLength());
    SourceRecord.at(zone, result.owner()).ifPresent(source -> addSource(reply, zone, source));
    result.pools().forEach(pool -> addPool(reply, zone, pool));
    new SteeringWarnings(context)
        .ofRules(result.plan().rules())
        .forEach(warning -> reply.addDiagnostics(FindingCode.STEERING.of(warning)));
  }

  private String location(InetAddress client) {
    byte[] bytes = client.getAddress();
    var mapped = ByteBuffer.allocate(16).putShort(10, (short) -1).put(16 - bytes.length, bytes);
    var locations = context.served().steering().ruleTables().locations();
    var location = locations.locate(mapped.getLong(0), mapped.getLong(Long.BYTES));
    return Stream.of(location.continent(), location.country(), location.subdivision())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private void addSource(SteeringExplanation.Builder reply, ZoneVersion zone, SourceRecord source) {
    var type = RecordTypes.name(source.type());
    reply.setRecord(
        switch (source.type()) {
          case RrType.LUA -> type;
          case RrType.ALIAS -> type + " " + source.target();
          default -> type + " " + source.name();
        });
    try {
      var _ = new SourcePlans(context.clusterSettings(), zone).of(source);
    } catch (IllegalArgumentException e) {
      reply.addDiagnostics(
          FindingCode.STEERING.of(e.getMessage() + ". The name keeps its last targets"));
    }
  }

  private void addPool(
      SteeringExplanation.Builder reply, ZoneVersion zone, Explanation.PoolResult result) {
    var pool =
        reply
            .addPoolsBuilder()
            .setName(result.pool().name())
            .setChosen(result.chosen())
            .setReason(result.reason());
    for (var target : result.targets()) {
      pool.addTargetsBuilder()
          .setAddress(target.target().host())
          .setChosen(target.share() > 0)
          .setReason(target.reason() + causes(zone, result.pool(), target.target()));
    }
  }

  private String causes(ZoneVersion zone, Pool pool, Target target) {
    var failure =
        pool.checkOf(target)
            .flatMap(check -> context.steering().health().status(check.id()))
            .filter(status -> status.verdict() != Verdict.UP && !status.error().isEmpty())
            .map(status -> "the check has not passed " + status.sinceAndError());
    var drains =
        context.steering().drains().all().stream()
            // Saves an index for each of the thousands of drains that may exist.
            .filter(drain ->
                drain.getAddress().equals(target.host()) || drain.getPool().equals(pool.name()))
            .filter(drain ->
                DrainSettings.index(List.of(drain)).covers(pool, target, zone.steeringScopes()))
            .map(DrainSettings::describe);
    return Stream.concat(failure.stream(), drains)
        .map(text -> "; " + text)
        .collect(Collectors.joining());
  }
}
