package io.swarmdns.ctl.bulk;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.connect.ZoneListPager;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.DecodedText;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ListZonesRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// The `--zones` option, which replaces a command's ZONE argument with many zones.
public final class ZonesOption {
  private static final int PAGE_SIZE = 5_000;
  private static final Pattern NAME = Pattern.compile("[^\\s,;\"'*?]+");

  @Option(
      names = "--zones",
      paramLabel = "FILE|PATTERN",
      description =
          "Operate on many zones; replaces the ZONE argument. Give a file"
              + " with one zone name per line (- for standard input), or a"
              + " quoted pattern with * or ?, such as '*.example'. A pattern matches in one view only.")
  private @Nullable String fileOrPattern;

  /// Inserts a placeholder for the ZONE argument, so that the following arguments keep their
  /// positions.
  public static final class ZonePlaceholder implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // required by picocli's method signature
    public boolean preprocess(
        Stack<String> arguments,
        CommandSpec command,
        @Nullable ArgSpec none,
        Map<String, Object> info) {
      if (arguments.reversed().stream()
          .takeWhile(word -> !word.equals("--"))
          .anyMatch(word -> word.matches("--(zones|all)(=.*)?"))) {
        arguments.push("*");
      }
      return false;
    }
  }

  public boolean isGiven() {
    return fileOrPattern != null;
  }

  /// Returns the distinct IDs of the selected zones. Without the option, all zones of the view are
  /// selected. A pattern matches the zones of one view only, but a file may name several views.
  public List<String> zones(CommandSession session, ViewOption view)
      throws InterruptedException, IOException {
    if (fileOrPattern == null) {
      return matching(session, id("*", view));
    }
    boolean isPattern = fileOrPattern.contains("*") || fileOrPattern.contains("?");
    var zones =
        isPattern ? matching(session, id(fileOrPattern, view)) : readList(fileOrPattern, view);
    if (zones.isEmpty()) {
      throw CommandFailure.refused(
          isPattern
              ? "no zone matches "
                  + fileOrPattern
                  + (view.isGiven() ? " in view " + view.name() : "")
              : fileOrPattern + " contains no zone names");
    }
    return zones;
  }

  private static String id(String name, ViewOption view) {
    return view.zone(
        ZoneOrigins.inView(
            ZoneOrigins.canonical(ZoneOrigins.origin(name)), ZoneOrigins.view(name)));
  }

  private static List<String> matching(CommandSession session, String pattern)
      throws InterruptedException {
    var matches =
        Pattern.compile(
                Pattern.quote(ZoneOrigins.origin(pattern))
                    .replaceAll("\\*+", "\\\\E.*\\\\Q")
                    .replace("?", "\\E.\\Q"),
                Pattern.CASE_INSENSITIVE)
            .asMatchPredicate();
    String view = ZoneOrigins.view(pattern);
    var zones = new ArrayList<String>();
    var otherViews = new TreeSet<String>();
    ZoneListPager.read(
        session.cluster(),
        ListZonesRequest.newBuilder().setPageSize(PAGE_SIZE),
        page -> {
          for (var zone : page) {
            String id = zone.getOrigin();
            if (!matches.test(ZoneOrigins.origin(id))) {
              continue;
            }
            if (ZoneOrigins.view(id).equals(view)) {
              zones.add(id);
            } else {
              otherViews.add(ZoneOrigins.view(id));
            }
          }
          return true;
        });
    if (view.isEmpty() && !otherViews.isEmpty()) {
      session
          .terminal()
          .err()
          .println(
              "swarmctl: zones in these views are selected only with --view: "
                  + Printable.of(String.join(", ", otherViews)));
    }
    return zones;
  }

  private static List<String> readList(String file, ViewOption view) throws IOException {
    var zones = new LinkedHashSet<String>();
    var lines = text(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      var name =
          lines.get(i).replaceAll("[\\h\\uFEFF]", " ").replaceFirst("(^| )[#;].*", "").strip();
      if (NAME.matcher(name).matches()) {
        zones.add(id(DecodedText.require(name, file + ":" + (i + 1)), view));
      } else if (!name.isEmpty()) {
        throw CommandFailure.usage(
            "%s:%d: invalid line '%s'; expected one zone name per line"
                .formatted(file, i + 1, Printable.of(name)));
      }
    }
    return List.copyOf(zones);
  }

  private static String text(String file) throws IOException {
    if (!file.equals(StandardInput.ARGUMENT)
        && (!Files.exists(Path.of(file)) || Files.isDirectory(Path.of(file)))) {
      throw CommandFailure.usage(
          "--zones " + file + ": no such file; a pattern must contain * or ? and be quoted");
    }
    return StandardInput.text(file);
  }
}
