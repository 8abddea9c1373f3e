package io.swarmdns.admin.declare;

import io.swarmdns.admin.declare.Draft.Phase;
import io.swarmdns.admin.http.pdns.MetadataRoutes;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneListCheck;
import io.swarmdns.admin.xfr.CatalogHandler;
import io.swarmdns.admin.xfr.PrimaryServerHandler;
import io.swarmdns.admin.zone.MetadataHandler;
import io.swarmdns.authority.dnssec.CdsMetadata;
import io.swarmdns.authority.dnssec.operator.SigningPolicyCheck;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.HarmRules;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ZoneReservations;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.ApplySettingsReply.Change;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.FollowedCatalog;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.ReservedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneMetadata;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import java.util.List;
import java.util.stream.Stream;

/// Compares one zone with its declaration, and adds the changes to the draft.
final class ZoneDeclaration {
  private final ZoneDeclarations all;
  private final Draft draft;
  private final ZoneId id;
  private final DeclaredZone wanted;
  private final DeclaredZone present;
  private final ZoneInfo info;
  private final PlanSummary file;
  private final boolean exists;
  private final boolean isOverlay;

  ZoneDeclaration(ZoneDeclarations all, ZoneId id, DeclaredZone wanted) {
    this.all = all;
    this.id = id;
    this.wanted = wanted;
    draft = all.draft;
    present = all.cluster.zone(id.toString());
    info = all.info(id);
    file = all.file(id);
    exists = !info.getOrigin().isEmpty();
    isOverlay = info.getOverlay() || file.getOverlay();
  }

  void add() {
    rejectIf(
        !draft.scope.covers(id),
        "the zone is outside the scope of these files; add it to 'manages', which lists zones in views separately");
    checkSource();
    if (!exists) {
      ZoneListCheck.requireViews(draft.now(), List.of(id.toString()));
      draft.newZones.add(id);
      if (all.willBePrivate(id)) {
        draft.expect(ZonePrivacy.setting(id));
      } else {
        reportPublicZone();
      }
      if (all.willBePrivate(id) || !id.isInDefaultView()) {
        reserve();
      }
    }
    if (wanted.hasPrivate() && wanted.getPrivate() != present.getPrivate()) {
      changePrivacy();
    }
    if (wanted.hasPrimaries() && !wanted.getPrimaries().equals(present.getPrimaries())) {
      changePrimaries();
    }
    rejectIf(
        !wanted.getSigned() && !wanted.getSigningPolicy().isEmpty(),
        "signing-policy requires signed: true");
    if (wanted.getSigned()) {
      sign();
    } else if (wanted.hasSigned() && present.getSigned()) {
      call(
          Phase.CONFIGURE,
          admin ->
              admin
                  .endSigning(EndSigningRequest.newBuilder().setOrigin(id.toString()).build())
                  .getDiagnosticsList());
      preview(zone().setSigned(true), zone().setSigned(false))
          .setNote("signing continues until the parent zone has no DS record");
    }
    boolean prunes = draft.pruning.covers("zones");
    new PtrDeclaration(all, id, wanted, present).add();
    if ((prunes || wanted.getMetadataCount() > 0)
        && !wanted.getMetadataList().equals(present.getMetadataList())) {
      changeMetadata();
    }
    new RecordRuleDeclaration(all, id, wanted, present).add();
    new DelegationDeclaration(all, id, wanted).add();
    new OmittedZoneSettings(all, id, wanted, present).report();
  }

  private void reserve() {
    var key = ZoneReservations.key(id);
    if (!draft.now().byKey().containsKey(key)) {
      draft.set(
          Setting.newBuilder()
              .setKey(key)
              .setReservedZone(
                  ReservedZone.newBuilder()
                      .setAuthor(draft.actor.author())
                      .setSinceMillis(draft.context.clock().millis())));
    }
  }

  private void reportPublicZone() {
    var harm = HarmRules.publicBelowPrivate(id, all::willExist, all::willBePrivate);
    // The previews of a secondary zone and of a catalog have their own marks.
    if (file.getZoneIsNew() || harm.isPresent()) {
      preview(zone(), zone().setPrivate(false))
          .setNote(
              "the new zone is public"
                  + (all.getsDeclaredDefaultSigning(id) ? ", and is signed by default" : ""))
          .setWidensAccess(true);
    }
    if (!wanted.hasPrivate() && !wanted.getPrimaries().getSource().getSetup().getPublic()) {
      harm.ifPresent(
          it -> draft.report(it.toBuilder().setAdvice("declare private: true or false").build()));
    }
  }

  private void checkSource() {
    boolean isCatalog = draft.now().get(Kind.OFFERED_CATALOG, id.toString()).isPresent();
    // The import checks this too, but only after the settings. A digest replaces the serial, and
    // signing changes the serial harmlessly.
    boolean hasOtherSerial =
        file.getDigest().isEmpty()
            && !info.getIsSigned()
            && SerialArithmetic.isAbove(info.getSerial(), file.getFromSerial());
    rejectIf(
        Draft.changesRecords(file)
            && (file.getZoneIsNew() ? exists && !info.getAwaited() : hasOtherSerial)
            && !draft.request.getDryRun(),
        "the zone has changed since the preview; repeat the command");
    boolean hasFile = !file.getOrigin().isEmpty();
    rejectIf(
        !exists && !hasFile && !isCatalog && !wanted.hasPrimaries() && !all.awaitsMembers,
        "the zone does not exist; add its zone file, or declare its primaries");
    rejectIf(
        Stream.of(hasFile, isCatalog, wanted.hasPrimaries()).filter(Boolean::booleanValue).count()
            > 1,
        "the records can have only one source: a zone file, primaries, or an entry in catalogs");
    rejectIf(
        Draft.changesRecords(file)
            && (info.getPrimariesCount() > 0 || !info.getFollowsNode().isEmpty()),
        "the zone follows a primary server or a file on a node; first run swarmctl zone release "
            + ShellCommand.word(id));
    rejectIf(
        (wanted.getPrivate() || wanted.getSigned() || wanted.hasPtr())
            && !present.getPrivate()
            && draft.context.state().isFromFile(id),
        "the zone is served directly from a file on the node; first run swarmctl zone release "
            + ShellCommand.word(id));
    rejectIf(
        isOverlay
            && wanted.hasPrivate()
            && !wanted.getPrivate()
            && all.willBePrivate(ZoneId.of(id.origin())),
        "the overlay of a private zone cannot be public");
  }

  private void changePrivacy() {
    if (!wanted.getPrivate()) {
      reserve();
      call(
          Phase.PUBLISH,
          admin ->
              present.hasPtr()
                  ? all.calls.whenPtrRecordsArePublic(() -> setPrivacy(admin))
                  : setPrivacy(admin));
      preview(zone().setPrivate(true), zone().setPrivate(false)).setWidensAccess(true);
    } else if (!exists && (file.getZoneIsNew() || wanted.hasPrimaries())) {
      preview(
          zone(),
          zone().setPrivate(true)); // The request that creates the zone also makes it private.
    } else {
      // The settings take effect together with the grants. The marks in the zones follow.
      draft.set(ZonePrivacy.setting(id).toBuilder());
      draft.before.views().stream()
          .map(view -> new ZoneId(id.origin(), view.getName()))
          .filter(twin -> id.isInDefaultView() && all.info(twin).getOverlay())
          .forEach(overlay -> draft.set(ZonePrivacy.setting(overlay).toBuilder()));
      if (exists) {
        call(Phase.BEFORE_IMPORTS, this::setPrivacy);
      }
    }
  }

  private List<TextProblem> setPrivacy(AdminBlockingStub admin) {
    var reply =
        admin.setZonePrivacy(
            ZonePrivacyRequest.newBuilder()
                .setOrigin(id.toString())
                .setPrivate(wanted.getPrivate())
                .build());
    return Stream.concat(
            reply.getDiagnosticsList().stream(),
            reply.getSecondariesList().stream()
                .map(server ->
                    "secondary server %s may still serve a copy of %s; delete or restrict the zone there"
                        .formatted(server, id))
                .map(FindingCode.ACCESS::of))
        .toList();
  }

  private void changePrimaries() {
    var primaries = wanted.getPrimaries();
    rejectIf(
        primaries.getSource().getPrivate(),
        "declare the privacy in the zone's own field 'private'");
    rejectIf(
        primaries.getCompareWith().isEmpty() && !primaries.getCompareKey().isEmpty(),
        "compare-key requires compare-with");
    var source = new PrimaryServerHandler(draft.context).source(draft.now(), primaries.getSource());
    if (!exists) {
      draft.expect(
          SettingsChanges.setting(Kind.PRIMARY_SOURCE, id.toString())
              .setPrimarySource(source)
              .build());
      follow();
      preview(zone(), zone().setPrimaries(primaries))
          .setNote("the zone is created as a secondary zone")
          .setWidensAccess(!wanted.getPrivate());
      return;
    }
    rejectIf(
        !present.hasPrimaries(),
        "transfers would replace the records of a primary zone or a catalog member; remove primaries, or first run swarmctl zone follow "
            + ShellCommand.word(id)
            + " --from ADDRESS");
    var old = draft.before.get(Kind.PRIMARY_SOURCE, id.toString()).orElseThrow();
    long asked = old.getPrimarySource().getAsked() + 1;
    var next =
        old.toBuilder()
            .setPrimarySource(
                source.setGroup(old.getPrimarySource().getGroup()).setAsked(asked).setGiven(asked));
    if (!ClusterExport.of(next.build()).equals(ClusterExport.of(old))) {
      draft.set(next);
    }
    if (primaries.getCatalog() != present.getPrimaries().getCatalog()) {
      draft.apply(
          primaries.getCatalog()
              ? SettingsChanges.create(
                  SettingsChanges.setting(Kind.FOLLOWED_CATALOG, id.toString())
                      .setFollowedCatalog(FollowedCatalog.getDefaultInstance()))
              : CatalogHandler.release(draft.now(), id));
    }
  }

  private void follow() {
    var zone = wanted.toBuilder();
    if (draft.request.hasGroup()) {
      zone.getPrimariesBuilder().getSourceBuilder().setGroup(draft.request.getGroup());
    }
    boolean isBase =
        id.isInDefaultView()
            && draft.now().views().stream()
                .anyMatch(view -> all.file(new ZoneId(id.origin(), view.getName())).getOverlay());
    call(
        isBase ? Phase.BEFORE_IMPORTS : Phase.CREATE,
        admin -> {
          all.calls.follow(admin, zone.build());
          if (isBase) {
            all.calls.whenPresent(admin, id);
          }
          return List.of();
        });
  }

  private void sign() {
    var name = all.signingPolicy(wanted);
    boolean isDefault =
        name.equals(Settings.DEFAULT_POLICY) && present.getSigningPolicy().isEmpty();
    var policy = isDefault ? "" : name;
    if (present.getSigned() && (policy.isEmpty() || policy.equals(present.getSigningPolicy()))) {
      return;
    }
    boolean hasKeys = exists && draft.before.zoneKeys(id).isPresent();
    rejectIf(
        isOverlay,
        "an overlay is signed with the keys of its base zone; declare the signing there");
    rejectIf(
        !hasKeys && (file.getOrigin().isEmpty() ? info.getIsSigned() : file.getIsSigned()),
        "the zone is signed with keys that the cluster does not have; import them with swarmctl dnssec import");
    if (!policy.isEmpty() && !policy.equals(Settings.DEFAULT_POLICY)) {
      Arguments.existing(
          draft.now(), Kind.SIGNING_POLICY, policy, "signing policy", "dnssec policy");
    }
    SigningPolicyCheck.problem(id, draft.now().signingPolicy(policy))
        .ifPresent(problem -> {
          throw Arguments.invalid(problem);
        });
    call(
        Phase.CONFIGURE,
        admin ->
            all.calls
                .whenPresent(admin, id)
                .signZone(
                    SignZoneRequest.newBuilder().setOrigin(id.toString()).setPolicy(policy).build())
                .getDiagnosticsList());
    preview(
            present.getSigned()
                ? zone().setSigned(true).setSigningPolicy(present.getSigningPolicy())
                : zone(),
            zone().setSigned(true).setSigningPolicy(policy))
        .setNote(
            hasKeys
                ? ""
                : "the zone gets new DNSSEC keys, because settings files contain no keys; if the parent zone already has a DS record, restore a backup or run swarmctl dnssec import instead");
  }

  private void changeMetadata() {
    var entries = wanted.getMetadataList();
    rejectIf(
        entries.stream()
                .map(ZoneMetadata.Entry::getKind)
                .filter(kind -> !kind.isEmpty())
                .distinct()
                .count()
            < entries.size(),
        "each metadata entry needs a unique kind");
    var request =
        MetadataChange.newBuilder()
            .setOrigin(id.toString())
            .addAllEntries(entries)
            .setWhole(true)
            .build();
    var setting = new MetadataHandler(draft.context).validate(draft.now(), id, request);
    var before = ZoneMetadata.newBuilder().addAllEntries(present.getMetadataList()).build();
    var after = setting.getZoneMetadata();
    entries.stream()
        .map(ZoneMetadata.Entry::getKind)
        .filter(MetadataRoutes::isIneffective)
        .forEach(kind ->
            draft.warn(
                "zone %s: the metadata kind %s has no effect; check its spelling, or start it with X-"
                    .formatted(id, kind)));
    var cds = CdsMetadata.of(new MetadataEntries(after).all());
    if (!cds.equals(CdsMetadata.of(new MetadataEntries(before).all()))) {
      cds.requireValid(draft.now(), id);
    }
    if (!exists) {
      call(
          Phase.CONFIGURE,
          admin -> {
            (wanted.hasPrimaries() ? admin : all.calls.whenPresent(admin, id))
                .changeMetadata(request);
            return List.of();
          });
      draft.reply.addChanges(
          new SettingDifference(setting.getKey(), SettingDifference.ABSENT, setting).preview());
      if (new MetadataEntries(after).restrictsGrants()) {
        reserve();
      }
    } else if (after.getEntriesCount() == 0) {
      draft.remove(setting);
    } else {
      draft.set(setting.toBuilder());
    }
  }

  private DeclaredZone.Builder zone() {
    return DeclaredZone.newBuilder().setName(id.toString());
  }

  private Change.Builder preview(DeclaredZone.Builder before, DeclaredZone.Builder after) {
    return draft
        .reply
        .addChangesBuilder()
        .setSubject("zone " + id)
        .setBefore(Declarations.newBuilder().addZones(before))
        .setAfter(Declarations.newBuilder().addZones(after));
  }

  private void call(Phase phase, Draft.Action action) {
    draft.calls.add(new Draft.Call(phase, id.toString(), action));
  }

  private void rejectIf(boolean condition, String reason) {
    if (condition) {
      throw Arguments.invalid("zone " + id + ": " + reason);
    }
  }
}
