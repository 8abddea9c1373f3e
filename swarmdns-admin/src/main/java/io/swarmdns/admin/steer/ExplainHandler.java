package io.swarmdns.admin.steer;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.state.SourcePlans;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ExplainRequest;
import io.swarmdns.proto.SteeringExplanation;
import io.swarmdns.zone.answer.SteeringExplainer;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.Explanation;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.text.RecordTypes;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains how this node answers a query for a steered name.
public record ExplainHandler(AdminContext context) {
  /// An address that no geolocation database locates.
  private static final String UNKNOWN_CLIENT = "0.0.0.0";

  /// Returns the placement group of the zone that contains the requested name.
  public static int group(ZoneLocator locator, ExplainRequest request) {
    return ZoneLocator.parseOrigin(request.getName())
        .map(ZoneId::origin)
        .flatMap(locator::zoneOf)
        .map(zone -> locator.groupOf(zone).orElse(0))
        .orElse(0);
  }

  public SteeringExplanation explain(ExplainRequest request) {
    var name = Arguments.owner(request.getName(), DomainName.ROOT);
    int type = request.getType().isEmpty() ? RrType.A : Arguments.type(request.getType());
    var client = client(request.getClient().isEmpty() ? UNKNOWN_CLIENT : request.getClient());
    var zone =
        context
            .locator()
            .zoneOf(name)
            .orElseThrow(() -> Arguments.notFound("no zone of this cluster contains " + name));
    var result =
        SteeringExplainer.explain(context.served(), name, type, client, request.getRegion())
            .orElseThrow(() ->
                Arguments.notFound(
                    "%s %s is not steered, so every client gets the same answer; see swarmctl record list %s"
                        .formatted(name, RecordTypes.name(type), zone)));
    var reply =
        SteeringExplanation.newBuilder()
            .setZone(zone.toString())
            .setOwner(result.owner().toString())
            .setType(RecordTypes.name(result.type()))
            .setLocation(location(client))
            .setRule(result.ruleIndex() + 1)
            .setMatch(result.plan().rules().get(result.ruleIndex()).match().toString())
            .setScope(result.scopePrefixLength());
    try (var version = context.served().lease(zone).orElse(null)) {
      if (version != null) {
        SourceRecord.at(version.get(), result.owner())
            .ifPresent(source -> addSource(reply, zone, source));
      }
    }
    result.pools().forEach(pool -> addPool(reply, pool));
    return reply.build();
  }

  private static InetAddress client(String text) {
    try {
      return Prefix.parse(text).address();
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid("the client '" + Arguments.printable(text) + "' " + e.getMessage());
    }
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

  private void addSource(SteeringExplanation.Builder reply, ZoneId zone, SourceRecord source) {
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
      reply.addWarnings(e.getMessage() + ". The name keeps its last targets");
    }
  }

  private static void addPool(SteeringExplanation.Builder reply, Explanation.PoolResult result) {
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
          .setReason(target.reason());
    }
  }
}
