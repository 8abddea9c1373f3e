package io.swarmdns.server.zones;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneFileRules;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.check.ZoneFileLoader;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problem.Severity;
import io.swarmdns.zone.text.SourceFile;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Synchronizes the cluster's zones with a directory of zone files, by submitting each file's
/// differences as edits. A zone that is synchronized in this way "follows" its file.
/// - If a file's zone does not exist in the cluster, the zone is first marked as following this
///   node's file, and then created. From then on, edits from other sources are rejected, except for
///   dynamic updates.
/// - If the zone exists but does not follow this node's file, for example after `swarmctl zone
///   release`, the zone is left unchanged and the file counts as failed.
/// - If a followed file is deleted, its zone is removed.
/// - An invalid file changes nothing.
///
/// Thread-safe: loads run one at a time.
public final class FollowedDirectory {

  private static final int COMMENT_NAME_MAX = 200;

  private static final String ALL_GONE_ADVICE =
      "if this is intended, keep zones with swarmctl zone"
          + " release, or remove them with swarmctl zone delete";

  private static final Logger LOG = LoggerFactory.getLogger(FollowedDirectory.class);

  private final ZoneFileLayout zoneFiles;
  private final Context context;
  private final StableFileReader reader;
  private final FollowedZoneMarks marks;
  private final Map<ZoneId, ZoneFileState> known = new HashMap<>();

  /// The components through which zones and settings are changed.
  ///
  /// @param node this node's name
  public record Context(
      String node,
      ZoneStore store,
      GroupState state,
      LeaderClient leader,
      ZoneImport imports,
      SettingsWriter settings,
      SecureRandom random) {}

  /// The result of a load.
  ///
  /// @param complete false if the cluster could not accept edits; a later load continues the work
  public record Outcome(LoadReport report, boolean complete) {}

  /// Detaches all zones that follow this node's zone files, so that the zones can be edited like
  /// any other zone.
  ///
  /// @return false if the cluster could not accept edits
  public boolean release() throws InterruptedException {
    try {
      marks.remove(marks.zones());
      return true;
    } catch (EditsUnavailableException _) {
      return false;
    }
  }

  /// @param clock used to detect expired signatures
  public FollowedDirectory(ZoneFileLayout zoneFiles, Context context, InstantSource clock) {
    this.zoneFiles = zoneFiles;
    this.context = context;
    marks = new FollowedZoneMarks(context);
    reader =
        new StableFileReader(
            new ZoneFileLoader(zoneFiles.reader(), context.store().hasher(), clock));
  }

  /// Submits edits for the zone files that are new, changed or deleted. Problems are logged as they
  /// are found.
  ///
  /// @throws InterruptedException if interrupted; edits that are already committed remain
  public synchronized Outcome load() throws InterruptedException {
    var builder = new LoadReportBuilder(System::nanoTime);
    var scan = zoneFiles.scan();
    scan.problems().forEach(builder::problem);
    int unchanged = 0;
    boolean complete = true;
    try {
      remove(scan.removedZones(marks.zones(), ALL_GONE_ADVICE, builder::problem), builder);
      for (var file : markFiles(scan.files().values(), builder)) {
        unchanged += importIfChanged(file, builder) ? 0 : 1;
      }
    } catch (EditsUnavailableException e) {
      complete = false;
      builder.problem(
          new Problem(
              Severity.WARNING,
              zoneFiles.directory().toString(),
              0,
              "cannot apply the zone files, because the cluster is not accepting changes: "
                  + e.getMessage(),
              "this node retries automatically"));
    }
    var report = builder.report(unchanged);
    LOG.info("checked the followed zone files; {}", report);
    return new Outcome(report, complete);
  }

  private void remove(Collection<ZoneId> zones, LoadReportBuilder builder)
      throws InterruptedException, EditsUnavailableException {
    for (var zone : zones) {
      if (context.store().current().get(zone) != null) {
        var edit = ZoneEdit.newBuilder().setOrigin(zone.toString()).setRemove(true);
        var outcome =
            context
                .imports()
                .names()
                .submit(
                    submission(
                            Changeset.newBuilder()
                                .setRequestId(EditRequest.newId(context.random()))
                                .setComment("its file is gone")
                                .addZones(edit)
                                .build())
                        .build());
        var refused = refusal(outcome).filter(why -> why.getKind() != Refused.Kind.NO_SUCH_ZONE);
        if (refused.isPresent()) {
          fail(
              new ZoneFileEntry(zone, SourceFile.look(zoneFiles.directory())),
              refused.get(),
              builder);
          continue;
        }
        builder.removed(1);
      }
      known.remove(zone);
      marks.remove(List.of(zone));
    }
  }

  /// Marks new zones as following this node's zone files. Returns the files that this node is
  /// allowed to import, sorted by zone name, and reports the other files as failed.
  private List<ZoneFileEntry> markFiles(Collection<ZoneFileEntry> files, LoadReportBuilder builder)
      throws InterruptedException, EditsUnavailableException {
    var sorted = files.stream().sorted(Comparator.comparing(ZoneFileEntry::zone)).toList();
    boolean creates = !NodePermissions.isRestricted(context.state().settings(), context.node());
    if (creates) {
      marks.markNewZones(sorted.stream().map(ZoneFileEntry::zone).toList());
    }
    var marked = new ArrayList<ZoneFileEntry>();
    for (var file : sorted) {
      var obstacle =
          !creates && marks.isNew(context.state().settings(), file.zone())
              ? Optional.of(notCreated(file.zone()))
              : ZoneFileRules.rejection(context.state(), file.zone(), context.node());
      if (obstacle.isEmpty()) {
        marked.add(file);
      } else {
        fail(file, obstacle.get(), builder);
      }
    }
    return marked;
  }

  private Refused notCreated(ZoneId zone) {
    return Refusals.of(
        Refused.Kind.NOT_ALLOWED,
        zone,
        "cannot create the zone from its file: " + context.node() + " is not a primary node",
        "create the zone at a primary node, then run: swarmctl zone follow "
            + ShellCommand.word(zone)
            + " --node "
            + ShellCommand.word(context.node()));
  }

  /// @return whether the file is new or has changed, even if its import failed
  private boolean importIfChanged(ZoneFileEntry file, LoadReportBuilder builder)
      throws InterruptedException, EditsUnavailableException {
    var before = known.get(file.zone());
    if (before != null && before.isUpToDate(file) && hasSerial(file, before.serial())) {
      return false;
    }
    var reading = new LastRead(file);
    EditOutcome outcome;
    var stage = new ImportTracker();
    try {
      outcome =
          context
              .imports()
              .run(
                  new ZoneImport.Job(
                      this::submission,
                      header(file),
                      file.zone(),
                      (_, progress, serial) -> reading.keep(reader.read(file, progress, serial)),
                      context.node(),
                      stage));
    } catch (IOException e) {
      builder.problem(
          LoadReportBuilder.error(
              file.path().toString(), "cannot import the zone file: " + ExceptionText.of(e), ""));
      return true;
    }
    var last = reading.last;
    if (last != null) {
      builder.problems(last);
    }
    switch (outcome) {
      case EditOutcome.Committed(var _, var zones, var _) -> {
        remember(file, last);
        if (zones.isEmpty()) {
          return false;
        }
        builder.loaded(reading.records);
        stage.zoneWarnings().forEach(it -> LOG.warn("{}: {}", file.path(), it.getMessage()));
      }
      case EditOutcome.Rejected(var refused) -> {
        known.computeIfPresent(file.zone(), (_, zone) -> zone.asFailed());
        if (last != null && last.problems().refuse()) {
          builder.failed(file.zone(), LoadReportBuilder.firstError(file, last));
        } else {
          throwIfTransient(refused);
          fail(file, refused, builder);
        }
      }
      case EditOutcome.NotLeader _ -> throw new EditsUnavailableException("there is no leader");
      case EditOutcome.Unknown(String why) -> throw new EditsUnavailableException(why);
    }
    return true;
  }

  /// Keeps the result of the most recent read of a zone file during one import.
  private static final class LastRead {
    private final ZoneFileEntry file;
    private @Nullable LoadedZone last;
    private int records;

    LastRead(ZoneFileEntry file) {
      this.file = file;
    }

    LoadedZone keep(LoadedZone zone) {
      LOG.debug("read zone file {}", file.path());
      last = zone;
      records = zone.version().map(version -> version.recordCount()).orElse(0);
      return zone;
    }
  }

  private boolean hasSerial(ZoneFileEntry file, int serial) {
    var lease = context.store().lease(file.zone());
    if (lease.isEmpty()) {
      return false;
    }
    try (var held = lease.get()) {
      return held.get().serial() == serial;
    }
  }

  private void remember(ZoneFileEntry file, @Nullable LoadedZone read) {
    var lease = context.store().lease(file.zone());
    if (lease.isPresent() && read != null) {
      try (var held = lease.get()) {
        known.put(file.zone(), ZoneFileState.of(file, read.files(), held.get().serial()));
      }
    }
  }

  private ImportHeader header(ZoneFileEntry file) {
    var name = zoneFiles.directory().relativize(file.path().toAbsolutePath()).toString();
    return ImportHeader.newBuilder()
        .setOrigin(file.zone().toString())
        .setRequestId(EditRequest.newId(context.random()))
        .setComment("file " + name.substring(0, Math.min(name.length(), COMMENT_NAME_MAX)))
        .build();
  }

  private SubmitRequest.Builder submission(Changeset changeset) {
    return SubmitRequest.newBuilder()
        .setChangeset(changeset)
        .setAuthor(marks.author())
        .setAllZonesAllowed(true)
        .setFileAt(context.node());
  }

  private static Optional<Refused> refusal(EditOutcome outcome) throws EditsUnavailableException {
    return switch (outcome) {
      case EditOutcome.Committed _ -> Optional.empty();
      case EditOutcome.Rejected(var refused) -> {
        throwIfTransient(refused);
        yield Optional.of(refused);
      }
      case EditOutcome.NotLeader _ -> throw new EditsUnavailableException("there is no leader");
      case EditOutcome.Unknown(String why) -> throw new EditsUnavailableException(why);
    };
  }

  /// Throws if the rejection is caused by a temporary condition of the cluster, not by the zone
  /// file.
  private static void throwIfTransient(Refused refused) throws EditsUnavailableException {
    switch (refused.getKind()) {
      case NO_LEADER, OVERLOADED, DISK_FULL, HEAP_FULL, STALE, PRECONDITION ->
          throw new EditsUnavailableException(Refusals.text(refused));
      default -> {}
    }
  }

  private static void fail(ZoneFileEntry file, Refused refused, LoadReportBuilder builder) {
    var problem = LoadReportBuilder.error(file.path().toString(), Refusals.text(refused), "");
    builder.problem(problem);
    builder.failed(file.zone(), problem);
  }
}
