package io.swarmdns.backup.vault;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Checks a bucket's permissions and locks without storing or downloading objects. Thread-safe.
final class S3Checks {
  private static final String WRONG_MD5 = Base64.getEncoder().encodeToString(new byte[16]);
  private static final Pattern DIGEST_ERROR = Pattern.compile("(?i)digest|md5|checksum");

  private final S3Bucket bucket;

  /// A store that ignores the digest keeps the object, so it is probed only once.
  private volatile boolean ignoresDigests;

  S3Checks(S3Bucket bucket) {
    this.bucket = bucket;
  }

  /// Uploads one byte with a wrong digest. A store authorizes the request before it reads the body,
  /// so a digest error proves the permission.
  void requireWritable() throws IOException {
    if (ignoresDigests) {
      return;
    }
    var request =
        PutObjectRequest.builder()
            .bucket(bucket.name())
            .key(bucket.place().prefix() + ObjectName.OBJECTS + "write-check")
            .contentMD5(WRONG_MD5);
    int days = bucket.place().lockDays();
    if (days > 0) {
      request
          .objectLockMode(ObjectLockMode.COMPLIANCE)
          .objectLockRetainUntilDate(bucket.now().plus(Duration.ofDays(days)));
    }
    try {
      send(request.build());
    } catch (IOException refusal) {
      if (!(refusal.getCause() instanceof S3Exception cause)
          || cause.statusCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw days > 0 && rejectsHeaders(refusal)
            ? new IOException(
                refusal.getMessage() + "; lock-days requires a bucket with Object Lock", refusal)
            : refusal;
      }
      // A policy may require conditional writes, which other stores do not support.
      send(request.ifNoneMatch("*").build());
    }
  }

  private static boolean rejectsHeaders(IOException failure) {
    return failure.getCause() instanceof S3Exception cause
        && S3Bucket.deniesFeature(cause)
        && cause.statusCode() != HttpURLConnection.HTTP_NOT_FOUND;
  }

  private void send(PutObjectRequest request) throws IOException {
    try {
      var _ = bucket.client().putObject(request, RequestBody.fromBytes(new byte[1]));
      ignoresDigests = true;
    } catch (S3Exception e) {
      var error = e.awsErrorDetails();
      if (e.statusCode() != HttpURLConnection.HTTP_BAD_REQUEST
          || !DIGEST_ERROR.matcher(error.errorCode() + error.errorMessage()).find()) {
        throw bucket.failure(e);
      }
    } catch (SdkException e) {
      throw bucket.failure(e);
    }
  }

  private OwnVault.LockStatus lockedUntil(@Nullable Instant end) {
    return end != null && end.isAfter(bucket.now())
        ? OwnVault.LockStatus.LOCKED
        : OwnVault.LockStatus.UNLOCKED;
  }

  OwnVault.LockStatus lockStatus(ObjectName name, HeadObjectResponse head) throws IOException {
    if (head.objectLockRetainUntilDate() != null) {
      return lockedUntil(head.objectLockRetainUntilDate());
    }
    try {
      var lock =
          bucket
              .client()
              .getObjectRetention(request -> request.bucket(bucket.name()).key(bucket.key(name)))
              .retention();
      return lockedUntil(lock == null ? null : lock.retainUntilDate());
    } catch (S3Exception e) {
      if (e.statusCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return OwnVault.LockStatus.UNKNOWN;
      }
      if (!S3Bucket.deniesFeature(e)) {
        throw bucket.failure(e);
      }
      return OwnVault.LockStatus.UNLOCKED;
    } catch (SdkException e) {
      throw bucket.failure(e);
    }
  }
}
