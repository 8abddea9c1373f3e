package io.swarmdns.admin.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.zone.edit.ZoneContent;
import io.swarmdns.admin.zone.export.ExportHandler;
import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.restore.ZoneBackupReader;
import io.swarmdns.cluster.backup.vault.ReachableVaults;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.ObjectNames;
import io.swarmdns.proto.ObjectPiece;
import io.swarmdns.proto.SavedZoneEpochs;
import io.swarmdns.proto.SavedZonePiece;
import io.swarmdns.proto.SavedZoneRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OverlayBuilder;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Reads backups for clients: stored objects in encrypted form, and single zones if the client
/// supplies the decryption keys. Blocks.
public final class BackupRestoreHandler {
  private static final int CHUNK_BYTES = 256 << 10;

  /// The maximum number of object names in one response, which amounts to about 0.5 MiB.
  private static final int NAMES_MAX = 8_000;

  private final AdminContext context;
  private final Supplier<ReachableVaults> vaults;

  public BackupRestoreHandler(AdminContext context, Supplier<ReachableVaults> vaults) {
    this.context = context;
    this.vaults = vaults;
  }

  public void listObjects(String start, ResponseStream<ObjectNames> responses)
      throws IOException, InterruptedException {
    if (!start.matches("[a-z]*|[a-z]+/[0-9a-f/-]*")) {
      throw Arguments.invalid("invalid prefix for backup object names");
    }
    var names = vaults.get().list(start).stream().map(ObjectName::text).toList();
    for (int at = 0; at < names.size(); at += NAMES_MAX) {
      var some = names.subList(at, Math.min(names.size(), at + NAMES_MAX));
      responses.sendBlocking(ObjectNames.newBuilder().addAllNames(some).build());
    }
    responses.complete();
  }

  public void getObject(String name, ResponseStream<ObjectPiece> responses)
      throws IOException, InterruptedException {
    var object =
        ObjectName.parse(name).orElseThrow(() -> Arguments.invalid("invalid backup object name"));
    byte[] bytes;
    try {
      bytes = vaults.get().read(object, ObjectName.OBJECT_BYTES_MAX);
    } catch (NoSuchFileException e) {
      throw Arguments.notFound("backup object " + object + " not found");
    }
    for (int at = 0; at < bytes.length; at += CHUNK_BYTES) {
      int length = Math.min(CHUNK_BYTES, bytes.length - at);
      var piece = ObjectPiece.newBuilder().setName(at == 0 ? name : "");
      responses.sendBlocking(
          piece.setBytes(UnsafeByteOperations.unsafeWrap(bytes, at, length)).build());
    }
    responses.complete();
  }

  private ZoneBackupReader zones(Vault vault, SavedZoneRequest request, Consumer<String> warnings) {
    return new ZoneBackupReader(vault, signer(context), request.getBranchesList(), warnings);
  }

  static SignerKeys signer(AdminContext context) {
    var own = context.nodeInfo().backupSigner().get();
    return BackupSigners.verificationKeys(own, context.clusterSettings())
        .orElseThrow(() -> Arguments.failedPrecondition("the cluster has no backups yet"));
  }

  private static long untilMillis(SavedZoneRequest request) {
    return request.getUntilMillis() == 0 ? Long.MAX_VALUE : request.getUntilMillis();
  }

  /// Converts a read failure to a status that gives the client the reason, instead of reporting an
  /// internal error.
  static StatusRuntimeException unreadable(IOException failure) {
    return Arguments.failedPrecondition("cannot read the backup: " + ExceptionText.of(failure));
  }

  public SavedZoneEpochs epochs(SavedZoneRequest request) {
    try {
      var epochs = zones(vaults.get(), request, _ -> {}).epochs(untilMillis(request));
      return SavedZoneEpochs.newBuilder().addAllEpochs(epochs).setZoneStreams(true).build();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /// Sends a zone as a zone stream.
  public void stream(SavedZoneRequest request, ResponseStream<SavedZonePiece> responses)
      throws InterruptedException {
    var sender =
        new SavedZoneSender(
            restoredId(request), context.clusterSettings(), context.store().hasher(), responses);
    var warnings = new ArrayList<String>();
    read(request, warnings, request.getLost() ? sender::sendLost : sender::send);
    responses.sendBlocking(SavedZonePiece.newBuilder().addAllWarnings(warnings).build());
    responses.complete();
  }

  /// Sends a zone as a zone file.
  public void export(SavedZoneRequest request, ResponseStream<TextPiece> responses)
      throws InterruptedException {
    var as = restoredId(request);
    var warnings = new ArrayList<String>();
    read(
        request,
        warnings,
        (zone, serial, saved) -> {
          if (!warnings.isEmpty()) {
            responses.sendBlocking(TextPiece.newBuilder().addAllWarnings(warnings).build());
          }
          if (context.clusterSettings().isPrivate(zone.id())) {
            // The zone may have become private only after the requested time.
            responses.sendBlocking(
                TextPiece.newBuilder().setText(ZoneTextWriter.PRIVATE + "\n").build());
          }
          if (request.getLost()) {
            var change =
                Soa.change(zone, serial)
                    .filter(_ -> RecoverySerials.controlsSerial(context.clusterSettings(), zone));
            ExportHandler.write(
                ZoneContent.of(zone, change.stream().toList()), as.view(), responses);
          } else {
            var deleted =
                new DeletedSteering(saved, context.clusterSettings()).withoutRestrictions(zone, as);
            responses.sendBlocking(TextPiece.newBuilder().setDeletedSteering(deleted).build());
            write(zone, serial, as, responses);
          }
        });
  }

  private static ZoneId restoredId(SavedZoneRequest request) {
    return Arguments.zone(request.getAs().isEmpty() ? request.getOrigin() : request.getAs());
  }

  private RecoverySerials serials() {
    return new RecoverySerials(context.clusterSettings(), context.clock().instant());
  }

  /// @param warnings receives the other branches and missing changes, before `reader` is called
  private void read(SavedZoneRequest request, List<String> warnings, ZoneBackupReader.Reader reader)
      throws InterruptedException {
    var id = Arguments.zone(request.getOrigin());
    var as = restoredId(request);
    if (!as.isInDefaultView() && context.clusterSettings().get(Kind.VIEW, as.view()).isEmpty()) {
      throw Arguments.failedPrecondition(
          "cannot restore %s, because its view does not exist; first run: swarmctl view create %s --from NETWORK"
              .formatted(as, ShellCommand.word(as.view())));
    }
    var keys = new HashMap<ByteString, ByteString>();
    request.getKeysList().forEach(key -> keys.put(key.getEpoch(), key.getKey()));
    if (request.getLost() && (request.getUntilMillis() != 0 || !as.equals(id))) {
      throw Arguments.invalid(
          "a lost zone is exported only in its newest state and under its own name");
    }
    try {
      var reachable = vaults.get();
      var zones = zones(reachable, request, warnings::add);
      ZoneBackupReader.Reader warned =
          (zone, serial, settings) -> {
            warnings.addAll(reachable.warnings());
            reader.read(zone, serial, settings);
          };
      boolean found =
          request.getLost()
              ? zones.readLost(id, serials(), keys, warned)
              : zones.read(id, untilMillis(request), keys, warned);
      if (!found) {
        warnings.addAll(reachable.warnings());
        throw Arguments.notFound(
            "the backups contain no zone "
                + id
                + " for the requested time"
                + warnings.stream().map(warning -> "; " + warning).collect(Collectors.joining()));
      }
    } catch (IOException e) {
      throw unreadable(e);
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(String.valueOf(e.getMessage()));
    }
  }

  /// Sends a restored zone. An overlay gets the current records of its base zone, because the
  /// import turns every difference from the base zone into an override.
  private void write(ZoneVersion zone, int serial, ZoneId as, ResponseStream<TextPiece> responses)
      throws IOException, InterruptedException {
    if (!zone.isOverlay() || !as.equals(zone.id())) {
      ExportHandler.write(content(zone, serial, as), as.view(), responses);
      return;
    }
    var group = context.groups().apply(context.locator().groupOrRoot(as.toString()));
    var state = group.map(GroupContext::state).filter(it -> it.isOverlay(as));
    try (var base = state.flatMap(it -> it.lease(zone.keyOwner())).orElse(null)) {
      if (base == null) {
        throw Arguments.failedPrecondition(
            "cannot restore the overlay %s, because this node does not hold it; use a node of its placement group, or first run: swarmctl zone create %<s --overlay"
                .formatted(as));
      }
      var hasher = state.orElseThrow().hasher();
      var overlay = OverlayBuilder.restore(base.get(), zone, SerialArithmetic.next(serial), hasher);
      try {
        ExportHandler.write(ZoneContent.of(overlay, List.of()), as.view(), responses);
      } finally {
        overlay.release();
      }
    }
  }

  /// Returns the content of a restored zone, under its original name or a new one. The serial is
  /// raised above the highest serial that the zone has ever had, even if the zone was deleted
  /// later. As an exception, a signed zone that keeps its name also keeps its serial, because only
  /// the zone's signer can sign a new SOA record.
  private static ZoneContent content(ZoneVersion zone, int highest, ZoneId as) {
    if (!as.equals(zone.id())) {
      return ZoneContent.of(zone, serialIncrement(zone, highest)).withOrigin(as.origin());
    }
    return ZoneContent.of(zone, zone.isSigned() ? List.of() : serialIncrement(zone, highest));
  }

  private static List<RRsetChange> serialIncrement(ZoneVersion zone, int highest) {
    return Soa.change(zone, SerialArithmetic.next(highest)).stream().toList();
  }
}
