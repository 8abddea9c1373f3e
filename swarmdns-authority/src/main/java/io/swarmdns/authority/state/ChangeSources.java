package io.swarmdns.authority.state;

import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.HistoryRecord.Source;

/// Determines the source of a change in a zone's history.
public final class ChangeSources {
  private ChangeSources() {}

  public static Source of(HistoryRecord change) {
    return of(change.getSource(), change.getAuthor(), change.getComment());
  }

  /// Earlier releases stored no source, so their fixed authors and comments are interpreted here,
  /// and nowhere else.
  public static Source of(Source stored, String author, String comment) {
    if (stored != Source.SOURCE_UNSPECIFIED) {
      return stored;
    }
    return switch (author) {
      case "signer" -> Source.SIGNER;
      case "recovery" -> Source.RECOVERY;
      case String name when name.startsWith("primary ") -> Source.PRIMARY_SERVER;
      case String name when name.startsWith("catalog ") -> Source.CATALOG;
      default -> comment.equals("undeleted") ? Source.UNDELETE : stored;
    };
  }
}
