package io.swarmdns.ctl.outcome;

import io.swarmdns.system.text.TextFiles;

/// Rejects the invalid bytes that [TextFiles] tolerates for the sake of comments.
public final class DecodedText {
  private DecodedText() {}

  /// Returns the text, which must not include a comment.
  ///
  /// @param location the line, as it is named in the error message
  public static String require(String text, Object location) {
    if (TextFiles.hasInvalidBytes(text)) {
      throw CommandFailure.usage(location + ": the text " + TextFiles.INVALID_BYTES);
    }
    return text;
  }
}
