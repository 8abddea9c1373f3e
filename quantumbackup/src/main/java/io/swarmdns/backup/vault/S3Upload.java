package io.swarmdns.backup.vault;

import java.io.ByteArrayInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;

/// Uploads one object to an S3 store.
final class S3Upload {
  private final S3Bucket bucket;
  private final String key;
  private final byte[] bytes;
  private final int partBytes;
  private final Mode mode;

  enum Mode {
    CREATE,
    REPLACE
  }

  /// Prepares an upload.
  ///
  /// @param partBytes the part size; a larger object is sent as a multipart upload
  S3Upload(S3Bucket bucket, ObjectName name, byte[] bytes, int partBytes, Mode mode) {
    this.bucket = bucket;
    this.mode = mode;
    this.key = bucket.key(name);
    this.bytes = bytes;
    this.partBytes = partBytes;
  }

  /// Uploads the object.
  ///
  /// @return whether the store confirmed the checksum; if not, the object may still be intact
  /// @throws SdkException if the upload failed or a new object's name is already in use
  boolean run() {
    return bucket.adapt(
        features -> bytes.length > partBytes ? sendInParts(features) : send(features));
  }

  /// The checksum with which the store verifies an upload. Exactly one of the two values is
  /// present, encoded in base64.
  private record Checksum(@Nullable String sha256, @Nullable String md5) {
    static Checksum of(byte[] bytes, int offset, int length, S3Features features) {
      var digest = features.sha256() ? ObjectName.sha256() : newMd5();
      digest.update(bytes, offset, length);
      String sum = Base64.getEncoder().encodeToString(digest.digest());
      return features.sha256() ? new Checksum(sum, null) : new Checksum(null, sum);
    }

    private static MessageDigest newMd5() {
      try {
        return MessageDigest.getInstance("MD5");
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException(e); // the JDK always provides this algorithm
      }
    }

    /// Returns whether the store has verified the upload. A store that accepts a SHA-256 checksum
    /// has verified the data. With an MD5 checksum, the returned ETag must also match, because a
    /// gateway might have dropped the checksum header.
    ///
    /// @param tag the ETag, which is the MD5 hash of the data unless the store encrypts the data
    boolean isConfirmedBy(@Nullable String tag) {
      return md5 == null
          || (tag != null
              && tag.replace("\"", "")
                  .equalsIgnoreCase(HexFormat.of().formatHex(Base64.getDecoder().decode(md5))));
    }
  }

  private @Nullable ObjectLockMode lockMode() {
    return bucket.place().lockDays() == 0 ? null : ObjectLockMode.COMPLIANCE;
  }

  private @Nullable Instant lockedUntil() {
    int days = bucket.place().lockDays();
    return days == 0 ? null : bucket.now().plus(Duration.ofDays(days));
  }

  private @Nullable String ifNone(S3Features features) {
    return features.conditions() && mode == Mode.CREATE ? "*" : null;
  }

  private boolean send(S3Features features) {
    var sum = Checksum.of(bytes, 0, bytes.length, features);
    var kept =
        bucket
            .client()
            .putObject(
                request ->
                    request
                        .bucket(bucket.name())
                        .key(key)
                        .ifNoneMatch(ifNone(features))
                        .checksumSHA256(sum.sha256)
                        .contentMD5(sum.md5)
                        .objectLockMode(lockMode())
                        .objectLockRetainUntilDate(lockedUntil()),
                body(0, bytes.length));
    return sum.isConfirmedBy(kept.eTag());
  }

  /// Creates a request body that, unlike the SDK's byte array body, does not copy the bytes.
  private RequestBody body(int offset, int length) {
    return RequestBody.fromContentProvider(
        () -> new ByteArrayInputStream(bytes, offset, length), length, "application/octet-stream");
  }

  private boolean sendInParts(S3Features features) {
    String upload =
        bucket
            .client()
            .createMultipartUpload(request ->
                request
                    .bucket(bucket.name())
                    .key(key)
                    .checksumAlgorithm(features.sha256() ? ChecksumAlgorithm.SHA256 : null)
                    .objectLockMode(lockMode())
                    .objectLockRetainUntilDate(lockedUntil()))
            .uploadId();
    try {
      boolean confirmed = true;
      var parts = new ArrayList<CompletedPart>();
      for (int at = 0; at < bytes.length; at += partBytes) {
        int length = Math.min(partBytes, bytes.length - at);
        var sum = Checksum.of(bytes, at, length, features);
        var part = sendPart(upload, parts.size() + 1, body(at, length), sum);
        confirmed &= sum.isConfirmedBy(part.eTag());
        parts.add(part);
      }
      var _ =
          bucket
              .client()
              .completeMultipartUpload(request ->
                  request
                      .bucket(bucket.name())
                      .key(key)
                      .uploadId(upload)
                      .ifNoneMatch(ifNone(features))
                      .multipartUpload(all -> all.parts(parts)));
      return confirmed;
    } catch (SdkException e) {
      abort(upload, e);
      throw e;
    }
  }

  private CompletedPart sendPart(String upload, int number, RequestBody body, Checksum sum) {
    var kept =
        bucket
            .client()
            .uploadPart(
                request ->
                    request
                        .bucket(bucket.name())
                        .key(key)
                        .uploadId(upload)
                        .partNumber(number)
                        .checksumSHA256(sum.sha256)
                        .contentMD5(sum.md5),
                body);
    return CompletedPart.builder()
        .partNumber(number)
        .eTag(kept.eTag())
        .checksumSHA256(sum.sha256)
        .build();
  }

  /// Aborts a failed multipart upload, because the provider would charge for the orphaned parts.
  private void abort(String upload, SdkException why) {
    try {
      var _ =
          bucket
              .client()
              .abortMultipartUpload(
                  request -> request.bucket(bucket.name()).key(key).uploadId(upload));
    } catch (SdkException e) {
      why.addSuppressed(e);
    }
  }
}
