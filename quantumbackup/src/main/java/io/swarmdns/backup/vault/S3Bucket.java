package io.swarmdns.backup.vault;

import io.swarmdns.system.pki.TrustStore;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DefaultRetention;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockRule;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// An S3 bucket, or a prefix within one, and the client that accesses it. Thread-safe.
final class S3Bucket {
  private static final System.Logger LOG = System.getLogger(S3Bucket.class.getName());
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(60);

  /// The timeout for one attempt of an S3 request. It is long enough to transfer 64 MiB at about
  /// 0.5 MB/s.
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(2);

  private static final long YEAR_DAYS = 366;
  private static final int BAD_REQUEST = 400;
  private static final int NOT_IMPLEMENTED = 501;
  private static final Pattern TRANSIENT_CODE = Pattern.compile("Timeout|Token|Expired");

  /// Enforces the timeouts of all clients. A client is never closed, so its own threads would stay.
  private static final ScheduledExecutorService TIMER = timer();

  private final VaultPlace.Bucket place;
  private final S3Client client;
  private final S3Clock clock = new S3Clock();
  private volatile S3Features features = S3Features.ALL;

  S3Bucket(VaultPlace.Bucket place) {
    this.place = place;
    System.getProperties()
        .putIfAbsent(
            SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), DefaultHttpService.class.getName());
    var builder =
        S3Client.builder()
            .httpClientBuilder(httpClient(TrustStore.of(place.caFile())))
            .overrideConfiguration(options ->
                options
                    .apiCallAttemptTimeout(ATTEMPT_TIMEOUT)
                    .scheduledExecutorService(TIMER)
                    .addExecutionInterceptor(clock))
            .region(Region.of(place.region()))
            .credentialsProvider(credentials(place))
            .serviceConfiguration(options -> options.chunkedEncodingEnabled(false))
            // Uploads carry an explicit SHA-256 checksum. Only Amazon supports the SDK's default
            // checksums.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
    place.endpoint().ifPresent(url -> builder.endpointOverride(url).forcePathStyle(true));
    client = builder.build();
  }

  /// Makes the SDK's internal clients, such as the STS client for IAM roles, use the system's CAs.
  /// These clients cannot be configured directly; the SDK instantiates this class by name.
  public static final class DefaultHttpService implements SdkHttpService {
    @Override
    public UrlConnectionHttpClient.Builder createHttpClientBuilder() {
      return httpClient(TrustStore.SYSTEM);
    }
  }

  private static ScheduledExecutorService timer() {
    // Aborting a request can block, so one thread would not suffice.
    var timer =
        new ScheduledThreadPoolExecutor(
            5, Thread.ofPlatform().name("s3-timeout-", 0).daemon().factory());
    timer.setRemoveOnCancelPolicy(true);
    return timer;
  }

  private static UrlConnectionHttpClient.Builder httpClient(TrustStore trust) {
    return UrlConnectionHttpClient.builder()
        .tlsTrustManagersProvider(() -> new TrustManager[] {trust})
        .connectionTimeout(CONNECT_TIMEOUT)
        .socketTimeout(SOCKET_TIMEOUT);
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

  /// Returns the time by the store's clock.
  Instant now() {
    return clock.instant();
  }

  String name() {
    return place.name();
  }

  String key(ObjectName name) {
    return place.prefix() + name.text();
  }

  /// Converts an S3 key to an object name. The result is empty if the key is not a vault object.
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

  /// Omits the request ID, so that a repeated failure has the same text.
  IOException failure(SdkException e) {
    var text = e.getMessage();
    if (e instanceof S3Exception refusal && refusal.awsErrorDetails() != null) {
      var error = refusal.awsErrorDetails();
      text =
          Stream.of("HTTP status " + refusal.statusCode(), error.errorCode(), error.errorMessage())
              .filter(Objects::nonNull)
              .distinct()
              .collect(Collectors.joining(": "));
    }
    return new IOException(place + ": " + text, e);
  }

  /// Returns how long new objects are locked, in seconds: the `lock-days` option if set, otherwise
  /// the bucket's default retention. See [OwnVault#lockSeconds].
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
      if (e.statusCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return OwnVault.UNKNOWN_LOCK;
      }
      if (!deniesFeature(e)) {
        throw failure(e);
      }
      return 0;
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  /// Returns whether an error states that the store or the bucket lacks the requested feature.
  /// Amazon S3 also uses status 400 for timeouts and expired tokens.
  static boolean deniesFeature(S3Exception e) {
    var code = e.awsErrorDetails() == null ? "" : String.valueOf(e.awsErrorDetails().errorCode());
    return switch (e.statusCode()) {
      case BAD_REQUEST -> !TRANSIENT_CODE.matcher(code).find();
      case HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_BAD_METHOD, NOT_IMPLEMENTED ->
          true;
      default -> false;
    };
  }

  private static long days(DefaultRetention lock) {
    Integer years = lock.years();
    Integer days = lock.days();
    return (years == null ? 0 : years * YEAR_DAYS) + (days == null ? 0 : days);
  }

  /// Sends a request with the optional [S3Features] that the store supports. A store does not
  /// report which feature caused a rejection, so a rejected request is retried with fewer features.
  /// The combination that works is remembered.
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
      LOG.log(Level.INFO, "{0}: this S3 store lacks some features of Amazon S3: {1}", place, found);
    }
  }
}
