package io.swarmdns.server.daemon;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.zone.cookie.CookieSecrets;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node of several: its zones are the log's.
final class SwarmMode implements NodeMode {
  private final NodeParts parts;
  private final ClusterNode member;
  private volatile @Nullable SwarmTasks tasks;
  private volatile @Nullable RelayEndpoints relaying;

  /// The swarm's settings that were taken over last.
  private volatile @Nullable Settings followed;

  /// @param dismissed is run when the swarm has removed this node
  /// @throws IOException with a message for the operator
  SwarmMode(NodeParts parts, Runnable dismissed) throws IOException {
    this.parts = parts;
    if (parts.configuration().cluster().follow()) {
      NamedFiles.requireDirectory(parts.configuration().zones().directory());
    }
    member =
        new ClusterNode(
            parts.files(),
            parts.options().swarm(parts.files()),
            parts.zones(),
            this::enter,
            dismissed);
  }

  private void enter(NodeState phase) {
    parts.phases().accept(phase);
    if (phase == NodeState.READY) {
      readFiles();
    }
  }

  /// Answers from what is on disk before it looks for the other nodes: they may all be starting.
  @Override
  public void start() throws IOException {
    boolean early = member.serveDuringRestore();
    if (early) {
      startAnswering();
    }
    member.open();
    member.state().subscribe((_, _) -> followSettings());
    followSettings();
    if (!early) {
      startAnswering();
    }
    var todo = parts.tasks(member);
    todo.start(relaying());
    tasks = todo;
  }

  private void startAnswering() throws IOException {
    if (member.answersQueries()) {
      var both =
          new RelayEndpoints(
              member.trust(),
              parts.options().relaying(),
              parts.queries().engine(),
              member.localCopies(),
              member.timer());
      relaying = both;
      member.attachRelay(both);
      parts.queries().start(both);
    }
  }

  /// Takes over from the swarm's settings what concerns answers.
  @SuppressWarnings(
      "ReferenceEquality") // each change makes another object; comparing all would cost
  private void followSettings() {
    var settings = member.state().settings();
    if (settings == followed) {
      return;
    }
    followed = settings;
    member.disconnectRevoked();
    settings
        .cookieSecrets()
        .map(list -> list.getSecretsList().stream().map(ByteString::toByteArray).toList())
        .ifPresent(secrets -> parts.queries().swarmSecrets(CookieSecrets.of(secrets)));
  }

  @Override
  public void readFiles() {
    tasks().ifPresent(SwarmTasks::followFiles);
  }

  @Override
  public Optional<ClusterNode> swarm() {
    return Optional.of(member);
  }

  @Override
  public Optional<SwarmTasks> tasks() {
    return Optional.ofNullable(tasks);
  }

  @Override
  public Optional<RelayEndpoints> relaying() {
    return Optional.ofNullable(relaying);
  }

  @Override
  public void leave() {
    tasks().ifPresent(SwarmTasks::close);
    member.leave();
  }

  @Override
  public void close() {
    member.close();
    relaying().ifPresent(RelayEndpoints::close);
  }
}
