package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.ZoneSigning;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The next rollover step that the status output announced for a zone. The simulation checks that
/// the step happens as announced.
///
/// @param atMillis the announced time; 0 if the step has no fixed time, for example because it
///   waits for an operator
record AnnouncedStep(String text, long atMillis) {
  private static final Pattern KEY = Pattern.compile("key (\\d+)");

  static AnnouncedStep of(ZoneSigning report) {
    return new AnnouncedStep(report.getNext(), report.getNextMillis());
  }

  /// Whether the announced step has happened. Recognizes the step by the text of [RolloverStep].
  ///
  /// @param now the zone's signing state after the step
  boolean hasHappened(SignedZone now) {
    if (text.startsWith("the old DS records will have expired")) {
      return now.getStripping();
    }
    var named = KEY.matcher(text);
    if (!named.find()) {
      return false;
    }
    int tag = Integer.parseInt(named.group(1));
    var key = now.getKeysList().stream().filter(each -> ZoneKeys.tag(each) == tag).findAny();
    return switch (text.substring(named.end())) {
      case " will be ready for a DS record at your registrar" -> is(key, ZoneKeys::needsDs);
      case " will be published in the DNSKEY RRset" -> is(key, ZoneKeys::isPublished);
      case " will start signing the zone" -> is(key, ZoneKeys::signsZone);
      case " will stop signing the DNSKEY RRset" -> key.filter(ZoneKeys::signsKeys).isEmpty();
      case " will be removed", " and its signatures will be removed" -> key.isEmpty();
      default -> false;
    };
  }

  private static boolean is(Optional<SigningKey> key, Predicate<SigningKey> what) {
    return key.filter(what).isPresent();
  }
}
