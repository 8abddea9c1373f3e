package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.DrainTargetsRequest;
import io.swarmdns.proto.ExplainRequest;
import io.swarmdns.proto.ListPoolsReply;
import io.swarmdns.proto.ListSteeringPoliciesReply;
import io.swarmdns.proto.ListSteeringRequest;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.PutSteeringPolicyRequest;
import io.swarmdns.proto.SetTargetStateRequest;
import io.swarmdns.proto.SteeringExplanation;
import io.swarmdns.proto.SteeringName;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.TargetDrains;
import io.swarmdns.proto.TargetStatus;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Routes for pools, steering policies and explanations of steered answers. The parameter `zone`
/// names the owner of a pool or policy; without it, the cluster is the owner. An API key that is
/// restricted to specific zones has access only to the pools and policies of those zones.
public final class SteeringRoutes {
  private SteeringRoutes() {}

  @FunctionalInterface
  private interface Handler {
    Message handle(ApiCall call) throws IOException, InterruptedException;
  }

  public static List<Route> routes() {
    return Stream.of(
            route(
                    "GET pools?zone",
                    "Lists pools with the health of their targets, and all drains",
                    SteeringRoutes::pools)
                .withReplyType(ListPoolsReply.getDescriptor()),
            route(
                    "GET pools/{name}?zone",
                    "Returns a pool",
                    call -> call.admin().getPool(name(call)))
                .withReplyType(PoolInfo.getDescriptor()),
            route("PUT pools/{name}?zone", "Creates or replaces a pool", SteeringRoutes::putPool)
                .withRequestType(PutPoolRequest.getDescriptor())
                .withReplyType(PoolInfo.getDescriptor()),
            route(
                    "POST pools/{name}/state?zone",
                    "Forces a target up or down, or leaves its state to the health check",
                    SteeringRoutes::setTargetState)
                .withRequestType(SetTargetStateRequest.getDescriptor())
                .withReplyType(PoolInfo.getDescriptor()),
            route(
                    "POST drain?zone",
                    "Takes pools or addresses out of service",
                    call -> call.admin().drainTargets(drainRequest(call)))
                .withRequestType(DrainTargetsRequest.getDescriptor())
                .withReplyType(TargetDrains.getDescriptor()),
            route(
                    "POST undrain?zone",
                    "Returns drained pools or addresses to service",
                    call -> call.admin().undrainTargets(drainRequest(call)))
                .withRequestType(DrainTargetsRequest.getDescriptor())
                .withReplyType(TargetDrains.getDescriptor()),
            route(
                    "DELETE pools/{name}?zone",
                    "Deletes a pool that is not in use",
                    call -> call.admin().deletePool(name(call)))
                .withReplyType(Done.getDescriptor()),
            route("GET steering-policies?zone", "Lists steering policies", SteeringRoutes::policies)
                .withReplyType(ListSteeringPoliciesReply.getDescriptor()),
            route(
                    "GET steering-policies/{name}?zone",
                    "Returns a steering policy",
                    call -> call.admin().getSteeringPolicy(name(call)))
                .withReplyType(SteeringPolicySpec.getDescriptor()),
            route(
                    "PUT steering-policies/{name}?zone",
                    "Creates or replaces a steering policy",
                    SteeringRoutes::putPolicy)
                .withRequestType(PutSteeringPolicyRequest.getDescriptor())
                .withReplyType(SteeringPolicySpec.getDescriptor()),
            route(
                    "DELETE steering-policies/{name}?zone",
                    "Deletes a steering policy that is not in use",
                    call -> call.admin().deleteSteeringPolicy(name(call)))
                .withReplyType(Done.getDescriptor()),
            route(
                    "GET explain?name&type&client&region&key&local&view",
                    "Explains which view, zone and steered targets answer a client",
                    SteeringRoutes::explain)
                .withReplyType(SteeringExplanation.getDescriptor()))
        .map(Paging::declare)
        .toList();
  }

  private static Route route(String line, String summary, Handler handler) {
    return Route.of(
        line,
        ZONES,
        summary,
        call -> {
          call.requireKnownParameters();
          try {
            call.reply(Paging.page(call, handler.handle(call)));
          } catch (StatusRuntimeException e) {
            throw e.getStatus().getCode() == Status.Code.NOT_FOUND ? notFound(e.getStatus()) : e;
          }
        });
  }

  /// Omits the advice for swarmctl, which can name a zone that the API key must not learn about.
  private static ApiException notFound(Status status) {
    return new ApiException(404, String.valueOf(status.getDescription()).split("; ", 2)[0]);
  }

  /// Returns the data of a `steering` event. It omits the ages of check results, so that it changes
  /// only when a definition or a state changes.
  static Map<String, Object> event(ApiCall call) {
    var pools = pools(call).toBuilder();
    pools.getPoolsBuilderList().stream()
        .flatMap(pool -> pool.getTargetsBuilderList().stream())
        .flatMap(target -> target.getResultsBuilderList().stream())
        .forEach(TargetStatus.Result.Builder::clearAgeMillis);
    return Json.object(
        "pools",
        pools.build().getPoolsList(),
        "drains",
        pools.getDrainsList(),
        "policies",
        policies(call).getPoliciesList());
  }

  private static ListPoolsReply pools(ApiCall call) {
    var all = call.admin().listPools(listRequest(call));
    var visible =
        all.getPoolsList().stream().filter(info -> isVisible(call, info.getPool().getZone()));
    return ListPoolsReply.newBuilder()
        .addAllPools(visible.toList())
        .addAllDrains(
            all.getDrainsList().stream().filter(drain -> isVisible(call, drain.getZone())).toList())
        .build();
  }

  private static ListSteeringPoliciesReply policies(ApiCall call) {
    var visible =
        call.admin().listSteeringPolicies(listRequest(call)).getPoliciesList().stream()
            .filter(policy -> isVisible(call, policy.getZone()));
    return ListSteeringPoliciesReply.newBuilder().addAllPolicies(visible.toList()).build();
  }

  private static ListSteeringRequest listRequest(ApiCall call) {
    String zone = call.parameter("zone").isEmpty() ? "" : owner(call);
    return ListSteeringRequest.newBuilder().setZone(zone).build();
  }

  private static boolean isVisible(ApiCall call, String owner) {
    return owner.isEmpty() ? call.scope().isUnrestricted() : call.coversZone(ZoneId.parse(owner));
  }

  private static PoolInfo putPool(ApiCall call) throws IOException, InterruptedException {
    var request = PutPoolRequest.newBuilder();
    var body = call.readJson().object();
    // A misplaced list of targets must not pass as the status that a GET returns.
    boolean isFromGet = body.get("pool") instanceof JsonObject spec && spec.has("targets");
    AdminRoutes.read(
        isFromGet
            ? AdminRoutes.withoutStatus(
                body, PoolInfo.getDescriptor(), PutPoolRequest.getDescriptor())
            : body,
        request);
    var pool = request.getPoolBuilder();
    var name = sameName(call, pool.getName(), pool.getZone());
    pool.setName(name.getName()).setZone(name.getZone());
    return call.admin().putPool(request.build());
  }

  private static SteeringPolicySpec putPolicy(ApiCall call)
      throws IOException, InterruptedException {
    var request = PutSteeringPolicyRequest.newBuilder();
    var body = call.readJson().object();
    AdminRoutes.read(body, body.has("policy") ? request : request.getPolicyBuilder());
    var policy = request.getPolicyBuilder();
    var name = sameName(call, policy.getName(), policy.getZone());
    policy.setName(name.getName()).setZone(name.getZone());
    return call.admin().putSteeringPolicy(request.build());
  }

  private static PoolInfo setTargetState(ApiCall call) throws IOException, InterruptedException {
    var body = call.readJson().object();
    var request = SetTargetStateRequest.newBuilder();
    AdminRoutes.read(body, request);
    // A missing state would be read as AUTO, which returns a target to service.
    if (!body.has("state") || body.get("state").isJsonNull()) {
      throw ApiException.invalid("field 'state' is required; set it to UP, DOWN or AUTO");
    }
    var name = sameName(call, request.getName(), request.getZone());
    return call.admin()
        .setTargetState(request.setName(name.getName()).setZone(name.getZone()).build());
  }

  private static DrainTargetsRequest drainRequest(ApiCall call)
      throws IOException, InterruptedException {
    var request = read(call, DrainTargetsRequest.newBuilder());
    if (!request.getZone().isEmpty()) {
      throw ApiException.invalid("name the zone in the URL's parameter 'zone', not in the body");
    }
    return request.setZone(owner(call)).build();
  }

  private static SteeringExplanation explain(ApiCall call) {
    if (call.parameter("name").isEmpty()) {
      throw ApiException.invalid("parameter 'name' is required; give the queried name");
    }
    var name = ApiNames.of(call.parameter("name"));
    call.requireZone(
        call.views()
            .map(view -> new ZoneId(name, view))
            .filter(call::coversZone)
            .findFirst()
            .orElse(ZoneId.of(name)));
    var explanation =
        call.admin()
            .explainSteering(
                ExplainRequest.newBuilder()
                    .setName(name.toString())
                    .setType(call.parameter("type"))
                    .setClient(call.parameter("client"))
                    .setRegion(call.parameter("region"))
                    .setKey(call.parameter("key"))
                    .setLocal(call.parameter("local"))
                    .setView(call.parameter("view"))
                    .build());
    // The name may belong to a parent of the key's zones.
    call.requireZone(ZoneId.parse(explanation.getZone()));
    return explanation;
  }

  private static <B extends Message.Builder> B read(ApiCall call, B request)
      throws IOException, InterruptedException {
    AdminRoutes.read(call.readJson().object(), request);
    return request;
  }

  /// Returns the name and the owner in the URL. The body may omit them, but must not contradict.
  private static SteeringName sameName(ApiCall call, String bodyName, String bodyZone) {
    var name = name(call);
    if ((!bodyName.isEmpty() && !bodyName.equalsIgnoreCase(name.getName()))
        || (!bodyZone.isEmpty() && !ApiNames.zone(bodyZone).toString().equals(name.getZone()))) {
      throw ApiException.invalid(
          "the name or zone in the body differs from the one in the URL; omit it from the body");
    }
    return name;
  }

  private static SteeringName name(ApiCall call) {
    return SteeringName.newBuilder()
        .setName(call.pathParameter("name"))
        .setZone(owner(call))
        .build();
  }

  /// Returns the zone in the parameter `zone`, or an empty string for the cluster.
  private static String owner(ApiCall call) {
    String typed = call.parameter("zone");
    String owner = typed.isEmpty() ? "" : ApiNames.zone(typed).toString();
    if (!isVisible(call, owner)) {
      throw new ApiException(
          403,
          "this API key has access only to the pools and steering policies of its own zones;"
              + " name such a zone in the parameter 'zone'");
    }
    return owner;
  }
}
