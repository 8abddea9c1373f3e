package io.swarmdns.server.cli;

import io.swarmdns.cluster.backup.restore.ClusterRestore;
import io.swarmdns.system.Plural;
import io.swarmdns.zone.name.ZoneId;
import java.io.PrintWriter;
import java.util.List;

/// Prints the follow-up work that a cluster restore requires.
///
/// @param isEarlierState whether `--until` was given
record RestoreWarnings(ClusterRestore backup, boolean isEarlierState, boolean keepRevocations) {
  /// The maximum number of externally signed zones that the output lists by name.
  private static final int SIGNED_SHOWN = 20;

  void print(PrintWriter out) {
    printSignedZones(backup.signedZones(), out);
    if (backup.hasDnssecKeys()) {
      out.println(
          "warning: zones that were signed or had a key rollover after this backup lack their current DNSSEC keys,"
              + " so validating resolvers reject them until you replace their DS records; compare each zone"
              + " with its parent: swarmctl dnssec check ZONE --ds \"$(dig +short DS ZONE)\"");
    }
    printRevocations(out);
    if (isEarlierState && backup.producesCatalogs()) {
      out.println(
          "warning: the restored catalogs do not list zones that were created after the --until"
              + " time, so secondary servers will delete those zones when this node starts");
    }
  }

  private void printRevocations(PrintWriter out) {
    var revocations = backup.revocations().list();
    if (!revocations.isEmpty()) {
      out.println(
          keepRevocations
              ? "kept these later revocations:"
              : "warning: the restore has undone these later revocations. Repeat them with the"
                  + " commands shown, or restore again with --keep-revocations:");
    }
    for (var revocation : revocations) {
      out.println("  " + revocation.description());
      if (!keepRevocations) {
        out.println("    " + revocation.command());
      }
    }
    if (!backup.knowsAllRevocations()) {
      out.println(
          "warning: the newest backups are damaged, so revoked keys and grants may be valid again;"
              + " check swarmctl key list, swarmctl grants and swarmctl api-key list");
    }
  }

  private static void printSignedZones(List<ZoneId> signed, PrintWriter out) {
    if (!signed.isEmpty()) {
      out.printf(
          "%s with an external signer kept the old serial: sign each again with a higher serial%n",
          Plural.of(signed.size(), "zone"));
      signed.stream().limit(SIGNED_SHOWN).forEach(zone -> out.println("  " + zone));
    }
  }
}
