package io.swarmdns.authority.submit;

import io.grpc.Status;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.canonical.SerialChange;
import io.swarmdns.zone.canonical.StreamedApex;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Problems;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;

/// Supplies the last content of a deleted zone, so that the zone can be undeleted by importing that
/// content.
///
/// @param group the placement group that held the zone
public record DeletedZoneSource(GroupContext group) implements ZoneSource {

  /// Loads the last content of the deleted zone.
  ///
  /// @throws io.grpc.StatusRuntimeException with status NOT_FOUND if the content is not kept
  @Override
  public LoadedZone load(ZoneId zone, LongConsumer progress, IntUnaryOperator serial)
      throws IOException {
    try (var held = group.state().leaseDeleted(zone).orElseThrow(() -> notFound(zone))) {
      byte[] stream = stream(held.get(), serial.applyAsInt(held.get().serial()));
      progress.accept(stream.length);
      var version =
          CanonicalZoneReader.read(
              new ByteArrayInputStream(stream), group.store().hasher(), stream.length);
      return new LoadedZone(Optional.of(version), List.of(), new Problems());
    }
  }

  private RuntimeException notFound(ZoneId zone) {
    var reason =
        group.state().deletedZone(zone).isPresent()
            ? "the content of deleted zone " + zone + " was not kept because of size limits"
            : "no deleted zone " + zone + " was found; see swarmctl zone list --deleted";
    return GrpcError.of(
        Status.NOT_FOUND,
        reason
            + ". If the zone is in a backup, restore it with: swarmctl backup restore --zone "
            + ShellCommand.word(zone));
  }

  private static byte[] stream(ZoneVersion version, int serial) throws IOException {
    var out = new ByteArrayOutputStream();
    CanonicalZoneWriter.write(version, out);
    byte[] stream = out.toByteArray();
    if (serial != version.serial()) {
      var apex = StreamedApex.read(ByteBuffer.wrap(stream)).orElseThrow();
      var change = new SerialChange(apex, VersionStamp.of(version), serial);
      change.begin(stream);
      change.end(stream);
    }
    return stream;
  }
}
