package io.swarmdns.ctl;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds advice by the topics that an invalid command line mentions, such as `ttl` in
/// `--default-ttl`. This covers the guesses that [CommandSuggestions] does not list.
final class TopicHints {
  private static final int HINTS_MAX = 3;

  /// A line that is not indented is a pattern for whole words; the lines below it are the advice.
  /// Specific topics come first.
  private static final String TABLE =
      """
      ttls?|minimum
        to change the TTL of one RRset: swarmctl record set ZONE NAME TYPE --ttl TTL
        to change the TTLs of all existing records, and the default TTL: swarmctl zone set ZONE --ttl TTL
        to change the negative TTL: swarmctl zone set ZONE --negative-ttl TTL
      serial|bump|touch
        every change raises the serial; to see it: swarmctl zone show ZONE
        to set it yourself: swarmctl zone edit ZONE
      contact|e?mail|hostmaster|rname
        to change the contact: swarmctl zone set ZONE --contact ADDRESS
      soa|retry|expire|mname
        to change the SOA record: swarmctl zone edit ZONE
      nsec3\\w*|algo\\w*|ecdsa\\w*|rsa\\w*|ed25519|salt
        first: swarmctl dnssec policy NAME --denial nsec3 --algorithm ALGORITHM
        then: swarmctl zone sign ZONE --policy NAME
      c?ds|digest
        to print the DS record, with a SHA-256 digest: swarmctl dnssec ds ZONE
      roll\\w*|rotate|[zk]sk
        to replace a DNSSEC key: swarmctl dnssec roll --help
      dnssec|sign\\w*|secure
        to sign a zone: swarmctl zone sign ZONE
        to see its keys and its state: swarmctl dnssec status ZONE
      cert\\w*|tls|ssl|acme|expir\\w+
        to see the TLS certificate: swarmctl certificate show
        to obtain one: swarmctl certificate request NAME --accept-terms
      tsig|hmac
        to create a TSIG key: swarmctl key create NAME
      [ai]?xfr|transfers?|acl
        to allow transfers: swarmctl grant transfer ZONE --key KEY (or --from NETWORK)
      slaves?|secondar\\w+|masters?|primar\\w+
        to notify a secondary server: swarmctl secondary add ADDRESS
        to transfer a zone from a primary server: swarmctl zone create ZONE --from ADDRESS
      comments?|notes?|description
        to set a record's comment: swarmctl record comment ZONE NAME TYPE TEXT
        to find comments: swarmctl record search TEXT
      disabled?|enabled?|(de|in)?activ\\w+|suspend|pause
        to stop serving records: swarmctl record disable (or enable) ZONE NAME TYPE
        to see the disabled records: swarmctl record list ZONE
        to stop serving a zone publicly: swarmctl zone set ZONE --private
      replace|renumber|ip|address|old|everywhere|sed
        to replace an address or a target in all zones: swarmctl record replace OLD NEW
      copy|clone|duplicate|template|like
        to copy a zone: swarmctl zone copy FROM TO
      search|find|grep|content|value|filter|match
        to search all zones: swarmctl record search TEXT
      type
        to list one type in a whole zone: swarmctl record list ZONE '' TYPE
        the type follows the name: swarmctl record add ZONE NAME TYPE DATA
      prio\\w*|pref\\w*
        the priority is part of the data: swarmctl record add ZONE @ MX 10 HOST
      health\\w*|ready|alive
        to see the state of the cluster: swarmctl status, or swarmctl doctor
        to monitor the servers behind a name: swarmctl pool --help
      ns|name-?servers?|delegat\\w+
        to set name servers: swarmctl record set ZONE NAME NS HOST...
      backups?|save|dump|snapshot
        to back up the cluster: swarmctl backup setup NAME, and later swarmctl backup now
        to write all zones to files: swarmctl export --help
      file|out|format|bind
        to write a zone file: swarmctl zone export ZONE > FILE
        to load one: swarmctl zone import ZONE FILE
      changes?|changelog|journal|who|since
        to list changes: swarmctl zone history ZONE, or swarmctl audit
      dig|query|resolve
        to see an answer: dig @NODE NAME TYPE, or swarmctl record list ZONE NAME
      """;

  private TopicHints() {}

  /// @param words the arguments that were not understood; names and addresses among them are
  ///   ignored
  static List<String> of(List<String> words) {
    var parts =
        words.stream()
            .map(word -> word.split("=", 2)[0].toLowerCase(Locale.ROOT))
            .filter(word -> word.matches("[\\w-]+"))
            .flatMap(word -> Stream.of(word.split("[-_]", -1)))
            .toList();
    return Stream.of(TABLE.split("\n(?=\\S)", -1))
        .map(topic -> topic.lines().toList())
        .filter(
            topic -> parts.stream().anyMatch(Pattern.compile(topic.getFirst()).asMatchPredicate()))
        .limit(HINTS_MAX)
        .flatMap(topic -> topic.stream().skip(1))
        .toList();
  }
}
