package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.security.SecureRandom;

/// Adds existing zones to the replicated log without changing them. After a standalone node has
/// adopted a zone from a zone file, the zone is edited like any other zone, and the file is no
/// longer read. The methods block.
///
/// @param group placement group 0
public record ZoneAdoption(GroupContext group, SecureRandom random) {

  /// Whether the zone is loaded from a zone file and is not stored in the replicated log.
  public boolean isFromFile(ZoneId zone) {
    return group.state().isFromFile(zone);
  }

  /// Detaches a zone from its zone file by storing the zone in the replicated log.
  public EditOutcome release(String author, ZoneId id) throws InterruptedException {
    var lease = group.store().lease(id);
    if (lease.isEmpty()) {
      return EditOutcome.rejected(Refused.Kind.NO_SUCH_ZONE, id, "the zone does not exist", "");
    }
    try (var zone = lease.get()) {
      return adopt(author, "released from its file", zone.get());
    }
  }

  /// Stores a zone version in the replicated log, unless the log already has a zone of that name.
  public EditOutcome adopt(String author, String comment, ZoneVersion zone)
      throws InterruptedException {
    var id = zone.id();
    var settings = new SettingsWriter(group.leader(), group.state(), group.log(), random);
    var refused = new ZoneLifetimes(group, settings).reconcile(author, id);
    if (refused.isPresent()) {
      return new EditOutcome.Rejected(refused.get());
    }
    try (var stream = SpooledZone.of(zone, group.state())) {
      var creation = ZoneEdit.newBuilder().setCreate(ZoneText.getDefaultInstance());
      var request = Submissions.request(author, comment, id, creation, random);
      request.setFileAt(group.state().followedAt(id).orElse(""));
      return stream.submit(request, group.leader());
    } catch (IOException e) {
      return EditOutcome.rejected(
          Refused.Kind.DISK_FULL,
          id,
          "cannot write the zone to a temporary file: " + ExceptionText.of(e),
          "");
    }
  }
}
