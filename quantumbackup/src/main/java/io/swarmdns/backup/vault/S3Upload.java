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

/// Brings one object to a store.
final class S3Upload {
  private final S3Bucket bucket;
  private final String key;
  private final byte[] bytes;
  private final int partBytes;

  /// @param partBytes an object with more is sent in parts of as many
  S3Upload(S3Bucket bucket, ObjectName name, byte[] bytes, int partBytes) {
    this.bucket = bucket;
    this.key = bucket.key(name);
    this.bytes = bytes;
    this.partBytes = partBytes;
  }

  /// @return whether the store has confirmed that all came as it was sent; it may have, otherwise
  /// @throws SdkException when it did not come, or another object is there
  boolean run() {
    return bucket.adapt(
        features -> bytes.length > partBytes ? sendInParts(features) : send(features));
  }

  /// What the store checks some bytes by.
  ///
  /// @param sha256 in base 64, as `md5`; one of them is there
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
        throw new IllegalStateException(e); // every Java has it
      }
    }

    /// Who knows SHA-256 has checked it. Of others, a gateway may have dropped the sum on the way.
    ///
    /// @param tag what the store calls the bytes: their MD5, unless it encrypts them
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
    return days == 0 ? null : Instant.now().plus(Duration.ofDays(days));
  }

  private static @Nullable String ifNone(S3Features features) {
    return features.conditions() ? "*" : null;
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

  /// Unlike the library's own, it does not copy them.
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

  /// Parts that belong to nothing would be paid for.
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
