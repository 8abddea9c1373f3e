package io.swarmdns.ctl.grant;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.proto.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// Which records a grant for updates is about.
final class UpdateGrantOptions {
  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Updates: of this name alone, relative to the zone or in full.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--below",
      paramLabel = "NAME",
      description = "Updates: of this name and all below it (BIND: subdomain).")
  private List<String> trees = new ArrayList<>();

  @Option(
      names = "--self",
      description = "Updates: of the name that the signing key has (BIND: self).")
  private boolean self;

  @Option(
      names = "--self-below",
      description = "Updates: of the signing key's name and all below it (BIND: selfsub).")
  private boolean selfBelow;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      split = ",",
      description = "Updates: of this type, such as TXT; several times: of one of them.")
  private List<String> types = new ArrayList<>();

  /// Whether each key has names of its own, so that nobody need say whose.
  boolean usesKeyName() {
    return self || selfBelow;
  }

  void check(GrantVerb verb) {
    boolean areThere =
        usesKeyName() || Stream.of(names, trees, types).anyMatch(each -> !each.isEmpty());
    if (areThere && verb != GrantVerb.update) {
      throw CommandFailure.usage(
          "--name, --below, --self, --self-below and --type are for updates");
    }
    if (usesKeyName() && !(names.isEmpty() && trees.isEmpty())) {
      throw CommandFailure.usage(
          "--self is for no other names than the key's: make two grants, or name the --key");
    }
  }

  /// @param zones that are granted, absolute
  void add(Grant.Builder grant, List<String> zones) {
    grant
        .addAllNames(names.stream().map(name -> NameArguments.within(name, zones)).toList())
        .addAllTrees(trees.stream().map(name -> NameArguments.within(name, zones)).toList())
        .setKeyName(self)
        .setKeyTree(selfBelow)
        .addAllTypes(types);
  }
}
