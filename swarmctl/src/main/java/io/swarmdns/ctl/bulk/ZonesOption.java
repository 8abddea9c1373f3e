package io.swarmdns.ctl.bulk;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.TextFileDecoder;
import io.swarmdns.ctl.connect.ZoneListPager;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// `--zones`: many zones in the place of a command's ZONE.
public final class ZonesOption {
  private static final int PAGE_SIZE = 5_000;
  private static final Pattern NAME = Pattern.compile("[^\\s,;\"'*?\\x00\\uFFFD]+");

  @Option(
      names = "--zones",
      paramLabel = "FILE|PATTERN",
      description =
          "In the place of ZONE: those of a file with a name on each line (-: standard input), or of a pattern such as '*.example' or '*'.")
  private @Nullable String fileOrPattern;

  /// Fills the place of ZONE, so that the arguments behind it keep theirs.
  public static final class ZonePlaceholder implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // picocli's signature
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

  /// Absolute, each once; without the option all that there are.
  public List<String> zones(CommandSession session) throws InterruptedException, IOException {
    if (fileOrPattern == null) {
      return matching(session, "*");
    }
    boolean isPattern = fileOrPattern.contains("*") || fileOrPattern.contains("?");
    var zones = isPattern ? matching(session, fileOrPattern) : readList(fileOrPattern);
    if (zones.isEmpty()) {
      throw CommandFailure.refused(
          isPattern ? "no zone matches " + fileOrPattern : fileOrPattern + " names no zone");
    }
    return zones;
  }

  private static List<String> matching(CommandSession session, String pattern)
      throws InterruptedException {
    var matches =
        Pattern.compile(
                Pattern.quote(ZoneOrigins.canonical(pattern))
                    .replaceAll("\\*+", "\\\\E.*\\\\Q")
                    .replace("?", "\\E.\\Q"),
                Pattern.CASE_INSENSITIVE)
            .asMatchPredicate();
    var zones = new ArrayList<String>();
    ZoneListPager.read(
        session.cluster(),
        ListZonesRequest.newBuilder().setPageSize(PAGE_SIZE),
        page -> {
          page.stream().map(ZoneInfo::getOrigin).filter(matches).forEach(zones::add);
          return true;
        });
    return zones;
  }

  private static List<String> readList(String file) throws IOException {
    var zones = new LinkedHashSet<String>();
    var lines = text(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      var name =
          lines.get(i).replaceAll("[\\h\\uFEFF]", " ").replaceFirst("(^| )[#;].*", "").strip();
      if (NAME.matcher(name).matches()) {
        zones.add(ZoneOrigins.canonical(name));
      } else if (!name.isEmpty()) {
        throw CommandFailure.usage(
            "%s:%d: '%s' is not one zone's name, in UTF-8"
                .formatted(file, i + 1, Printable.of(name)));
      }
    }
    return List.copyOf(zones);
  }

  private static String text(String file) throws IOException {
    if (!file.equals(StandardInput.ARGUMENT)
        && (!Files.exists(Path.of(file)) || Files.isDirectory(Path.of(file)))) {
      throw CommandFailure.usage(
          "--zones " + file + ": no such file; a pattern has * or ?, and stands in quotes");
    }
    byte[] bytes =
        file.equals(StandardInput.ARGUMENT)
            ? System.in.readAllBytes()
            : Files.readAllBytes(Path.of(file));
    return TextFileDecoder.decode(bytes);
  }
}
