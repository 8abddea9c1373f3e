package io.swarmdns.admin.http.api;

import java.util.List;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.html.HtmlWriter;
import org.commonmark.renderer.text.TextContentRenderer;

/// Converts a page of the manual from Markdown to HTML, with the heading anchors that GitHub uses.
final class ManualPage {

  static final String CONTENTS = "/manual/docs/README.md";

  private static final String TEMPLATE =
      """
      <!doctype html>
      <html lang="en">
        <head>
          <meta charset="utf-8">
          <meta name="viewport" content="width=device-width">
          <title>%s · SwarmDNS</title>
          <link rel="icon" href="/logo.svg">
          <link rel="stylesheet" href="/fonts.css">
          <link rel="stylesheet" href="/style.css">
          <link rel="stylesheet" href="/manual.css">
        </head>
        <body>
          <header class="top">
            <a class="brand" href="/" aria-label="SwarmDNS"><img src="/logo.svg" width="20" height="20" alt=""><span>SwarmDNS</span></a>
            <a class="contents" href="%s">Manual</a>
          </header>
          <main class="manual">%s</main>
        </body>
      </html>
      """;

  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder()
          .extensions(EXTENSIONS)
          .escapeHtml(true)
          .attributeProviderFactory(_ -> ManualPage::makeScrollable)
          .build();

  private ManualPage() {}

  /// @param markdown a page that starts with its title
  static String render(String markdown) {
    var document = PARSER.parse(markdown);
    var title = new StringBuilder();
    new HtmlWriter(title)
        .text(TextContentRenderer.builder().build().render(document.getFirstChild()).strip());
    return TEMPLATE.formatted(title, CONTENTS, RENDERER.render(document));
  }

  /// Lets the keyboard scroll the elements that can be wider than the screen.
  private static void makeScrollable(Node node, String tag, Map<String, String> attributes) {
    if (node instanceof TableBlock || tag.equals("pre")) {
      attributes.put("tabindex", "0");
    }
  }
}
