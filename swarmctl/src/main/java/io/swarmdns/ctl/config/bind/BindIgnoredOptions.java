package io.swarmdns.ctl.config.bind;

import io.swarmdns.ctl.config.ImportNotes;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Options that are not about what moves.
final class BindIgnoredOptions {
  private static final Set<String> SUPPORTED =
      Set.of(
          "acl",
          "allow-notify",
          "allow-query",
          "allow-transfer",
          "allow-update",
          "also-notify",
          "auto-dnssec",
          "catalog-zones",
          "controls",
          "directory",
          "dnssec-policy",
          "file",
          "in-view",
          "inline-signing",
          "key",
          "listen-on",
          "listen-on-v6",
          "masters",
          "match-clients",
          "notify",
          "options",
          "parental-agents",
          "port",
          "primaries",
          "remote-servers",
          "server",
          "tls",
          "type",
          "update-policy",
          "view",
          "zone");

  private BindIgnoredOptions() {}

  /// @param statements of all levels; the blocks of zones are looked into
  static void report(List<BindStatement> statements, ImportNotes remarks) {
    for (var statement : statements) {
      var word = statement.word(0).toLowerCase(Locale.ROOT);
      if (statement.is("zone") || statement.is("options")) {
        report(statement.block(), remarks);
      } else if (!SUPPORTED.contains(word)) {
        remarks.addIgnoredSetting(statement.place(), word);
      }
    }
  }
}
