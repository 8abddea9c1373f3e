package io.swarmdns.zone.answer;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DenialChains;
import io.swarmdns.zone.store.Nsec3Search;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;

/// Finds and prefetches the NSEC3 records for a window of queries, before their responses are
/// written.
///
/// A proof has one record that depends on the query; [EncloserProofs] has the others. In a large
/// zone, finding and reading that record takes about eight dependent cache misses. Each loop here
/// performs one step for all queries, so that their misses overlap. If a response needs a different
/// record, [DenialWriter] searches for it. Allocation-free and not thread-safe.

final class Nsec3Prefetcher {
  private static final int CACHE_LINE_BYTES = 64;

  /// Covers a node with an RSA-2048 signature.
  private static final int NODE_BYTES_MAX = 512;

  private final ZoneLookup lookup;
  private final Nsec3Hasher hasher = new Nsec3Hasher();
  private final Nsec3Search[] searches;
  private final DenialChains[] chains;
  private long read; // prevents the JIT compiler from eliminating the reads

  Nsec3Prefetcher(NameHash nameHash, int windowSize) {
    lookup = new ZoneLookup(nameHash);
    searches = new Nsec3Search[windowSize];
    chains = new DenialChains[windowSize];
  }

  /// Sets [QueryState#proofLabel] and [QueryState#proof] for the first `count` queries.
  void prefetch(QueryState[] window, int count) {
    int started = 0;
    for (int i = 0; i < count; i++) {
      var pending = window[i];
      var zone = pending.zone;
      pending.proofLabel = QueryState.NO_PROOF;
      if (zone != null
          && pending.query.isDnssecOk()
          && !pending.isSuspect
          && begin(zone, pending)) {
        searches[started] = pending.proof;
        chains[started++] = zone.chains();
      }
    }
    if (started > 0) {
      search(started);
      touchNodes(started);
    }
  }

  private boolean begin(ZoneVersion zone, QueryState pending) {
    var parameters = zone.nsec3Parameters();
    if (parameters == null || !zone.isSigned()) {
      return false;
    }
    pending.proofLabel = proofLabel(zone, pending);
    if (pending.proofLabel == QueryState.NO_PROOF) {
      return false;
    }
    hasher.name(parameters, pending.query.name(), pending.proofLabel, pending.proof.hash());
    pending.proof.begin(zone.chains());
    return true;
  }

  /// Predicts the suffix of the query name whose NSEC3 record the response needs.
  private int proofLabel(ZoneVersion zone, QueryState pending) {
    int type = pending.query.type();
    return switch (lookup.find(zone, pending.query.name(), pending.apexLabel, type)) {
      case NO_SUCH_NAME, WILDCARD -> lookup.label() - 1; // the next closer name
      case REFERRAL -> has(RrType.DS) ? QueryState.NO_PROOF : lookup.label();
      case FOUND ->
          has(type) || OwnerNode.has(lookup.node(), OwnerNode.CNAME) ? QueryState.NO_PROOF : 0;
      case REDIRECTED -> QueryState.NO_PROOF;
    };
  }

  private boolean has(int type) {
    return OwnerNode.rrset(lookup.node(), type) != 0;
  }

  private void search(int count) {
    for (int step = 0; step < Nsec3Search.REFINEMENTS; step++) {
      for (int i = 0; i < count; i++) {
        searches[i].refine(chains[i]);
      }
    }
    for (int i = 0; i < count; i++) {
      searches[i].finish(chains[i]);
    }
  }

  /// Reads the start of each node, which contains its size, and then the rest.
  private void touchNodes(int count) {
    long seen = read;
    for (int i = 0; i < count; i++) {
      long node = searches[i].covering();
      seen ^= node == 0 ? 0 : Memory.getLong(node);
    }
    for (int i = 0; i < count; i++) {
      long node = searches[i].covering();
      int size = node == 0 ? 0 : Math.min(OwnerNode.size(node), NODE_BYTES_MAX);
      for (int at = size - Long.BYTES; at > 0; at -= CACHE_LINE_BYTES) {
        seen ^= Memory.getLong(node + at);
      }
    }
    read = seen;
  }
}
