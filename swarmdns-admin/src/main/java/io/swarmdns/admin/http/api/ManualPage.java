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

  /// All links are relative, because a proxy may serve the node below a path.
  ///
  /// @param path the page's absolute path at the node
  /// @param markdown a page that starts with its title
  static String render(String path, String markdown) {
    var root = "../".repeat((int) path.chars().filter(letter -> letter == '/').count() - 1);
    var document = PARSER.parse(markdown);
    var title = new StringBuilder();
    new HtmlWriter(title)
        .text(TextContentRenderer.builder().build().render(document.getFirstChild()).strip());
    return """
    <!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width">
        <title>%1$s · SwarmDNS</title>
        <link rel="icon" href="%2$slogo.svg">
        <link rel="stylesheet" href="%2$sfonts.css">
        <link rel="stylesheet" href="%2$sstyle.css">
        <link rel="stylesheet" href="%2$smanual.css">
      </head>
      <body>
        <header class="top">
          <a class="brand" href="%2$s" aria-label="SwarmDNS"><img src="%2$slogo.svg" width="20" height="20" alt=""><span>SwarmDNS</span></a>
          <a class="contents" href="%2$smanual/docs/README.md">Contents</a>
        </header>
        <main class="manual">%3$s</main>
      </body>
    </html>
    """
        .formatted(title, root, RENDERER.render(document));
  }

  /// Lets the keyboard scroll the elements that can be wider than the screen.
  private static void makeScrollable(Node node, String tag, Map<String, String> attributes) {
    if (node instanceof TableBlock || tag.equals("pre")) {
      attributes.put("tabindex", "0");
    }
  }
}
