package io.swarmdns.backup.vault;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DefaultRetention;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockRule;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// A bucket, or a part of one, and how to talk to its store. Thread-safe.
final class S3Bucket {
  private static final System.Logger LOG = System.getLogger(S3Bucket.class.getName());
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(60);

  /// 64 MiB at 0.5 MB/s.
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(2);

  private static final long YEAR_DAYS = 366;
  private static final int BAD_REQUEST = 400;
  private static final int NOT_IMPLEMENTED = 501;

  private final VaultPlace.Bucket place;
  private final S3Client client;
  private volatile S3Features features = S3Features.ALL;

  S3Bucket(VaultPlace.Bucket place) {
    this.place = place;
    var builder =
        S3Client.builder()
            .httpClientBuilder(
                UrlConnectionHttpClient.builder()
                    .connectionTimeout(CONNECT_TIMEOUT)
                    .socketTimeout(SOCKET_TIMEOUT))
            .overrideConfiguration(options -> options.apiCallAttemptTimeout(ATTEMPT_TIMEOUT))
            .region(Region.of(place.region()))
            .credentialsProvider(credentials(place))
            .serviceConfiguration(options -> options.chunkedEncodingEnabled(false))
            // Each object comes with its SHA-256. Other sums are Amazon's alone.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
    place.endpoint().ifPresent(url -> builder.endpointOverride(url).forcePathStyle(true));
    client = builder.build();
  }

  private static AwsCredentialsProvider credentials(VaultPlace.Bucket place) {
    if (place.credentials().isEmpty()) {
      return DefaultCredentialsProvider.builder().build();
    }
    return ProfileCredentialsProvider.builder()
        .profileFile(new CredentialsFile(place.credentials().get()))
        .build();
  }

  VaultPlace.Bucket place() {
    return place;
  }

  S3Client client() {
    return client;
  }

  String name() {
    return place.name();
  }

  String key(ObjectName name) {
    return place.prefix() + name.text();
  }

  /// The object that has a key, if it is one of the vault's.
  Optional<ObjectName> parse(String key) {
    return ObjectName.parse(key.substring(place.prefix().length()));
  }

  <T> T call(Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  IOException failure(SdkException e) {
    return new IOException(place + ": " + e.getMessage(), e);
  }

  /// For how long each object is locked: as the place says, or else the bucket's own rule, where
  /// that can be read.
  long lockSeconds() throws IOException {
    if (place.lockDays() > 0) {
      return TimeUnit.DAYS.toSeconds(place.lockDays());
    }
    try {
      return Optional.ofNullable(
              client
                  .getObjectLockConfiguration(request -> request.bucket(place.name()))
                  .objectLockConfiguration())
          .map(ObjectLockConfiguration::rule)
          .map(ObjectLockRule::defaultRetention)
          .map(S3Bucket::days)
          .map(TimeUnit.DAYS::toSeconds)
          .orElse(0L);
    } catch (S3Exception e) {
      return 0; // it has none, as a rule
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  private static long days(DefaultRetention lock) {
    Integer years = lock.years();
    Integer days = lock.days();
    return (years == null ? 0 : years * YEAR_DAYS) + (days == null ? 0 : days);
  }

  /// Makes a request with as much as the store can do. Stores do not say which part of a request it
  /// is that they refuse, so that is found out once, by trying.
  <T> T adapt(Function<S3Features, T> request) {
    var now = features;
    try {
      return request.apply(now);
    } catch (S3Exception e) {
      if (!isRefusal(e)) {
        throw e;
      }
      for (var alternative : now.alternatives()) {
        try {
          T answer = request.apply(alternative);
          updateFeatures(alternative);
          return answer;
        } catch (S3Exception again) {
          if (!isRefusal(again)) {
            throw again;
          }
        }
      }
      throw e;
    }
  }

  private static boolean isRefusal(S3Exception e) {
    return e.statusCode() == BAD_REQUEST || e.statusCode() == NOT_IMPLEMENTED;
  }

  private void updateFeatures(S3Features found) {
    if (!found.equals(features)) {
      features = found;
      LOG.log(Level.INFO, "{0}: this store is not like Amazon''s: {1}", place, found);
    }
  }
}
