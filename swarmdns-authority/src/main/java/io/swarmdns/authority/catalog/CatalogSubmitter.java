package io.swarmdns.authority.catalog;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Submits edits to the catalogs that this cluster produces. The zone history shows `catalog` as
/// their author. Blocks.
record CatalogSubmitter(JobContext context) {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogSubmitter.class);

  private static final String AUTHOR = "catalog";

  /// The maximum number of members that one edit adds or removes.
  private static final int BATCH_MAX = 2_000;

  /// Creates a catalog zone, and then applies the operations that complete it.
  boolean create(GroupContext group, ZoneId catalog, List<Operation> steps)
      throws InterruptedException {
    var text = ZoneText.newBuilder().setText(CatalogRecords.apex(timeSerial()));
    return submit(group, edit(catalog).setCreate(text), "a new catalog")
        && apply(group, catalog, steps);
  }

  /// Returns the current Unix time for use as a new catalog's serial. Secondary servers that still
  /// hold an older catalog of the same name then see a higher serial and transfer the new catalog.
  private static int timeSerial() {
    return (int) (System.currentTimeMillis() / 1_000);
  }

  /// Like [#create], but replaces the content of an existing zone.
  boolean reset(GroupContext group, ZoneVersion zone, List<Operation> steps)
      throws InterruptedException {
    int next = SerialArithmetic.next(zone.serial());
    int serial = SerialArithmetic.isAbove(timeSerial(), next) ? timeSerial() : next;
    var text = ZoneText.newBuilder().setText(CatalogRecords.apex(serial));
    return submit(group, edit(zone.id()).setReplace(text), "it was no catalog")
        && apply(group, zone.id(), steps);
  }

  /// @return whether all operations were committed
  boolean apply(GroupContext group, ZoneId catalog, List<Operation> steps)
      throws InterruptedException {
    for (int from = 0; from < steps.size(); from += BATCH_MAX) {
      var some = steps.subList(from, Math.min(steps.size(), from + BATCH_MAX));
      var edit = edit(catalog).setOperations(Operations.newBuilder().addAllOperations(some));
      if (!submit(group, edit, comment(some))) {
        return false;
      }
    }
    return true;
  }

  private static String comment(List<Operation> steps) {
    long added = steps.stream().filter(step -> step.getSet().getType().equals("PTR")).count();
    long removed = steps.stream().filter(Operation::hasRemoveName).count();
    return "zones: " + added + " more, " + removed + " fewer";
  }

  private static ZoneEdit.Builder edit(ZoneId catalog) {
    return ZoneEdit.newBuilder().setOrigin(catalog.toString());
  }

  private boolean submit(GroupContext group, ZoneEdit.Builder edit, String comment)
      throws InterruptedException {
    var outcome =
        context
            .nameRegistry(group)
            .submit(
                SubmitRequest.newBuilder()
                    .setAuthor(AUTHOR)
                    .setAllZonesAllowed(true)
                    .setFromPrimary(true) // Catalogs reject edits without this flag.
                    .setLive(true)
                    .setSource(Source.CATALOG)
                    .setChangeset(
                        Changeset.newBuilder()
                            .setRequestId(EditRequest.newId(context.random()))
                            .setComment(comment)
                            .addZones(edit))
                    .build());
    return switch (outcome) {
      case EditOutcome.Committed _ -> true;
      case EditOutcome.Rejected(var refused) -> failed(edit, Refusals.text(refused));
      case EditOutcome.NotLeader _ -> failed(edit, "no leader is available");
      case EditOutcome.Unknown(var reason) -> failed(edit, reason);
    };
  }

  private static boolean failed(ZoneEdit.Builder edit, String reason) {
    TaskMonitor.failRun(
        LOG, "updating catalog {} failed and will be retried: {}", edit.getOrigin(), reason);
    return false;
  }
}
