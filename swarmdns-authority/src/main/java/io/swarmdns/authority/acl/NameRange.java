package io.swarmdns.authority.acl;

import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Names that an update may change.
sealed interface NameRange {
  /// This name alone. `*.example.org` is the wildcard, not the names that it answers for.
  record Exactly(DomainName name) implements NameRange {
    @Override
    public String toString() {
      return name.toString();
    }
  }

  record AtOrBelow(DomainName name) implements NameRange {
    @Override
    public String toString() {
      return name + " and all below";
    }
  }

  /// Names that depend on the key that a request is signed with.
  enum KeyRelative implements NameRange {
    SELF("the key's own name"),
    AT_OR_BELOW("the key's own name and all below");

    private final String description;

    KeyRelative(String description) {
      this.description = description;
    }

    @Override
    public String toString() {
      return description;
    }
  }

  /// Every range that a name is in.
  ///
  /// @param key that signs
  static List<NameRange> containing(DomainName owner, Optional<DomainName> key) {
    var ranges = new ArrayList<NameRange>();
    ranges.add(new Exactly(owner));
    for (var name = Optional.of(owner); name.isPresent(); name = name.get().parent()) {
      ranges.add(new AtOrBelow(name.get()));
    }
    if (key.filter(owner::equals).isPresent()) {
      ranges.add(KeyRelative.SELF);
    }
    if (key.filter(owner::isAtOrBelow).isPresent()) {
      ranges.add(KeyRelative.AT_OR_BELOW);
    }
    return ranges;
  }
}
