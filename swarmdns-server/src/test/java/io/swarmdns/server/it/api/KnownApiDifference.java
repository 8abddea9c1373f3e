package io.swarmdns.server.it.api;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The intended differences from PowerDNS that random requests can show. `docs/reference/api.md`
/// lists them.
enum KnownApiDifference {
  /// Records that BIND, Knot DNS or NSD would reject in a zone transfer.
  REJECTED_BY_SECONDARIES("", "20[14]", "422.*(DNAME|wildcard|secondary servers that run)"),
  /// PowerDNS accepts a second CNAME record through EXTEND.
  SECOND_CNAME("'CNAME','changetype':'EXTEND'", "204", "422.*CNAME"),
  /// Disabled records are not served, so they conflict with nothing.
  DISABLED_CONFLICT(
      "'disabled':true", "422.*(Conflicts|only one|more than one|Cannot have both)", "204|422"),
  /// PowerDNS drops the disabled records of the RRset.
  EXTEND_KEEPS_DISABLED("GET .* after .*(EXTEND|PRUNE)", "200", "disabled=true"),
  /// PowerDNS looks for conflicts even if the replacement has no records.
  EMPTY_REPLACEMENT("'records':\\[]", "422", "20[14]"),
  /// PowerDNS serves DS and NS records even if their name is below a delegation.
  BELOW_DELEGATION("query x\\.sub", "NOERROR", "aa=false \\[sub\\."),
  PRUNE_REMOVES_DISABLED("GET .* after .*PRUNE", "disabled=true", "200"),
  /// PowerDNS keeps the parameters when the last key is deleted.
  NSEC3PARAM_RESET(
      "/metadata$|after POST .*/cryptokeys",
      "NSEC3PARAM|nsec3param=\"1",
      "^(?!.*(NSEC3PARAM|nsec3param=\"1))"),
  FIRST_OF_SEVERAL_ERRORS("changetype.*changetype", "422", "422"),
  PLACEHOLDER_IN_DNS("query \\S+ NS", "NOERROR", "placeholder");

  private final Pattern request;
  private final Pattern theirs;
  private final Pattern ours;

  KnownApiDifference(String request, String theirs, String ours) {
    this.request = Pattern.compile(request);
    this.theirs = Pattern.compile(theirs);
    this.ours = Pattern.compile(ours);
  }

  static Optional<KnownApiDifference> of(String request, String theirs, String ours) {
    return Stream.of(values())
        .filter(known -> known.request.matcher(request).find())
        .filter(known -> known.theirs.matcher(theirs).find() && known.ours.matcher(ours).find())
        .findFirst();
  }
}
