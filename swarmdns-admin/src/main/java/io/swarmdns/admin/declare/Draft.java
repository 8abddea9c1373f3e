package io.swarmdns.admin.declare;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.finding.setting.SettingChecks;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.finding.Overrides;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsValidator;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// The settings that a request would produce, and the calls that complete them. Confined to one
/// thread.
final class Draft {
  private static final int ERRORS_MAX = 10_000;

  final AdminContext context;
  final Actor actor;
  final ApplySettingsRequest request;
  final Settings before;
  final ManagedScope scope;
  final Pruning pruning = new Pruning(this);

  /// The plans of the zone files, by zone ID.
  final Map<String, PlanSummary> files = new LinkedHashMap<>();

  final ApplySettingsReply.Builder reply = ApplySettingsReply.newBuilder();
  final List<Call> calls = new ArrayList<>();

  /// The zones that the request or its zone files create.
  final Set<ZoneId> newZones = new HashSet<>();

  /// The guards that would refuse the request without its overrides.
  final Set<Guard> overridden = EnumSet.noneOf(Guard.class);

  /// The settings that the calls or the imports will store.
  private final SettingsChange.Builder later = SettingsChange.newBuilder();

  private final Set<TextProblem> reported = new HashSet<>();
  private final Set<SettingKey> written = new LinkedHashSet<>();
  private final Map<SettingKey, Position> declared = new HashMap<>();
  private Position position = new Position("", 0);
  private final Map<String, DeclaredZone> zones = new HashMap<>();
  private final boolean precedesImports;
  private Settings now;

  private record Position(String list, int index) {}

  /// The order of the calls.
  enum Phase {
    BEFORE_IMPORTS,
    CREATE,
    DELEGATE,
    CONFIGURE,
    PUBLISH,
    CLEAN_UP
  }

  /// A change that another admin operation makes, because it involves a zone's placement group.
  record Call(Phase phase, String subject, Action action) {}

  @FunctionalInterface
  interface Action {
    /// Makes the change, and returns warnings.
    List<TextProblem> apply(AdminBlockingStub admin) throws InterruptedException;
  }

  Draft(AdminContext context, Actor actor, ApplySettingsRequest request) {
    this.context = context;
    this.actor = actor;
    this.request = request;
    before = context.clusterSettings();
    now = before;
    request.getZoneFilesList().forEach(file -> files.put(file.getOrigin(), file));
    for (var zone : wanted().getZonesList()) {
      ZoneLocator.parseOrigin(zone.getName())
          .ifPresent(id -> zones.putIfAbsent(id.toString(), zone));
    }
    precedesImports = files.values().stream().anyMatch(Draft::changesRecords);
    check("manages", 0, () -> ManagedScope.parse(wanted().getManagesList()));
    scope =
        reply.getErrorsCount() > 0
            ? ManagedScope.UNSTATED
            : ManagedScope.parse(wanted().getManagesList());
  }

  Settings now() {
    return now;
  }

  Declarations wanted() {
    return request.getSettings();
  }

  /// Returns the default instance if the settings have no entry for the zone.
  DeclaredZone wanted(String zone) {
    return zones.getOrDefault(zone, DeclaredZone.getDefaultInstance());
  }

  boolean declaresZone(String zone) {
    return zones.containsKey(zone) || files.containsKey(zone);
  }

  /// A preview for a lower level shows what an owner's run would do.
  void requireClusterManager() {
    if (actor.level() == Level.OWNER) {
      ApiKeys.requireClusterManager(before);
    }
  }

  static boolean changesRecords(PlanSummary file) {
    return file.getZoneIsNew() || file.getRecordsAdded() + file.getRecordsRemoved() > 0;
  }

  /// Whether the client will import zone files after this request.
  boolean precedesImports() {
    return precedesImports;
  }

  void apply(SettingsChange.Builder change) {
    var built = change.build();
    SettingsValidator.rejection(now, built)
        .ifPresent(reason -> {
          throw Arguments.invalid(reason);
        });
    now = now.with(built);
    Settings.keys(built).forEach(written::add);
  }

  void set(Setting.Builder setting) {
    apply(SettingsChange.newBuilder().addSet(setting));
  }

  void remove(Setting setting) {
    apply(SettingsChange.newBuilder().addRemove(setting.getKey()));
  }

  /// Tells the checks about a setting that a call or an import will store.
  void expect(Setting setting) {
    later.addSet(setting);
  }

  /// Adds a finding about the current declaration, which is an error if a guard refuses it.
  void report(TextProblem finding) {
    if (finding.getGuard().isEmpty()) {
      reported.add(finding);
      reply.addDiagnostics(finding);
      return;
    }
    overridden.add(Guard.parse(finding.getGuard()));
    var overrides = new Overrides(Arguments.guards(request.getOverrideList()));
    for (var refusal : overrides.refusals(List.of(finding))) {
      var problem = FindingMessages.of(refusal);
      reply.addDiagnostics(problem);
      error(position.list, position.index, FindingMessages.text(problem));
    }
  }

  void warn(String message) {
    report(FindingCode.SETTINGS.of(message));
  }

  /// Runs the checks that single requests get, once the draft is complete and valid.
  void runChecks() {
    var changed = new LinkedHashSet<SettingKey>();
    differences().forEach(each -> changed.add(each.key()));
    Settings.keys(later.build()).forEach(changed::add);
    var after = now.with(later.build());
    var checks = new SettingChecks(context, actor, before, after, newZones);
    for (var key : changed) {
      position = declared.getOrDefault(key, new Position("", 0));
      var grant = after.byKey().getOrDefault(key, SettingDifference.ABSENT).getGrant();
      var prefix =
          key.getKind() == Kind.GRANT
              ? "new grant for %s: "
                  .formatted(grant.getZonesCount() == 0 ? "all zones" : grant.getZones(0))
              : "";
      checks
          .of(key)
          .forEach(it -> report(it.toBuilder().setMessage(prefix + it.getMessage()).build()));
    }
    position = new Position("", 0);
    checks.ofInteractions(changed).forEach(this::report);
  }

  /// Protects a setting from pruning.
  void keep(SettingKey key) {
    declared.put(key, position);
  }

  boolean isDeclared(SettingKey key) {
    return declared.containsKey(key);
  }

  /// Like [#keep], but rejects a second declaration. Returns the stored setting.
  Optional<Setting> claim(SettingKey key) {
    if (declared.putIfAbsent(key, position) != null) {
      throw Arguments.invalid(SettingDifference.subject(key) + " is declared more than once");
    }
    return Optional.ofNullable(before.byKey().get(key));
  }

  void declare(Setting.Builder setting) {
    claim(setting.getKey());
    set(setting);
  }

  /// Processes a list of the declarations, and records each error with its position.
  <T> void each(String list, List<T> items, Consumer<T> action) {
    for (int i = 0; i < items.size(); i++) {
      var item = items.get(i);
      check(list, i, () -> action.accept(item));
    }
  }

  /// Like [#each], but skips the declarations that equal an export. These stay valid even after the
  /// forced deletion of a key or view that they name.
  <T> void eachChanged(
      String list, Kind kind, Function<Declarations, List<T>> items, Consumer<T> action) {
    var stored = new HashMap<T, SettingKey>();
    for (var setting : before.all(kind)) {
      items.apply(ClusterExport.of(setting)).forEach(item -> stored.put(item, setting.getKey()));
    }
    each(
        list,
        items.apply(wanted()),
        item -> {
          var key = stored.get(item);
          if (key == null || declared.putIfAbsent(key, position) != null) {
            action.accept(item);
          }
        });
  }

  void check(String list, int index, Runnable validation) {
    position = new Position(list, index);
    try {
      validation.run();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.UNAVAILABLE
          || e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
        throw e;
      }
      boolean mayBePruned =
          e.getStatus().getCode() == Status.Code.NOT_FOUND && pruning.isRequested();
      error(
          list,
          index,
          e.getStatus().getDescription()
              + (mayBePruned ? " (with pruning, the files must declare it)" : ""));
    }
  }

  void error(String list, int index, String message) {
    if (reply.getErrorsCount() < ERRORS_MAX) {
      reply.addErrorsBuilder().setList(list).setIndex(index).setMessage(message);
    }
  }

  void error(String message) {
    error("", 0, message);
  }

  /// Reports an error at the declaration of a setting, if it has one.
  void error(SettingKey key, String message) {
    var at = declared.getOrDefault(key, new Position("", 0));
    error(at.list, at.index, message);
  }

  void requireAtMost(int limit, Kind kind, String plural) {
    if (now.all(kind).size() > limit) {
      error("the cluster would exceed the limit of " + limit + " " + plural);
    }
  }

  List<SettingDifference> differences() {
    return written.stream()
        .map(key -> SettingDifference.of(key, before, now))
        .filter(each -> !each.before().equals(each.after()))
        .toList();
  }

  /// Reports warnings about the state after the changes.
  void warnOfResult(List<TextProblem> findings) {
    findings.stream()
        .filter(each -> !reported.contains(each))
        .forEach(each -> reply.addDiagnostics(each).addResultWarnings(FindingMessages.text(each)));
  }
}
