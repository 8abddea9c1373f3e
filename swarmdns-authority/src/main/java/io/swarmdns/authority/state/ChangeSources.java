package io.swarmdns.authority.state;

import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.zone.store.NoteKind;

/// Determines the source of a change in a zone's history.
public final class ChangeSources {
  /// The author of the ACME challenges for the cluster's certificate. No credential can have this
  /// name.
  public static final String CHALLENGE_AUTHOR = "certificate order";

  public static final String CHALLENGE_COMMENT = "ACME challenge for the cluster's certificate";

  private ChangeSources() {}

  /// Returns whether a change adds or deletes the cluster's own ACME challenges. The job that makes
  /// it has the identity of the local owner, which version 0.2.0 also stored as the author.
  public static boolean isChallenge(String author, String comment) {
    return comment.endsWith(CHALLENGE_COMMENT)
        && (author.equals(CHALLENGE_AUTHOR) || author.equals("local"));
  }

  public static boolean isChallenge(HistoryRecord change) {
    return isChallenge(change.getAuthor(), change.getComment());
  }

  /// Returns whether a change came from an UPDATE, a DynDNS client or an ACME client. Below feature
  /// level 13, only these and the steps of timed changes wrote dynamic RRsets.
  public static boolean isDynamicUpdate(HistoryRecord change) {
    if (change.hasDynamic()) {
      return change.getDynamic();
    }
    var rrsets = change.getChanges().getChangesList();
    return rrsets.stream().anyMatch(rrset -> rrset.getByUpdate())
        && rrsets.stream().noneMatch(rrset -> NoteKind.TIMED.has(rrset.getType()));
  }

  /// Returns whether the cluster made a change without a request for it.
  public static boolean isByCluster(HistoryRecord change) {
    return switch (of(change)) {
      case SIGNER, DERIVATION, DELEGATION, MOVE, RESTORE, RECOVERY -> true;
      case CLIENT, UNDELETE, ZONE_FILE, PRIMARY_SERVER, CATALOG, SOURCE_UNSPECIFIED, UNRECOGNIZED ->
          change.getAutomatic() || isChallenge(change);
    };
  }

  /// Returns whether a change made the zone private or public. Earlier releases stored no source,
  /// so only the comment distinguishes their changes of privacy from moves.
  public static boolean isPrivacyChange(HistoryRecord change) {
    return ZoneHistory.keepsRecords(change)
        && !change.getDeleted()
        && (change.getSource() == Source.CLIENT
            || change.getComment().matches("made (private|public)"));
  }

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
