package io.swarmdns.peer.identity;

import io.swarmdns.proto.Role;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/// The settings that a node received with its certificate at enrolment. They are stored as
/// `admission.properties` in the identity directory.
///
/// @param role the role in which the node was admitted
/// @param peers the gossip addresses of the nodes to contact first; at most [#PEERS_MAX]
/// @param predecessors the number of nodes with the same name that were removed before this node
///   joined; at most [#PREDECESSORS_MAX]
public record Admission(Role role, List<HostPort> peers, int predecessors) {
  public static final int PEERS_MAX = 64;
  public static final int PREDECESSORS_MAX = 100_000;
  private static final String FILE = "admission.properties";
  private static final String ROLE = "role";
  private static final String PEERS = "peers";
  private static final String PREDECESSORS = "predecessors";

  public Admission {
    peers = List.copyOf(peers);
    if (role == Role.ROLE_UNSPECIFIED || role == Role.UNRECOGNIZED) {
      throw new IllegalArgumentException("the node's role must be primary, backup or witness");
    }
    if (peers.size() > PEERS_MAX) {
      throw new IllegalArgumentException(
          "an admission must not list more than " + PEERS_MAX + " peers");
    }
    if (predecessors < 0 || predecessors > PREDECESSORS_MAX) {
      throw new IllegalArgumentException(
          "invalid number of earlier nodes with the same name: " + predecessors);
    }
  }

  /// Writes `admission.properties`, replacing any existing file.
  public void write(Path identityDirectory) throws IOException {
    StringBuilder text = new StringBuilder("# What this node was told when it joined.\n");
    text.append(ROLE).append(" = ").append(role.name().toLowerCase(Locale.ROOT)).append('\n');
    text.append(PEERS).append(" = ");
    text.append(String.join(" ", peers.stream().map(HostPort::toString).toList())).append('\n');
    text.append(PREDECESSORS).append(" = ").append(predecessors).append('\n');
    PrivateFiles.write(identityDirectory.resolve(FILE), text.toString());
  }

  /// @throws IdentityException if the file is missing or invalid; the message names the invalid
  ///   property
  public static Admission read(Path identityDirectory) throws IOException {
    Path file = identityDirectory.resolve(FILE);
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(PrivateFiles.read(file)));
    } catch (IllegalArgumentException e) {
      throw new IdentityException(
          file + " is not a valid properties file: restore it from a backup", e);
    }
    List<HostPort> peers = new ArrayList<>();
    for (String text : properties.getProperty(PEERS, "").strip().split("\\s+", -1)) {
      if (!text.isEmpty()) {
        peers.add(
            HostPort.parse(text)
                .orElseThrow(() ->
                    new IdentityException(
                        file + ": '" + PEERS + "' has an entry that is not in host:port format")));
      }
    }
    if (peers.size() > PEERS_MAX) {
      throw new IdentityException(
          file + ": '" + PEERS + "' has more than " + PEERS_MAX + " entries");
    }
    var role =
        switch (properties.getProperty(ROLE, "").strip()) {
          case "primary" -> Role.PRIMARY;
          case "backup" -> Role.BACKUP;
          case "witness" -> Role.WITNESS;
          default ->
              throw new IdentityException(
                  file + ": '" + ROLE + "' must be primary, backup or witness");
        };
    try {
      // Files from older versions lack this property, and count as having no predecessors.
      int predecessors = Integer.parseInt(properties.getProperty(PREDECESSORS, "0").strip());
      return new Admission(role, peers, predecessors);
    } catch (IllegalArgumentException e) {
      throw new IdentityException(
          file + ": '" + PREDECESSORS + "' must be a number from 0 to " + PREDECESSORS_MAX, e);
    }
  }
}
