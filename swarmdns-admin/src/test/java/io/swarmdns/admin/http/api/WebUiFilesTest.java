package io.swarmdns.admin.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.swarmdns.authority.problem.ProblemKind;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebUiFilesTest {
  private static final String CONTENTS = "/manual/docs/README.md";
  private static final Pattern REFERENCE =
      Pattern.compile("(?:href=|src=|url\\()\"(?!https?:)([^\"]+)\"");

  private final WebUiFiles files = new WebUiFiles(_ -> fail("the API is not needed"));

  @Test
  void everyLinkImageAndFontOfTheManualIsServed() throws IOException {
    var pending = new ArrayDeque<>(List.of(URI.create(CONTENTS)));
    Set<String> visited = new HashSet<>(Set.of(CONTENTS));
    List<String> broken = new ArrayList<>();
    while (!pending.isEmpty()) {
      var page = pending.remove();
      var references = REFERENCE.matcher(text(page.getPath()).orElseThrow());
      while (references.find()) {
        var target = page.resolve(references.group(1));
        var path = target.getPath().equals("/") ? "/index.html" : target.getPath();
        var anchor = target.getFragment() == null ? "" : "id=\"" + target.getFragment() + "\"";
        if (text(path).filter(content -> content.contains(anchor)).isEmpty()) {
          broken.add(page + " -> " + target);
        } else if (path.matches(".*\\.(md|css)") && visited.add(path)) {
          pending.add(URI.create(path));
        }
      }
    }
    assertEquals(List.of(), broken);
    assertTrue(visited.contains("/fonts.css"));
    for (var kind : ProblemKind.values()) {
      assertTrue(visited.contains("/manual/docs/" + kind.page()), kind.page());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "manual/docs",
        "manual/docs/missing.md",
        "manual/../page/main.js",
        "manual/docs/../../io/swarmdns/admin/http/api/ManualPage.class",
        "fonts/../main.js",
        "api/docs"
      })
  void otherPathsAreLeftToTheApi(String path) throws IOException {
    assertEquals(Optional.empty(), files.find(path));
  }

  @Test
  void angleBracketsInAPageStayText() {
    var html = ManualPage.render(CONTENTS, "# The `<zone>` argument\n\n<b>bold</b>\n");
    assertTrue(html.contains("<title>The &quot;&lt;zone&gt;&quot; argument · SwarmDNS"), html);
    assertFalse(html.contains("<b>"), html);
  }

  private Optional<String> text(String path) throws IOException {
    var file = files.find(path.substring(1));
    return file.isEmpty()
        ? Optional.empty()
        : Optional.of(new String(file.get().content(), StandardCharsets.UTF_8));
  }
}
