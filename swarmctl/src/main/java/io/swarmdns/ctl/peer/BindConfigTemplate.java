package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.peer.PeerParameters.PeerRole;

/// Generates statements for BIND's `named.conf`.
final class BindConfigTemplate implements PeerConfigTemplate {
  @Override
  public String globalSection(PeerParameters params) {
    var key = params.key().map(" key \"%s\""::formatted).orElse("");
    return """
    primaries %s {
      %s
    };\
    """
        .formatted(servers(params), params.nodes(node -> node.text(" port ") + key + ";", "\n  "));
  }

  @Override
  public String zoneSection(PeerParameters params) {
    return switch (params.role()) {
      case SECONDARY -> secondary(params);
      case CONSUMER ->
          """
          options { # merge this into your options block, if you have one
            catalog-zones {
              zone "%s" default-primaries { %s; } in-memory yes;
            };
          };
          """
                  .formatted(params.zone(), servers(params))
              + secondary(params);
      case PRIMARY, PRODUCER ->
          """
          zone "%s" {
            type primary; file "%s";
            allow-transfer { %s };
            also-notify { %s; };
          };\
          """
                  .formatted(params.zone(), params.file(), allowed(params), servers(params))
              + (params.role() == PeerRole.PRODUCER
                  ? "\n# Each member zone of the catalog also needs allow-transfer and also-notify."
                  : "");
    };
  }

  private static String secondary(PeerParameters params) {
    return "zone \"%s\" { type secondary; primaries { %s; }; file \"%s\"; };"
        .formatted(params.zone(), servers(params), params.file());
  }

  /// Returns the name of the list of nodes. Each view has its own list, because the list includes
  /// the TSIG key.
  private static String servers(PeerParameters params) {
    return params.view().isEmpty() ? "swarm" : "swarm-" + params.view();
  }

  private static String allowed(PeerParameters params) {
    return params
        .key()
        .map("key \"%s\";"::formatted)
        .orElseGet(() -> params.nodes(node -> node.ip() + ";", " "));
  }
}
