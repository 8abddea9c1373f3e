package io.swarmdns.authority.state;

/// The sizes above which a zone takes the code paths for large zones. Tests lower them.
///
/// @param inlineBytes a longer zone stream is uploaded in parts, instead of in one log entry
/// @param differingRRsets if more RRsets differ, an import or a transfer replaces the whole zone
/// @param signedRecords a larger zone is signed into a new image, which is faster than one edit
/// @param outdatedNames if more names are outdated, an overlay is rebuilt, which requires an AXFR
public record SizeThresholds(
    int inlineBytes, int differingRRsets, int signedRecords, int outdatedNames) {
  public static final SizeThresholds DEFAULT = new SizeThresholds(256 << 10, 20_000, 2_000, 2_000);
}
