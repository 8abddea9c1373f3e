package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ZoneSigner;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Signs an edit incrementally. Only the changed RRsets, the NSEC or NSEC3 records of the changed
/// names, and the predecessors of those records in the chain are signed.
///
/// @param hasher the name hasher of the zone's store
/// @param source the signer that built the zone's current NSEC or NSEC3 chain
public record EditSigner(SigningPlan plan, NameHash hasher, ChainSource source)
    implements ZoneSigner.Signing {
  private static final RRsetData NONE = new RRsetData(0, List.of());

  /// The signer that built the NSEC or NSEC3 chain of a zone.
  public enum ChainSource {
    OWN,
    /// Another signer. The chain and all signatures must be replaced before the zone is edited.
    IMPORTED
  }

  public EditSigner(SigningPlan plan, NameHash hasher) {
    this(plan, hasher, ChainSource.OWN);
  }

  @Override
  public boolean hasBegun(ZoneVersion zone) {
    return source == ChainSource.OWN && zone.isSigned() && SigningPlan.Denial.of(zone).isPresent();
  }

  @Override
  public boolean isOurs(int type, boolean atApex) {
    return SigningPlan.isOurs(type, atApex);
  }

  @Override
  public List<RRsetEdit> apex(DomainName origin, boolean begins) {
    var edits = new ArrayList<RRsetEdit>();
    for (int type : SigningPlan.KEY_TYPES) {
      var wanted = plan.keys().get(type);
      edits.add(
          wanted == null
              ? RRsetEdit.delete(origin, type)
              : new RRsetEdit(origin, type, wanted.ttlSeconds(), wanted.records()));
    }
    if (begins) {
      edits.add(
          plan.denial() == SigningPlan.Denial.NSEC
              ? RRsetEdit.delete(origin, RrType.NSEC3PARAM)
              : new RRsetEdit(
                  origin, RrType.NSEC3PARAM, 0, List.of(Nsec3Chain.nsec3Param(plan.nsec3()))));
    }
    return edits;
  }

  @Override
  public List<RRsetEdit> complete(
      ZoneVersion base, ZoneVersion next, Collection<DomainName> touched) {
    var denial = SigningPlan.Denial.of(base).orElse(plan.denial());
    return new Edit(Optional.of(base), next, denial).edits(touched);
  }

  @Override
  public List<RRsetEdit> begin(ZoneVersion zone) {
    return new Edit(Optional.empty(), zone, plan.denial()).edits(names(zone));
  }

  private static List<DomainName> names(ZoneVersion zone) {
    var names = new ArrayList<DomainName>();
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      names.add(NodeNames.absolute(node, zone.origin()));
    }
    return names;
  }

  /// The working state for signing one edit.
  private final class Edit {
    private final ZoneVersion next;
    private final DenialChain chain;
    private final DenialChainPatch patch;
    private final Function<DomainName, NameContent> before;
    private final OwnerLookup lookup = new OwnerLookup(hasher);
    private final NodeRRsets rrsets;
    private final Map<DomainName, NameContent> contents = new LinkedHashMap<>();
    private final List<RRsetEdit> edits = new ArrayList<>();
    private final NameSignatures signatures;
    private final boolean begins;
    private final boolean isOptOut;
    private final boolean hasTagCollision =
        KeyData.hasTagCollision(plan.keys().getOrDefault(RrType.DNSKEY, NONE).records());

    /// Prepares to sign one edit.
    ///
    /// @param base the version before the edit, whose NSEC or NSEC3 chain is updated; empty to
    ///   build a new chain
    Edit(Optional<ZoneVersion> base, ZoneVersion next, SigningPlan.Denial denial) {
      this.next = next;
      begins = base.isEmpty();
      isOptOut = denial == SigningPlan.Denial.NSEC3_OPT_OUT;
      signatures = new NameSignatures(next.origin(), plan);
      rrsets = new NodeRRsets(next.origin());
      var nsec3 = base.map(ZoneVersion::nsec3Parameters).orElse(plan.nsec3());
      chain = DenialChain.of(denial, nsec3, base.orElse(next));
      patch = new DenialChainPatch(base.isPresent() ? chain : DenialChainPatch.Chain.NONE);
      before =
          name ->
              NameContent.read(
                  name, base.map(there -> lookup.find(there, name)).orElse(0L), rrsets);
    }

    private NameContent content(DomainName name) {
      return contents.computeIfAbsent(
          name, _ -> NameContent.read(name, lookup.find(next, name), rrsets));
    }

    List<RRsetEdit> edits(Collection<DomainName> touched) {
      var byKey = new TreeMap<byte[], DomainName>(Arrays::compareUnsigned);
      touched.forEach(name -> byKey.put(chain.key(name), name));
      if (isOptOut && !begins) {
        unlinkedAncestors(touched).forEach(name -> byKey.put(chain.key(name), name));
      }
      var bitmaps = new HashMap<DomainName, byte[]>();
      byKey.forEach((key, name) -> {
        var now = content(name);
        boolean wasLink = !begins && chain.hasLink(before.apply(name));
        if (chain.covers(now)) {
          bitmaps.put(chain.owner(key), now.bitmap(chain.type()));
          if (wasLink) {
            patch.keep(key);
          } else {
            patch.insert(key);
          }
        } else if (wasLink) {
          patch.remove(key);
        }
      });
      var links = new HashMap<DomainName, RRsetData>();
      patch
          .links()
          .forEach((key, nextKey) -> {
            var owner = chain.owner(key);
            var bitmap = bitmaps.get(owner);
            links.put(
                owner,
                new RRsetData(
                    next.negativeTtlSeconds(),
                    List.of(chain.data(nextKey, bitmap == null ? bitmapAt(owner) : bitmap))));
          });
      var gone = new HashSet<DomainName>();
      patch.removed().forEach(key -> gone.add(chain.owner(key)));
      gone.forEach(this::content);
      links.keySet().forEach(this::content);
      List.copyOf(contents.values())
          .forEach(name -> {
            var link = links.get(name.owner());
            boolean keepsLink = link == null && !begins && !gone.contains(name.owner());
            sign(
                name,
                keepsLink ? kept(name) : link == null ? Map.of() : Map.of(chain.type(), link));
          });
      return edits;
    }

    /// Returns the empty non-terminals above the edited names that have no NSEC3 record yet, which
    /// is possible in an imported opt-out chain. An empty non-terminal needs an NSEC3 record as
    /// soon as a name below it has such a record (RFC 5155 §7.1).
    private List<DomainName> unlinkedAncestors(Collection<DomainName> touched) {
      var ancestors = new HashSet<DomainName>();
      for (var name : touched) {
        if (chain.covers(content(name))) {
          for (var at = name; !at.equals(next.origin()); ) {
            at = at.parent().orElseThrow();
            ancestors.add(at);
          }
        }
      }
      return ancestors.stream().filter(name -> !chain.hasLink(before.apply(name))).toList();
    }

    /// Returns the name's existing NSEC or NSEC3 record, with its TTL updated to the zone's current
    /// negative TTL (RFC 9077 §3).
    private Map<Integer, RRsetData> kept(NameContent name) {
      var kept = new HashMap<>(name.link());
      kept.replaceAll((_, rrset) -> new RRsetData(next.negativeTtlSeconds(), rrset.records()));
      return kept;
    }

    /// Returns the type bitmap of an existing NSEC or NSEC3 record. The bitmap is reused when only
    /// the record's next owner name changes.
    private byte[] bitmapAt(DomainName owner) {
      var link = content(owner).link().get(chain.type());
      return link == null ? new byte[0] : chain.bitmap(link.records().getFirst());
    }

    /// Adds the edits that update the name's signatures and its NSEC or NSEC3 record.
    ///
    /// @param link the NSEC or NSEC3 RRset that the name must have, by type
    private void sign(NameContent name, Map<Integer, RRsetData> link) {
      name.link().keySet().stream()
          .filter(type -> !link.containsKey(type))
          .forEach(type -> edits.add(RRsetEdit.delete(name.owner(), type)));
      link.forEach((type, rrset) -> {
        if (!rrset.equals(name.link().get(type))) {
          edits.add(new RRsetEdit(name.owner(), type, rrset.ttlSeconds(), rrset.records()));
        }
      });
      var old = name.signatures().getOrDefault(RrType.RRSIG, NONE).records();
      var wanted = signatures.of(mayReuse(old) ? name : name.unsigned(), link);
      if (!isSame(wanted, old)) {
        edits.add(new RRsetEdit(name.owner(), RrType.RRSIG, 0, wanted));
      }
      var notes = next.notes().at(name.owner());
      edits.addAll(new VariantSignatures(signatures).edits(name.owner(), notes, this::mayReuse));
    }

    /// Returns whether existing signatures can be kept. They are matched to keys by key tag, so
    /// they must be replaced if two keys have the same tag.
    private boolean mayReuse(List<byte[]> old) {
      var identities = new HashSet<List<Integer>>();
      return !(begins && source == ChainSource.IMPORTED)
          && !hasTagCollision
          && old.stream()
              .map(each -> List.of(RRsetData.covered(each), (int) each[2], Signature.tag(each)))
              .allMatch(identities::add);
    }

    private static boolean isSame(List<byte[]> signatures, List<byte[]> old) {
      // The arrays are compared by identity.
      return signatures.size() == old.size() && old.containsAll(signatures);
    }
  }
}
