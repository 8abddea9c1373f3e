package io.swarmdns.zone.view;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.steer.NetworkMap;
import io.swarmdns.zone.view.ViewDefinition.Match;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Selects the view for unsigned requests, or for the requests with one TSIG key. Immutable.
public final class ViewSelector {
  private final List<ViewZones> views;

  // For each address, the indexes of the views whose match list accepts the address.
  private final NetworkMap<BitSet> byClient;
  private final NetworkMap<BitSet> byLocalAddress;

  /// An element of a match list, with the index of its view and its position among all elements.
  private record Element(int view, int position, Match match) {}

  ViewSelector(List<ViewDefinition> definitions, Optional<DomainName> key) {
    views = definitions.stream().map(ViewZones::new).toList();
    byClient = compile(definitions.stream().map(ViewDefinition::clients).toList(), key);
    byLocalAddress =
        compile(
            definitions.stream()
                .map(ViewDefinition::localAddresses)
                .map(list -> list.isEmpty() ? List.of(Match.ANY) : list)
                .toList(),
            key);
  }

  private static NetworkMap<BitSet> compile(List<List<Match>> lists, Optional<DomainName> key) {
    var elements = new ArrayList<Element>();
    for (int view = 0; view < lists.size(); view++) {
      for (var match : lists.get(view)) {
        if (match.key().isEmpty() || match.key().equals(key)) {
          elements.add(new Element(view, elements.size(), match));
        }
      }
    }
    return NetworkMap.of(
        elements, element -> element.match().network().stream().toList(), ViewSelector::accepting);
  }

  /// Applies the matching elements from last to first, so that the first of each view decides.
  private static BitSet accepting(List<Element> matching) {
    var accepting = new BitSet();
    matching.stream()
        .sorted(Comparator.comparingInt(Element::position).reversed())
        .forEachOrdered(element -> accepting.set(element.view(), !element.match().isNegated()));
    return accepting;
  }

  /// Returns the first view that matches a request, or the default view. IPv4 addresses are
  /// IPv4-mapped. Does not allocate.
  public ViewZones select(long clientHigh, long clientLow, long localHigh, long localLow) {
    if (views.isEmpty()) {
      return ViewZones.DEFAULT;
    }
    int view = first(byClient.get(clientHigh, clientLow), byLocalAddress.get(localHigh, localLow));
    return view < 0 ? ViewZones.DEFAULT : views.get(view);
  }

  private static int first(BitSet ofClient, BitSet ofLocalAddress) {
    int view = ofClient.nextSetBit(0);
    while (view >= 0 && !ofLocalAddress.get(view)) {
      view = ofClient.nextSetBit(view + 1);
    }
    return view;
  }

  /// Adds the views that match some request to `matching`, and the views that are the first match
  /// for some request to `selected`.
  void collect(BitSet matching, BitSet selected) {
    for (var ofClient : byClient.values()) {
      for (var ofLocalAddress : byLocalAddress.values()) {
        var both = (BitSet) ofClient.clone();
        both.and(ofLocalAddress);
        matching.or(both);
        both.stream().findFirst().ifPresent(selected::set);
      }
    }
  }
}
