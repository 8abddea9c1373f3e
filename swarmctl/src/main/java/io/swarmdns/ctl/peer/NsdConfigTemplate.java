package io.swarmdns.ctl.peer;

/// `nsd.conf`.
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

  /// A line for each node.
  ///
  /// @param mark what stands before its port; empty: it may send from any port
  private static String lines(PeerParameters params, String word, String mark) {
    var key = params.key().orElse("NOKEY");
    return params.nodes(
        node -> "  " + word + ": " + (mark.isEmpty() ? node.ip() : node.text(mark)) + " " + key,
        "\n");
  }

  @Override
  public String zoneSection(PeerParameters params) {
    var zone = "zone:\n  name: %s\n  zonefile: %s\n".formatted(params.zone(), params.file());
    return switch (params.role()) {
      case SECONDARY -> zone + "  include-pattern: swarm";
      case CONSUMER ->
          zone
              + """
              include-pattern: swarm
              catalog: consumer # from NSD 4.9 on
              catalog-member-pattern: swarm\
              """;
      case PRIMARY -> zone + access(params);
      case PRODUCER ->
          """
          pattern: # for the zones that it lists, from NSD 4.9 on
            name: listed
            catalog-producer-zone: %s
          """
                  .formatted(params.zone())
              + access(params)
              + "\n"
              + zone
              + "  catalog: producer\n"
              + access(params);
    };
  }

  private static String access(PeerParameters params) {
    return lines(params, "provide-xfr", "") + "\n" + lines(params, "notify", "@");
  }
}
