package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the SPF (RFC 7208) and DMARC (RFC 9989) records of one name, without looking up other
/// names.
record MailPolicyChecks(DomainName owner, Findings findings) {

  private static final String MACRO = "%\\{[slodiphv]\\d{0,3}r?[-.+,/_=]{0,7}}|%[%_-]";

  /// Ends in a macro or in a top-level label (RFC 7208 §7.1).
  private static final String DOMAIN =
      "(%1$s|[!-$&-~]){0,255}(%1$s|\\.(?=[0-9-]*[a-z])[a-z0-9-]{1,63}\\.?)".formatted(MACRO);

  private static final String LENGTHS = "(/([12]?\\d|3[0-2]))?(//(\\d\\d?|1[01]\\d|12[0-8]))?";
  static final Pattern LOOKUP_TERM =
      Pattern.compile(
          "[-+?~]?((include|exists):%1$s|ptr(:%1$s)?|(a|mx)(:%1$s)?%2$s)|redirect=%1$s"
              .formatted(DOMAIN, LENGTHS));
  private static final Pattern NETWORK_TERM =
      Pattern.compile(
          "[-+?~]?ip(?:4:((?:(?!0\\d)\\d{1,3}\\.){3}(?!0\\d)\\d{1,3})|6:([0-9a-f]*:[0-9a-f:.]+))(?:/(\\d{1,3}))?");
  private static final Pattern OTHER_TERM =
      Pattern.compile(
          "[-+?~]?all|exp="
              + DOMAIN
              + "|(?!redirect=|exp=|include=|ip[46]=|v=)[a-z][\\w.-]*=[!-~]*");

  private static final String POLICY = "none|quarantine|reject";
  private static final String URI = "mailto:[^@\\s,]+@[^@\\s,]+|https?://[^\\s,]+";
  private static final Map<String, String> DMARC_VALUES =
      Map.of(
          "p",
          POLICY,
          "sp",
          POLICY,
          "np",
          POLICY,
          "adkim",
          "[rs]",
          "aspf",
          "[rs]",
          "t",
          "[yn]",
          "psd",
          "[ynu]",
          "fo",
          "[01ds](\\s*:\\s*[01ds]){0,3}",
          "rua",
          URI,
          "ruf",
          URI);

  static boolean isDmarc(String text) {
    return text.matches("(?is)\\W*v\\s*=\\s*dmarc.*");
  }

  void check(List<String> texts) {
    var spf = texts.stream().filter(text -> text.matches("(?is)\\W*v\\s*=\\s*spf1.*")).toList();
    var dmarc = texts.stream().filter(MailPolicyChecks::isDmarc).toList();
    if (spf.size() > 1) {
      error(NodeChecks.SEVERAL_SPF, "merge them into one record; see RFC 7208 §4.5");
    }
    if (dmarc.size() > 1) {
      error(
          "the name has " + dmarc.size() + " DMARC records, so receivers use none of them",
          "keep one record; see RFC 9989");
    }
    spf.forEach(text ->
        spfProblem(text).ifPresent(problem -> error("the SPF record " + problem, "see RFC 7208")));
    dmarc.forEach(text ->
        dmarcProblem(text)
            .ifPresent(problem -> error("the DMARC record " + problem, "see RFC 9989")));
    if (!dmarc.isEmpty() && owner.toString().startsWith("dmarc.")) {
      findings.warning(
          owner,
          RrType.TXT,
          "receivers look for the DMARC record at _" + owner,
          "rename it, unless it is the target of a CNAME record");
    }
    if (dmarc.isEmpty() && owner.toString().startsWith("_dmarc.")) {
      error("no record starts with v=DMARC1", "see RFC 9989");
    }
  }

  private void error(String message, String advice) {
    findings.error(owner, RrType.TXT, 1, message, advice);
  }

  private static Optional<String> spfProblem(String text) {
    var terms = List.of(text.toLowerCase(Locale.ROOT).stripTrailing().split(" +", -1));
    if (!terms.getFirst().equals("v=spf1")) {
      return Optional.of(
          "does not start with v=spf1 and a space; separate strings are joined without spaces");
    }
    if (SpfRecord.parse(text).lookups() > SpfRecord.LOOKUPS_MAX) {
      return Optional.of("needs more than " + SpfRecord.LOOKUPS_MAX + " DNS lookups");
    }
    if (Stream.of("redirect=", "exp=")
        .anyMatch(name -> terms.stream().filter(term -> term.startsWith(name)).count() > 1)) {
      return Optional.of("repeats the modifier redirect or exp");
    }
    return terms.stream()
        .skip(1)
        .filter(term -> !isTerm(term))
        .findFirst()
        .map("has the invalid term '%.80s'"::formatted);
  }

  private static boolean isTerm(String term) {
    var network = NETWORK_TERM.matcher(term);
    if (!network.matches()) {
      return LOOKUP_TERM.matcher(term).matches() || OTHER_TERM.matcher(term).matches();
    }
    boolean isIpv4 = network.group(1) != null;
    try {
      var _ = InetAddress.ofLiteral(network.group(isIpv4 ? 1 : 2));
      return network.group(3) == null || Integer.parseInt(network.group(3)) <= (isIpv4 ? 32 : 128);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /// Every tag but the version is optional, and receivers ignore unknown and obsolete tags.
  private static Optional<String> dmarcProblem(String text) {
    if (!text.matches("(?s)[vV]\\s*=\\s*DMARC1\\s*(;.*)?")) {
      return Optional.of("does not start with v=DMARC1 and a semicolon");
    }
    var tags = new HashSet<String>();
    for (var part :
        Stream.of(text.toLowerCase(Locale.ROOT).split(";", -1))
            .map(String::strip)
            .filter(part -> !part.isEmpty())
            .toList()) {
      var tag = part.split("\\s*=\\s*", 2);
      if (tag.length == 2 && lacksMailto(tag[0], tag[1])) {
        return Optional.of(
            "has the invalid tag '%.80s': mailto: is missing before an address, as in %s=mailto:dmarc@example.org"
                .formatted(part, tag[0]));
      }
      if (tag.length < 2
          || !tag[0].matches("\\w+")
          || !tags.add(tag[0])
          || !isValue(tag[0], tag[1])) {
        return Optional.of("has the invalid or repeated tag '%.80s'".formatted(part));
      }
    }
    return Optional.empty();
  }

  private static boolean lacksMailto(String tag, String value) {
    return URI.equals(DMARC_VALUES.get(tag))
        && Stream.of(value.split(",", -1)).anyMatch(uri -> uri.contains("@") && !uri.contains(":"));
  }

  private static boolean isValue(String tag, String value) {
    var pattern = DMARC_VALUES.getOrDefault(tag, ".*");
    return (pattern.equals(URI) ? Stream.of(value.split(",", -1)) : Stream.of(value))
        .allMatch(each -> each.strip().matches(pattern));
  }
}
