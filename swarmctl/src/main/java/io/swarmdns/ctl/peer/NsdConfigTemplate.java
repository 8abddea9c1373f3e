package io.swarmdns.ctl.peer;

import java.util.stream.Collectors;

/// Generates sections for NSD's `nsd.conf`.

final class NsdConfigTemplate implements PeerConfigTemplate {
  @Override
  public String globalSection(PeerParameters params) {
    return params.role().transfersFromCluster()
        ? "pattern:\n  name: swarm\n"
            + lines(params, "request-xfr", "@")
            + "\n"
            + lines(params, "allow-notify", "")
        : "";
  }

  /// Returns one configuration line for each node.
  ///
  /// @param mark the separator before the port; empty to omit the port, so that any source port
  ///   matches
  private static String lines(PeerParameters params, String word, String mark) {
    var key = params.key().orElse("NOKEY");
    return params.nodes(
        node -> "  " + word + ": " + (mark.isEmpty() ? node.ip() : node.text(mark)) + " " + key,
        "\n");
  }

  @Override
  public String zoneSection(PeerParameters params) {
    var zone =
        "zone:\n  name: %s\n  zonefile: %s\n".formatted(params.zone(), params.file())
            + queryAcl(params);
    return switch (params.role()) {
      case SECONDARY -> zone + "  include-pattern: swarm";
      case CONSUMER -> {
        var pattern = params.isRestricted() ? params.zone() : "swarm";
        yield (params.isRestricted()
                ? "pattern:\n  name: %s\n  include-pattern: swarm\n".formatted(pattern)
                    + queryAcl(params)
                : "")
            + zone
            + "  include-pattern: swarm\n  catalog: consumer # requires NSD 4.9 or later\n  catalog-member-pattern: "
            + pattern;
      }
      case PRIMARY -> zone + access(params);
      case PRODUCER ->
          """
          pattern: # for the catalog's member zones; requires NSD 4.9 or later
            name: listed
            catalog-producer-zone: %s
          """
                  .formatted(params.zone())
              + queryAcl(params)
              + access(params)
              + "\n"
              + zone
              + "  catalog: producer\n"
              + access(params);
    };
  }

  private static String queryAcl(PeerParameters params) {
    return params.isRestricted()
        ? lines(params, "allow-query", "")
            + "\n"
            + params.clients().networks().stream()
                .map("  allow-query: %s NOKEY\n"::formatted)
                .collect(Collectors.joining())
        : "";
  }

  private static String access(PeerParameters params) {
    return lines(params, "provide-xfr", "") + "\n" + lines(params, "notify", "@");
  }
}
