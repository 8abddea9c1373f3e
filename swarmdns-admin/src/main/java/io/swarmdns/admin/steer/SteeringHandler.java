package io.swarmdns.admin.steer;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.ApplySteeringReply;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ListPoolsReply;
import io.swarmdns.proto.ListSteeringPoliciesReply;
import io.swarmdns.proto.ListSteeringRequest;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.PutMode;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.PutSteeringPolicyRequest;
import io.swarmdns.proto.SetTargetStateRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SteeringName;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.TargetStatus;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.util.ArrayList;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Lists, changes and deletes pools and steering policies. Blocks.
public record SteeringHandler(AdminContext context, SteeringUsesHandler uses) {
  private static final int REPLY_BYTES_MAX = 3 << 20;

  public ListPoolsReply listPools(ListSteeringRequest request) {
    var reply = ListPoolsReply.newBuilder();
    var now = settings();
    list(now, Kind.POOL, request).forEach(setting -> reply.addPools(info(now, setting)));
    reply.getPoolsBuilderList().stream()
        .flatMap(pool -> pool.getTargetsBuilderList().stream())
        .forEach(TargetStatus.Builder::clearTransitions);
    context.steering().drains().all().stream()
        .filter(
            drain -> request.getZone().isEmpty() || drain.getZone().equals(zone(request.getZone())))
        .forEach(reply::addDrains);
    if (reply.build().getSerializedSize() > REPLY_BYTES_MAX) {
      reply.setResultsOmitted(true).getPoolsBuilderList().stream()
          .flatMap(pool -> pool.getTargetsBuilderList().stream())
          .forEach(TargetStatus.Builder::clearResults);
    }
    return reply.build();
  }

  public ListSteeringPoliciesReply listPolicies(ListSteeringRequest request) {
    var reply = ListSteeringPoliciesReply.newBuilder();
    list(settings(), Kind.STEERING_POLICY, request)
        .forEach(setting -> reply.addPolicies(setting.getSteering().getPolicy()));
    return reply.build();
  }

  private static Stream<Setting> list(
      SteeringSettings now, Kind kind, ListSteeringRequest request) {
    var zone = zone(request.getZone());
    return now.all(kind).stream()
        .filter(setting -> zone.isEmpty() || SteeringSettings.zone(setting.getKey()).equals(zone));
  }

  public PoolInfo getPool(SteeringName name) {
    return info(key(Kind.POOL, name.getZone(), name.getName()));
  }

  private PoolInfo info(SettingKey key) {
    var now = settings();
    var setting = existing(now, key);
    var warnings = SteeringWarnings.of(now.pool(setting), context.checkGuard());
    return info(now, setting).toBuilder()
        .addAllDiagnostics(FindingCode.STEERING.ofEach(warnings))
        .build();
  }

  private PoolInfo info(SteeringSettings now, Setting setting) {
    return new PoolStatus(context.steering().health(), now.pool(setting))
        .info(setting.getSteering(), context.steering().drains().all());
  }

  public SteeringPolicySpec getPolicy(SteeringName name) {
    var key = key(Kind.STEERING_POLICY, name.getZone(), name.getName());
    return existing(settings(), key).getSteering().getPolicy();
  }

  public PoolInfo putPool(Actor actor, PutPoolRequest request) throws InterruptedException {
    var key = key(Kind.POOL, request.getPool().getZone(), request.getPool().getName());
    requireOwner(actor, key);
    Predicate<SteeringSetting> isExpected =
        old ->
            old.getPool().equals(request.getExpected()) || old.getPool().equals(request.getPool());
    commit(
        actor,
        now -> {
          requireMode(now, key, request.getMode());
          if (request.hasExpected()) {
            requireUnchanged(now, key, isExpected);
          }
          return ApplySteeringRequest.newBuilder()
              .addPools(request.getPool())
              .setChangeTypes(request.getChangeTypes());
        });
    return info(key);
  }

  public SteeringPolicySpec putPolicy(Actor actor, PutSteeringPolicyRequest request)
      throws InterruptedException {
    var policy = request.getPolicy();
    var key = key(Kind.STEERING_POLICY, policy.getZone(), policy.getName());
    requireOwner(actor, key);
    Predicate<SteeringSetting> isExpected =
        old -> old.getPolicy().equals(request.getExpected()) || old.getPolicy().equals(policy);
    commit(
        actor,
        now -> {
          requireMode(now, key, request.getMode());
          if (request.hasExpected()) {
            requireUnchanged(now, key, isExpected);
          }
          return ApplySteeringRequest.newBuilder()
              .addPolicies(policy)
              .setChangeTypes(request.getChangeTypes());
        });
    return existing(settings(), key).getSteering().getPolicy();
  }

  public PoolInfo setTargetState(Actor actor, SetTargetStateRequest request)
      throws InterruptedException {
    var key = key(Kind.POOL, request.getZone(), request.getName());
    requirePermission(actor, key);
    var host = parse(() -> new Target(request.getTarget()).host());
    commit(
        actor,
        now -> {
          var pool = existing(now, key).getSteering().getPool().toBuilder();
          pool.getTargetsBuilderList().stream()
              .filter(target -> target.getAddress().equals(host))
              .findFirst()
              .orElseThrow(() ->
                  Arguments.notFound(SteeringSettings.describe(key) + " has no target " + host))
              .setStateValue(request.getStateValue());
          return ApplySteeringRequest.newBuilder().addPools(pool);
        });
    return info(key);
  }

  /// Unlike the calls for single pools and policies, accepts zones that do not exist yet, because
  /// their records cannot be imported before their pools exist.
  public ApplySteeringReply apply(Actor actor, ApplySteeringRequest request)
      throws InterruptedException {
    if (request.getDryRun()) {
      return new SteeringChange(actor, context.clusterSettings(), uses, request).reply();
    }
    return commit(actor, _ -> request.toBuilder());
  }

  private ApplySteeringReply commit(
      Actor actor, Function<SteeringSettings, ApplySteeringRequest.Builder> request)
      throws InterruptedException {
    var reply = new AtomicReference<>(ApplySteeringReply.getDefaultInstance());
    context.changeIfNeeded(
        actor,
        now -> {
          var definitions = request.apply(new SteeringSettings(now)).build();
          var change = new SteeringChange(actor, now, uses, definitions);
          reply.set(change.reply());
          return change.change();
        });
    return Objects.requireNonNull(reply.get());
  }

  /// Also deletes a pool or policy of a deleted zone, which would otherwise count against a quota.
  public Done delete(Actor actor, Kind kind, SteeringName name) throws InterruptedException {
    var key = key(kind, name.getZone(), name.getName());
    requirePermission(actor, key);
    return context.change(
        actor,
        now -> {
          var setting = now.get(kind, key.getName()).orElseThrow(() -> notFound(settings(), key));
          var found = uses.find(key);
          var users = new ArrayList<>(found.getPoliciesList());
          if (found.getCount() > 0) {
            users.add(SteeringUsesHandler.owners(found));
          }
          if (!users.isEmpty()) {
            throw Arguments.failedPrecondition(
                "%s is in use by %s: change or delete these first"
                    .formatted(SteeringSettings.describe(key), String.join(", ", users)));
          }
          return SettingsChanges.remove(setting);
        });
  }

  private SteeringSettings settings() {
    return new SteeringSettings(context.clusterSettings());
  }

  private static Setting existing(SteeringSettings now, SettingKey key) {
    return now.get(key).orElseThrow(() -> notFound(now, key));
  }

  private static StatusRuntimeException notFound(SteeringSettings now, SettingKey key) {
    var advice =
        now.all(key.getKind()).stream()
            .map(Setting::getKey)
            .filter(other -> SteeringSettings.name(other).equals(SteeringSettings.name(key)))
            .map(SteeringSettings::zone)
            .map(zone -> zone.isEmpty() ? "omit --zone" : "add --zone " + ShellCommand.word(zone))
            .findFirst()
            .orElse("see " + SteeringSettings.command(key.getKind()) + " list");
    return Arguments.notFound(SteeringSettings.describe(key) + " not found; " + advice);
  }

  private static void requireMode(SteeringSettings now, SettingKey key, PutMode mode) {
    switch (mode) {
      case CREATE_OR_REPLACE -> {}
      case REPLACE_ONLY -> existing(now, key);
      case CREATE_ONLY -> {
        if (now.get(key).isPresent()) {
          throw Arguments.alreadyExists(
              "%s already exists; change it with %s set"
                  .formatted(
                      SteeringSettings.describe(key), SteeringSettings.command(key.getKind())));
        }
      }
      case UNRECOGNIZED -> throw Arguments.invalid("the request's mode is unknown");
    }
  }

  private static void requireUnchanged(
      SteeringSettings now, SettingKey key, Predicate<SteeringSetting> isExpected) {
    if (!isExpected.test(existing(now, key).getSteering())) {
      throw Arguments.failedPrecondition(
          SteeringSettings.describe(key) + " was changed by another request; try again");
    }
  }

  /// Checks that the actor may change the setting, and that the setting's zone exists.
  private void requireOwner(Actor actor, SettingKey key) {
    requirePermission(actor, key);
    var zone = SteeringSettings.zone(key);
    if (!zone.isEmpty() && context.locator().groupOf(Arguments.zone(zone)).isEmpty()) {
      throw Arguments.notFound("zone " + zone + " not found; see swarmctl zone list");
    }
  }

  static void requirePermission(Actor actor, SettingKey key) {
    if (!SteeringSettings.zone(key).isEmpty()) {
      actor.requireZone(SteeringSettings.zone(key));
    } else if (!actor.scope().all()) {
      throw GrpcError.of(
          Status.PERMISSION_DENIED,
          actor.author()
              + " can change only the pools and steering policies of its zones: add --zone ZONE");
    }
  }

  /// Validates the name of a pool or policy and of its zone, and returns the setting's key.
  public static SettingKey key(Kind kind, String zone, String name) {
    return parse(() -> {
      Pool.requireName(name);
      return SteeringSettings.key(kind, zone(zone), name);
    });
  }

  static String zone(String text) {
    return text.isEmpty() ? "" : Arguments.zone(text).toString();
  }

  /// Runs a parser, and fails the call with INVALID_ARGUMENT if the parser rejects its input.
  public static <T> T parse(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(String.valueOf(e.getMessage()));
    }
  }
}
