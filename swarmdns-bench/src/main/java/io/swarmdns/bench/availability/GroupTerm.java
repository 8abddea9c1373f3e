package io.swarmdns.bench.availability;

import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/// The newest Raft term of a placement group.
///
/// The terms are read from the nodes' data directories. A node stores its term and vote before it
/// acts on them, so this misses no election, works with every release, and costs the nodes nothing.
///
/// @param leader the node with the majority of the votes that were cast in the term, if any. In a
///   settled group, this is the leader. A group's founder has only its own vote.
record GroupTerm(long term, Optional<String> leader) {
  /// The stored term and vote of one member of a group.
  ///
  /// @param candidate the name of the node that has received the vote, or an empty string
  record Vote(long term, String candidate) {}

  /// Returns the newest term among the members' votes.
  static GroupTerm of(List<Vote> votes) {
    long newest = votes.stream().mapToLong(Vote::term).max().orElseThrow();
    List<String> cast =
        votes.stream()
            .filter(vote -> vote.term() == newest && !vote.candidate().isEmpty())
            .map(Vote::candidate)
            .toList();
    for (String candidate : cast) {
      if (Collections.frequency(cast, candidate) > cast.size() / 2) {
        return new GroupTerm(newest, Optional.of(candidate));
      }
    }
    return new GroupTerm(newest, Optional.empty());
  }

  /// Returns the stored votes of all groups, including group 0, by group number.
  private static SortedMap<Integer, List<Vote>> readVotes(BenchCluster cluster) throws IOException {
    var votes = new TreeMap<Integer, List<Vote>>();
    for (BenchNode node : cluster.nodes()) {
      for (var group : groupDirectories(node.home().data()).entrySet()) {
        for (Path log : list(group.getValue().resolve("log/raft"))) {
          Path file = log.resolve("current/raft-meta");
          if (Files.exists(file)) {
            votes.computeIfAbsent(group.getKey(), _ -> new ArrayList<>()).add(readVote(file));
          }
        }
      }
    }
    return votes;
  }

  /// Returns the newest term of each group, including group 0, by group number.
  static SortedMap<Integer, GroupTerm> read(BenchCluster cluster) throws IOException {
    var terms = new TreeMap<Integer, GroupTerm>();
    readVotes(cluster).forEach((group, votes) -> terms.put(group, of(votes)));
    return terms;
  }

  private static Map<Integer, Path> groupDirectories(Path data) throws IOException {
    var directories = new HashMap<>(Map.of(0, data));
    for (Path directory : list(data.resolve("groups"))) {
      if (Files.isDirectory(directory)) {
        directories.put(
            Integer.parseInt(withoutIncarnation(directory.getFileName().toString())), directory);
      }
    }
    return directories;
  }

  private static Vote readVote(Path file) throws IOException {
    var properties = new Properties();
    try (var in = Files.newInputStream(file)) {
      properties.load(in);
    }
    String term = properties.getProperty("term");
    if (term == null) {
      throw new IOException(file + " contains no term");
    }
    return new Vote(
        Long.parseLong(term), withoutIncarnation(properties.getProperty("votedFor", "")));
  }

  /// Removes the suffix from a peer ID such as `n1.2`, or from a directory name such as `7.1`.
  private static String withoutIncarnation(String name) {
    return name.replaceFirst("\\..*", "");
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var entries = Files.list(directory)) {
      return entries.toList();
    }
  }

  boolean isLedBy(String node) {
    return leader.equals(Optional.of(node));
  }

  @Override
  public String toString() {
    return "term " + term + " (" + leader.orElse("split vote") + ")";
  }
}
