package io.swarmdns.ctl.output;

/// Prints paragraphs with a label, such as a severity, in a column on their left.
public record LabelledText(Terminal terminal) {
  private static final int INDENT = 10;

  /// Prints a paragraph, and colours the label according to its meaning.
  public void print(String label, String text) {
    var colours = new Colours(terminal);
    String coloured =
        switch (label) {
          case "critical", "failed" -> colours.bad(label);
          case "warning" -> colours.warning(label);
          case "passed" -> colours.good(label);
          default -> label;
        };
    String padding = " ".repeat(Math.max(1, INDENT - label.length()));
    LineWrapper.print(terminal, coloured + padding, INDENT, Printable.of(text));
  }

  /// Continues the paragraph on a new line.
  public void printMore(String text) {
    print("", text);
  }

  public void printItem(String text) {
    LineWrapper.print(terminal, " ".repeat(INDENT) + "- ", INDENT + 2, Printable.of(text));
  }

  /// Prints a command on one line, however long, so that it can be copied.
  public void printCommand(String command) {
    terminal.out().println(" ".repeat(INDENT) + "$ " + Printable.of(command));
  }
}
