package io.swarmdns.cluster.backup;

import io.swarmdns.backup.files.Omission;
import io.swarmdns.proto.Unsaved;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What could not be saved, as the swarm is told: since when, and no news where only the free space
/// has changed. Each time is an entry in the log. Pure.
final class BackupFailureReports {
  /// All nodes keep it. The backup itself and the node's log have more.
  static final int FILES_MAX = 20;

  private static final int TEXT_MAX = 300;
  private static final Pattern FREE_SPACE = Pattern.compile("[0-9]+ MiB");

  private BackupFailureReports() {}

  /// What to tell now.
  ///
  /// @param before what was told of the same
  /// @param now with the time of this failure
  static Unsaved next(Optional<Unsaved> before, Unsaved now) {
    if (before.isEmpty()) {
      return now;
    }
    var last = before.get();
    boolean same =
        last.getNode().equals(now.getNode())
            && withoutFreeSpace(last.getWhy()).equals(withoutFreeSpace(now.getWhy()));
    return same ? last : now.toBuilder().setSinceMillis(last.getSinceMillis()).build();
  }

  private static String withoutFreeSpace(String why) {
    return FREE_SPACE.matcher(why).replaceAll("");
  }

  /// The same for files of a node.
  ///
  /// @param before what was told last
  static List<Unsaved> files(
      String node, Collection<Omission> omissions, Collection<Unsaved> before, long nowMillis) {
    var all = new ArrayList<Unsaved>();
    for (Omission omission : omissions.stream().limit(FILES_MAX).toList()) {
      var now = of(node, omission.what(), omission.why(), nowMillis);
      var last = before.stream().filter(one -> one.getWhat().equals(now.getWhat())).findFirst();
      all.add(next(last, now));
    }
    int more = omissions.size() - all.size();
    if (more > 0) {
      all.add(of(node, more + " more", "the backup itself lists them", nowMillis));
    }
    return all;
  }

  static Unsaved of(String node, String what, String why, long nowMillis) {
    return Unsaved.newBuilder()
        .setNode(node)
        .setWhat(truncate(what))
        .setWhy(truncate(why))
        .setSinceMillis(nowMillis)
        .build();
  }

  private static String truncate(String text) {
    return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "...";
  }

  /// For the log.
  static String text(Collection<Unsaved> unsaved) {
    return unsaved.stream()
        .map(one -> one.getWhat() + ": " + one.getWhy())
        .collect(Collectors.joining("; "));
  }
}
