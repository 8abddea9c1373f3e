package io.swarmdns.authority.settings;

import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One row of [SettingKinds]. Only that table calls the methods that change a row.
public final class SettingKind {
  /// The state that a restore of the cluster gives the settings of a kind.
  public enum Restore {
    /// The settings describe the former nodes, or are status.
    NEVER,
    AS_SAVED,
    /// As saved, but the settings permit something, so later revocations are reported.
    REVOCABLE,
    /// The last known state, whatever the restored point in time.
    NEWEST,
    /// Settings that were added later are restored too.
    SAVED_OR_NEWEST
  }

  /// The fate of a zone's own setting when the zone is deleted or created.
  public enum Lifetime {
    INDEPENDENT,
    ENDS_WITH_ZONE,
    /// The setting is retained for an undelete, but hidden from a new zone.
    RETAINED,
    /// The setting describes a missing zone, and is removed when the zone is created.
    UNTIL_CREATED
  }

  /// The way in which a change affects requests; see [SettingsOrder].
  enum Effect {
    NONE,
    EDITS,
    ACCESS
  }

  /// Describes a new or changed setting for the audit log; an empty text is omitted.
  @FunctionalInterface
  public interface AuditText {
    String of(Optional<Setting> before, Setting now);
  }

  /// The columns of a kind that operators declare in settings files.
  ///
  /// @param subject names a setting in a preview
  /// @param widens whether a change from the first to the second setting may widen access
  public record Declared(
      BiConsumer<Setting, Declarations.Builder> export,
      Function<SettingKey, String> subject,
      Function<Setting, AccessRole> role,
      BiPredicate<Setting, Setting> widens) {}

  private final Restore restore;
  private Lifetime lifetime = Lifetime.INDEPENDENT;
  private Effect effect = Effect.NONE;
  private Function<SettingKey, String> owningZone = _ -> "";
  Predicate<String> isValidName = _ -> true;
  boolean hasReferences;
  Function<Setting, String> description = _ -> "";
  Function<Setting, Stream<String>> tsigKeys = _ -> Stream.empty();
  Function<Setting, List<String>> namedZones = _ -> List.of();
  Function<Setting, String> signingPolicy = _ -> "";
  public AuditText changed = (_, _) -> "";
  public Function<Setting, String> removed = _ -> "";
  private Optional<Declared> declared = Optional.empty();
  private String exclusion = "";

  SettingKind(Restore restore) {
    this.restore = restore;
  }

  /// Names that are parsed whenever they are read must never be stored malformed.
  SettingKind named(Predicate<String> test) {
    isValidName = test;
    return this;
  }

  /// @param zone extracts the zone's ID from a key, whose name starts with that ID
  SettingKind ownedBy(Function<SettingKey, String> zone, Lifetime afterDeletion) {
    owningZone = zone;
    lifetime = afterDeletion;
    return this;
  }

  SettingKind affects(Effect kind) {
    effect = kind;
    return this;
  }

  /// @param as names a setting in lists of the users of a key or view
  /// @param zones the zones whose views the setting depends on
  SettingKind refersTo(
      Function<Setting, String> as,
      Function<Setting, Stream<String>> keys,
      Function<Setting, List<String>> zones) {
    hasReferences = true;
    description = as;
    tsigKeys = keys;
    namedZones = zones;
    return this;
  }

  /// @param as names a setting in lists of the users of a DNSSEC policy
  SettingKind signsWith(Function<Setting, String> as, Function<Setting, String> policy) {
    hasReferences = true;
    description = as;
    signingPolicy = policy;
    return this;
  }

  SettingKind audit(AuditText change, Function<Setting, String> removal) {
    changed = change;
    removed = removal;
    return this;
  }

  /// @param removal a format for the setting's name
  SettingKind audit(AuditText change, String removal) {
    return audit(change, withName(removal));
  }

  SettingKind audit(String change, String removal) {
    return audit((_, now) -> withName(change).apply(now), removal);
  }

  static Function<Setting, String> withName(String format) {
    return setting -> format.formatted(setting.getKey().getName());
  }

  /// Declares that operators state such settings, as opposed to status; see [Declared].
  SettingKind exported(
      BiConsumer<Setting, Declarations.Builder> export,
      Function<SettingKey, String> subject,
      Function<Setting, AccessRole> role,
      BiPredicate<Setting, Setting> widens) {
    declared = Optional.of(new Declared(export, subject, role, widens));
    return this;
  }

  /// Returns empty for a kind that is not exported.
  public Optional<Declared> declared() {
    return declared;
  }

  /// Returns the zones that a setting lists, each of which includes the zones below it.
  public List<String> namedZones(Setting setting) {
    return namedZones.apply(setting);
  }

  SettingKind notExported(String reason) {
    exclusion = reason;
    return this;
  }

  public boolean isExported() {
    return declared.isPresent();
  }

  /// The reason why this kind is not exported.
  public String exclusion() {
    return exclusion;
  }

  /// Returns a setting as an operator declares it, without secrets and status. The result may be
  /// empty.
  public Declarations export(Setting setting) {
    var result = Declarations.newBuilder();
    declared.ifPresent(columns -> columns.export.accept(setting, result));
    return result.build();
  }

  public Restore restore() {
    return restore;
  }

  public Lifetime lifetime() {
    return lifetime;
  }

  Effect effect() {
    return effect;
  }

  /// Returns the ID of the zone that owns a setting, or an empty string.
  public String owningZone(SettingKey key) {
    return owningZone.apply(key);
  }
}
