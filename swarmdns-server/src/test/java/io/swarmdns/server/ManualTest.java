package io.swarmdns.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the links in the READMEs and the manual, both in the checkout and in the archive.
class ManualTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path ASSEMBLY = ROOT.resolve("swarmdns-dist/src/assembly.xml");
  private static final Path ARCHIVE_README = ROOT.resolve("swarmdns-dist/src/README.md");
  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
  private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|`[^`\n]*`");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
  private static final Pattern CLASS_NAME =
      Pattern.compile("`([A-Z][a-z]+[A-Z]\\w*|[A-Z]{2}\\w*[a-z]\\w*)`");

  @Test
  void linksResolveInTheCheckoutAndTheArchive() throws IOException {
    var inArchive = inArchive();
    List<String> dead = new ArrayList<>();
    for (var page : pages()) {
      dead.addAll(deadLinks(page, page, inArchive));
    }
    assertEquals(List.of(), dead);
  }

  @Test
  void linksOfUnshippedPagesResolveInTheCheckout() throws IOException {
    for (var name : List.of("README.md", "CONTRIBUTING.md")) {
      var page = ROOT.resolve(name);
      assertEquals(List.of(), deadLinks(page, page, _ -> true));
    }
  }

  @Test
  void linksOfTheArchiveReadmeResolveInTheArchive() throws IOException {
    assertEquals(List.of(), deadLinks(ARCHIVE_README, ROOT.resolve("README.md"), inArchive()));
  }

  @Test
  void theArchiveReadmeDoesNotMentionScripts() throws IOException {
    assertFalse(Files.readString(ARCHIVE_README).contains("scripts/"));
  }

  /// The pages name classes without linking to them, because the archive has no sources.
  @Test
  void classesNamedInTheArchitectureAndDecisionsExist() throws IOException {
    Set<String> classes = new TreeSet<>();
    try (var modules = Files.newDirectoryStream(ROOT, "{swarm,quantum}*")) {
      for (var module : modules) {
        try (var files = Files.walk(module.resolve("src"))) {
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".java"))
              .forEach(name -> classes.add(name.substring(0, name.length() - ".java".length())));
        }
      }
    }
    for (var page : List.of("docs/architecture.md", "docs/decisions.md")) {
      var named =
          CLASS_NAME
              .matcher(Files.readString(ROOT.resolve(page)))
              .results()
              .map(match -> match.group(1))
              .collect(Collectors.toCollection(TreeSet::new));
      assertTrue(named.size() > 100, "too few classes are found in " + page + ": " + named);
      named.removeAll(classes);
      assertEquals(Set.of(), named, page);
    }
  }

  /// Returns a description of each broken link in a page.
  ///
  /// @param location the path against which the page's relative links are resolved
  /// @param isAvailable tests whether readers of the page have the link's target
  private static List<String> deadLinks(Path page, Path location, Predicate<Path> isAvailable)
      throws IOException {
    List<String> dead = new ArrayList<>();
    var link = LINK.matcher(withoutCode(page));
    while (link.find()) {
      var target =
          link.group(1).isEmpty() ? page : location.resolveSibling(link.group(1)).normalize();
      String from = ROOT.relativize(page) + ": " + link.group();
      if (!Files.exists(target)) {
        dead.add(from + " refers to a missing file");
      } else if (!target.equals(page) && !isAvailable.test(target)) {
        dead.add(from + " is not in the archive; write its name without a link");
      } else if (link.group(2) != null && !anchors(target).contains(link.group(2))) {
        dead.add(from + " refers to a missing heading");
      }
    }
    return dead;
  }

  private static Predicate<Path> inArchive() throws IOException {
    var shipped = shipped();
    return file -> shipped.stream().anyMatch(ROOT.relativize(file)::startsWith);
  }

  private static List<Path> pages() throws IOException {
    try (var docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of(ROOT.resolve("CHANGELOG.md"), ROOT.resolve("SECURITY.md")),
              docs.filter(file -> file.toString().endsWith(".md")))
          .toList();
    }
  }

  private static String withoutCode(Path page) throws IOException {
    return CODE.matcher(Files.readString(page)).replaceAll("");
  }

  /// Returns the paths that exist in both the checkout and the archive.
  private static List<String> shipped() throws IOException {
    var assembly = Files.readString(ASSEMBLY);
    var directories =
        Pattern.compile("<directory>\\.\\./(.+)</directory>\\s*<outputDirectory>\\1</");
    var includes = Pattern.compile("<include>(.+?)(?:/\\*\\*)?</include>");
    var shipped =
        Stream.of(directories, includes)
            .flatMap(pattern -> pattern.matcher(assembly).results())
            .map(match -> match.group(1))
            .toList();
    assertFalse(shipped.isEmpty());
    return shipped;
  }

  /// Returns the anchors that GitHub generates from the page's headings.
  private static Set<String> anchors(Path page) throws IOException {
    return HEADING
        .matcher(Files.readString(page))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(text -> text.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .collect(Collectors.toSet());
  }
}
