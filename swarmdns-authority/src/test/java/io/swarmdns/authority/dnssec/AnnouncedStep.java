package io.swarmdns.authority.dnssec;

import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.ZoneSigning;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// What people were told to happen next to a zone's keys, which is to come true.
///
/// @param atMillis 0: not before somebody does something
record AnnouncedStep(String text, long atMillis) {
  private static final Pattern KEY = Pattern.compile("key (\\d+)");

  static AnnouncedStep of(ZoneSigning report) {
    return new AnnouncedStep(report.getNext(), report.getNextMillis());
  }

  /// Whether this is what has happened.
  ///
  /// @param now after it
  boolean hasHappened(SignedZone now) {
    if (text.startsWith("the signatures go")) {
      return now.getStripping();
    }
    var named = KEY.matcher(text);
    if (!named.find()) {
      return false;
    }
    int tag = Integer.parseInt(named.group(1));
    var key = now.getKeysList().stream().filter(each -> ZoneKeys.tag(each) == tag).findAny();
    return text.startsWith("the parent is to lead to")
        ? is(key, ZoneKeys::needsDs)
        : switch (text.substring(named.end())) {
          case " is shown to resolvers" -> is(key, ZoneKeys::isPublished);
          case " signs the zone" -> is(key, ZoneKeys::signsZone);
          case " signs the keys no more" -> key.filter(ZoneKeys::signsKeys).isEmpty();
          case " goes", " goes with its signatures" -> key.isEmpty();
          default -> false;
        };
  }

  private static boolean is(Optional<SigningKey> key, Predicate<SigningKey> what) {
    return key.filter(what).isPresent();
  }
}
