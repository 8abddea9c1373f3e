package io.swarmdns.zone.answer;

import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.store.DenialChains;
import io.swarmdns.zone.store.Nsec3Parameters;
import io.swarmdns.zone.store.Nsec3Search;
import io.swarmdns.zone.store.ZoneVersion;

/// Caches the two NSEC3 records that all negative responses below one closest encloser share: the
/// record that matches the encloser, and the one that covers its wildcard (RFC 5155 §7.2.2).
///
/// The key is the zone version and the encloser's node. Only existing names have entries, so
/// queries for random names displace nothing. Allocation-free and not thread-safe.

final class EncloserProofs {
  private static final int ENTRIES = 1024;

  // The fields of an entry.
  private static final int CHAINS_ID = 0;
  private static final int NODE = 1;
  private static final int MATCH = 2;
  private static final int WILDCARD = 3;
  private static final int FIELDS = 4;

  private final long[] table = new long[ENTRIES * FIELDS];
  private final Nsec3Hasher hasher = new Nsec3Hasher();
  private final Nsec3Search search = new Nsec3Search();
  private int selected;

  /// Selects the encloser that starts at `label` of the name.
  void select(
      ZoneVersion zone, Nsec3Parameters parameters, ParsedName name, int label, int apexLabel) {
    var chains = zone.chains();
    long node = label == apexLabel ? zone.apex() : zone.find(name, label, apexLabel);
    selected = ((int) name.hash(label) & (ENTRIES - 1)) * FIELDS;
    // An ancestor has no node if it is also the owner name of an NSEC3 record.
    if (node == 0 || table[selected + NODE] != node || table[selected + CHAINS_ID] != chains.id()) {
      table[selected + NODE] = node;
      load(chains, parameters, name, label);
    }
  }

  private void load(DenialChains chains, Nsec3Parameters parameters, ParsedName name, int label) {
    table[selected + CHAINS_ID] = chains.id();
    hasher.name(parameters, name, label, search.hash());
    search.run(chains);
    table[selected + MATCH] = search.matching();
    hasher.wildcard(parameters, name, label, search.hash());
    search.run(chains);
    table[selected + WILDCARD] = search.covering();
  }

  /// Returns the node of the record that matches the encloser, or 0 if opt-out has omitted it.
  long match() {
    return table[selected + MATCH];
  }

  /// Returns the node of the record that matches or covers the encloser's wildcard, or 0 if the
  /// chain is empty.
  long wildcard() {
    return table[selected + WILDCARD];
  }
}
