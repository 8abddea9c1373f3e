package io.swarmdns.zone.check;

import io.swarmdns.zone.name.AsciiNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTable;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Repeats the checks of the zone file reader and of typed input on a stored zone, as far as the
/// stored records still show the mistake.
public final class StoredZoneChecks {
  private static final int NULL_MX_BYTES = 3;
  private static final String QUOTES = "\u201c\u201d\u201e\u201f\u00ab\u00bb";

  /// The number of errors, and of warnings, at which one of the checks stops.
  private static final int FINDINGS_MAX = 10_000;

  /// A stored zone is served despite its errors, like a file with `$ALLOW-ERRORS`.
  private final Findings ofLoader = new Findings(_ -> true, FINDINGS_MAX);

  private final Findings ofReader = newFindings();

  /// The findings that loading a zone file does not report.
  private final Findings ofPosition = newFindings();

  private final Findings mail = newFindings();
  private final MissingDots missingDots;
  private final Set<DomainName> nameServers = new HashSet<>();

  /// The names whose addresses are served only if they are glue, with one of their types.
  private final Map<DomainName, Integer> occludedHosts = new TreeMap<>();

  /// @param ofMail the findings about SPF and DMARC records
  /// @param ofZoneFile the findings of both lists that loading the zone from a file also reports
  /// @param hasMore whether findings were omitted because there are too many
  public record Result(
      List<Finding> ofRecords, List<Finding> ofMail, Set<Finding> ofZoneFile, boolean hasMore) {}

  private StoredZoneChecks(DomainName origin) {
    missingDots = new MissingDots(origin);
  }

  private static Findings newFindings() {
    return new Findings(_ -> false, FINDINGS_MAX);
  }

  /// Checks all names. The caller must keep the version alive.
  public static Result of(ZoneVersion zone, Instant now, NameHash hasher) {
    var checks = new StoredZoneChecks(zone.origin());
    ZoneChecks.ofSavedZone(zone, now, hasher, checks.ofLoader);
    var reader = new NodeRRsets(zone.origin());
    var lookup = new OwnerLookup(hasher);
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      checks.checkNode(zone, node, reader, lookup);
    }
    return checks.result();
  }

  /// Checks some names of a zone, except for signatures and NSEC chains. An address counts as glue
  /// only if the names include its NS RRset. The caller must keep the version alive.
  public static Result at(ZoneVersion zone, Collection<DomainName> names, NameHash hasher) {
    var checks = new StoredZoneChecks(zone.origin());
    var loader = new ZoneChecks(hasher);
    loader.warningsAt(zone, names, checks.ofLoader);
    loader.sourceErrorsAt(zone, names, checks.ofLoader);
    if (names.contains(zone.origin())) {
      ApexChecks.soaWarnings(new CheckedNode(zone.origin()).at(zone.apex()), checks.ofLoader);
    }
    var reader = new NodeRRsets(zone.origin());
    var lookup = new OwnerLookup(hasher);
    for (var name : names) {
      long node = lookup.find(zone, name);
      if (node != 0) {
        checks.checkNode(zone, node, reader, lookup);
      }
    }
    return checks.result();
  }

  private void checkNode(ZoneVersion zone, long node, NodeRRsets reader, OwnerLookup lookup) {
    reader.read(node);
    var owner = NodeNames.absolute(node, zone.origin());
    var servers = reader.ofType(RrType.NS);
    if (OwnerNode.isOccluded(node)) {
      Stream.of(RrType.A, RrType.AAAA)
          .filter(type -> OwnerNode.rrset(node, type) != 0)
          .forEach(type -> occludedHosts.putIfAbsent(owner, type));
    } else if (reader.count() > 0) {
      checkWildcard(zone, lookup, owner);
      for (byte[] rdata : servers == null ? List.<byte[]>of() : servers.records()) {
        nameServers.add(DomainName.ofWire(rdata, 0, rdata.length));
      }
    }
    for (int i = 0; i < reader.count(); i++) {
      if (reader.type(i) != RrType.RRSIG && reader.type(i) != RrType.NSEC) {
        check(owner, reader.type(i), reader.data(i).records());
      }
    }
  }

  private Result result() {
    occludedHosts.keySet().removeAll(nameServers);
    occludedHosts.forEach((owner, type) ->
        ofPosition.warning(
            owner,
            type,
            "the address is hidden by a delegation or a DNAME record, and is not glue",
            "move or delete the record"));
    // An import only warns about several SPF records, which are an error here.
    Predicate<Finding> isSeveralSpf = each -> each.message().equals(NodeChecks.SEVERAL_SPF);
    var ofRecords = new ArrayList<>(ofLoader.list());
    ofRecords.removeIf(isSeveralSpf);
    ofRecords.addAll(ofReader.list());
    var ofZoneFile = new HashSet<>(ofRecords);
    // An import does not check the names below a delegation.
    var checked =
        ofLoader.list().stream()
            .filter(isSeveralSpf)
            .map(Finding::owner)
            .collect(Collectors.toSet());
    mail.list().stream()
        .filter(isSeveralSpf.and(each -> checked.contains(each.owner())))
        .forEach(ofZoneFile::add);
    ofRecords.addAll(ofPosition.list());
    boolean hasMore =
        Stream.of(ofLoader, ofReader, ofPosition, mail).anyMatch(Findings::hasOmitted);
    return new Result(ofRecords, mail.list(), ofZoneFile, hasMore);
  }

  /// Returns the names to which a TXT record refers if it is an SPF record.
  public static Stream<DomainName> spfTargets(byte[] rdata) {
    return SpfRecord.requiredTargets(text(rdata));
  }

  /// Whether a TXT record is meant as a DMARC record.
  public static boolean isDmarc(byte[] rdata) {
    return MailPolicyChecks.isDmarc(text(rdata));
  }

  /// A name such as `_443._tcp.www` makes `www` an empty non-terminal, which no wildcard matches
  /// (RFC 4592 §2.2.2).
  private void checkWildcard(ZoneVersion zone, OwnerLookup lookup, DomainName owner) {
    var host =
        owner.upwards().filter(name -> !name.toString().startsWith("_")).findFirst().orElseThrow();
    if (host.equals(owner) || zone.origin().isAtOrBelow(host)) {
      return;
    }
    long node = lookup.find(zone, host);
    var wildcard =
        DomainName.parse(
            host.parent()
                .filter(parent -> !parent.equals(DomainName.ROOT))
                .map(parent -> "*." + parent)
                .orElse("*."));
    // The records of an ALIAS appear only after the commit.
    boolean isEmpty =
        (node == 0 || OwnerNode.rrsetCount(node) == 0) && SourceRecord.at(zone, host).isEmpty();
    if (isEmpty
        && (lookup.find(zone, wildcard) != 0 || SourceRecord.at(zone, wildcard).isPresent())) {
      ofPosition.warning(
          host,
          RrType.A,
          "the name does not match " + wildcard + ", because " + owner + " exists",
          "give it its own records if it is used");
    }
  }

  private void check(DomainName owner, int type, List<byte[]> rrset) {
    if (missingDots.isIn(owner)) {
      ofReader.warning(
          owner,
          type,
          "the name ends in the zone's name twice",
          "a trailing dot was probably missing; rename it to "
              + missingDots.intendedName(owner.wire(), 0));
    }
    for (byte[] rdata : rrset) {
      int at = missingDots.in(RecordTable.form(type), rdata, 0, rdata.length);
      if (at >= 0) {
        ofReader.warning(
            owner,
            type,
            ByteBuffer.wrap(rdata),
            1,
            "the target ends in the zone's name twice",
            "write it with a trailing dot: " + missingDots.intendedName(rdata, at));
      }
    }
    if (type == RrType.MX
        && rrset.size() > 1
        && rrset.stream().anyMatch(rdata -> rdata.length == NULL_MX_BYTES)) {
      mail.error(
          owner,
          type,
          1,
          "the name has a null MX record and other MX records",
          "keep only one kind; see RFC 7505 §3");
    }
    if (type == RrType.TXT) {
      var texts = rrset.stream().map(StoredZoneChecks::text).toList();
      texts.forEach(text -> checkText(owner, text));
      new MailPolicyChecks(owner, mail).check(texts);
    }
  }

  private void checkText(DomainName owner, String text) {
    text.codePoints()
        .filter(c -> AsciiNames.isInvisible(c) || QUOTES.indexOf(c) >= 0)
        .findFirst()
        .ifPresent(c ->
            ofReader.warning(
                owner,
                RrType.TXT,
                "the text contains the unusual character " + AsciiNames.named(c),
                "remove it unless it is intended"));
    if (text.matches("(?s)v=DKIM1;?|\\(\\s*v=DKIM.*")) {
      ofReader.warning(
          owner,
          RrType.TXT,
          "the DKIM record is cut off or has parentheses in its text",
          "enclose the whole text in quotes");
    }
  }

  /// Joins the character strings of a record (RFC 7208 §3.3).
  public static String text(byte[] rdata) {
    var text = new ByteArrayOutputStream();
    for (int at = 0; at < rdata.length; at += 1 + (rdata[at] & 0xff)) {
      text.write(rdata, at + 1, Math.min(rdata[at] & 0xff, rdata.length - at - 1));
    }
    return text.toString(StandardCharsets.UTF_8);
  }
}
