package io.swarmdns.ctl.peer;

/// Generates sections for Knot DNS's `knot.conf`.
final class KnotConfigTemplate implements PeerConfigTemplate {
  @Override
  public String globalSection(PeerParameters params) {
    return """
    remote:
      - id: swarm
        address: [%s]%s
    acl:
      - id: swarm
        remote: swarm
        action: [notify, transfer]\
    """
        .formatted(
            params.nodes(node -> node.text("@"), ", "),
            params.key().map("\n    key: %s"::formatted).orElse(""));
  }

  @Override
  public String zoneSection(PeerParameters params) {
    var text =
        switch (params.role()) {
          case SECONDARY ->
              """
              zone:
                - domain: %s
                  master: swarm
                  acl: swarm%2$s\
              """;
          case CONSUMER ->
              """
              template:
                - id: member
                  master: swarm
                  acl: swarm%2$s
              zone:
                - domain: %s
                  master: swarm
                  acl: swarm%2$s
                  catalog-role: interpret
                  catalog-template: member\
              """;
          case PRIMARY ->
              """
              zone:
                - domain: %s
                  acl: swarm%2$s
                  notify: swarm\
              """;
          case PRODUCER ->
              """
              template: # for the catalog's member zones
                - id: listed
                  acl: swarm%2$s
                  notify: swarm
                  catalog-role: member
                  catalog-zone: %1$s
              zone:
                - domain: %1$s
                  acl: swarm%2$s
                  notify: swarm
                  catalog-role: generate\
              """;
        };
    if (!params.isRestricted()) {
      return text.formatted(params.zone(), "");
    }
    var id = params.zone().replace('/', '_');
    return "mod-queryacl:\n  - id: %s\n    address: [%s]\n"
            .formatted(id, String.join(", ", params.clientsAndNodes()))
        + text.formatted(params.zone(), "\n    module: mod-queryacl/" + id);
  }
}
