package io.swarmdns.backup.vault;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Accesses the versions that a bucket keeps of deleted or overwritten objects. In a bucket with
/// versioning, which Object Lock requires, deleting or overwriting an object only hides the earlier
/// version; a deletion adds a delete marker.
///
/// Some stores cannot list versions, and some credentials lack permission to read or delete
/// versions. In those cases only current objects are considered, and deleting an object only hides
/// it. Thread-safe.
final class S3Versions {
  private static final System.Logger LOG = System.getLogger(S3Versions.class.getName());

  /// Matches the error messages for a locked object from Amazon S3, Ceph and MinIO. The stores have
  /// no specific error code for this case.
  private static final Pattern LOCKED =
      Pattern.compile("object lock|WORM protected", Pattern.CASE_INSENSITIVE);

  private final S3Bucket bucket;
  private final AtomicBoolean warnedOfHidden = new AtomicBoolean();
  private volatile ListingSupport listingSupport = ListingSupport.UNTRIED;

  /// Whether the store's version listings are usable.
  private enum ListingSupport {
    UNTRIED,
    /// Version listings include all current objects, so no other listing is needed.
    WHOLE,
    /// Version listings are unavailable or unusable.
    NONE
  }

  /// One version of an S3 object.
  ///
  /// @param isDeleteMarker whether this version marks the object as deleted
  /// @param isLatest whether this is the current version
  record Version(
      String key, String id, boolean isDeleteMarker, boolean isLatest, ListedObject attributes) {
    /// The version ID of an object that was stored while versioning was off.
    private static final String NULL_ID = "null"; // S3 uses this literal string

    /// Returns whether this is an unversioned object.
    boolean isPlain() {
      return !isDeleteMarker && id.equals(NULL_ID);
    }
  }

  S3Versions(S3Bucket bucket) {
    this.bucket = bucket;
  }

  /// Lists the objects with this prefix, including deleted objects that still have a readable
  /// version.
  NavigableMap<ObjectName, ListedObject> list(String start) throws IOException {
    var all = new TreeMap<ObjectName, ListedObject>();
    boolean answered = listingSupport != ListingSupport.NONE && addAll(start, all);
    if (answered && listingSupport == ListingSupport.WHOLE) {
      return all;
    }
    var visible = visible(start);
    if (!visible.isEmpty() && all.keySet().containsAll(visible.keySet())) {
      listingSupport = ListingSupport.WHOLE;
    } else if (!answered || (all.isEmpty() && !visible.isEmpty())) {
      listingSupport = ListingSupport.NONE;
    }
    all.putAll(visible);
    return all;
  }

  /// Returns the distinct path components that follow this prefix in the bucket's keys, including
  /// the keys of deleted objects.
  List<String> below(String start) throws IOException {
    String above = bucket.place().prefix() + start;
    var versions = versions(start);
    Stream<String> keys =
        versions.isPresent()
            ? versions.get().stream().map(Version::key)
            : bucket
                .call(() ->
                    bucket
                        .client()
                        .listObjectsV2Paginator(
                            request -> request.bucket(bucket.name()).prefix(above).delimiter("/"))
                        .commonPrefixes()
                        .stream()
                        .map(CommonPrefix::prefix)
                        .toList())
                .stream();
    return keys.map(key -> key.substring(above.length()).replaceFirst("/.*", ""))
        .distinct()
        .sorted()
        .toList();
  }

  private Map<ObjectName, ListedObject> visible(String start) throws IOException {
    return bucket.call(() -> {
      var objects = new HashMap<ObjectName, ListedObject>();
      var pages =
          bucket
              .client()
              .listObjectsV2Paginator(
                  request -> request.bucket(bucket.name()).prefix(bucket.place().prefix() + start));
      for (var object : pages.contents()) {
        var attributes =
            attributes(object.size(), object.lastModified(), object.storageClassAsString());
        bucket.parse(object.key()).ifPresent(name -> objects.put(name, attributes));
      }
      return objects;
    });
  }

  private static ListedObject attributes(
      @Nullable Long size, @Nullable Instant modified, @Nullable String storageClass) {
    return new ListedObject(
        size == null ? 0 : size,
        modified == null ? 0 : modified.toEpochMilli(),
        storageClass == null ? "" : storageClass);
  }

  /// Adds the objects from the version listing to `objects`.
  ///
  /// @return false if the store does not list versions, or the versions of deleted objects are not
  ///   readable
  private boolean addAll(String start, Map<ObjectName, ListedObject> objects) throws IOException {
    var versions = versions(start);
    if (versions.isEmpty()) {
      return false;
    }
    var seen = new HashMap<String, Version>();
    var hidden = new ArrayList<Version>();
    for (var version : versions.get()) {
      if (version.isLatest && !version.isDeleteMarker) {
        seen.put(version.key, version);
      }
    }
    for (var version : versions.get()) {
      if (!version.isDeleteMarker && seen.putIfAbsent(version.key, version) == null) {
        hidden.add(version);
      }
    }
    if (!hidden.isEmpty() && !reportHidden(hidden)) {
      return false;
    }
    seen.forEach((key, version) ->
        bucket
            .parse(key)
            .ifPresent(name ->
                objects.put(
                    name, version.isLatest ? version.attributes : version.attributes.hidden())));
    return true;
  }

  /// Checks that the versions of deleted objects are readable, which requires a separate
  /// permission, and logs a warning once.
  ///
  /// @return whether the versions are readable
  private boolean reportHidden(List<Version> hidden) throws IOException {
    if (warnedOfHidden.get()) {
      return true;
    }
    var first = hidden.getFirst();
    try {
      var _ = head(first);
    } catch (SdkException e) {
      if (isRefusal(e)) {
        return false;
      }
      throw bucket.failure(e);
    }
    if (!warnedOfHidden.getAndSet(true)) {
      LOG.log(
          Level.WARNING,
          "{0}: backup objects such as {1} were deleted from the"
              + " bucket; reading the versions that the bucket has kept",
          bucket.place(),
          first.key);
    }
    return true;
  }

  private HeadObjectResponse head(Version version) {
    return bucket
        .client()
        .headObject(
            request -> request.bucket(bucket.name()).key(version.key).versionId(version.id));
  }

  /// Returns whether the store rejected the request permanently, so that a retry would fail too.
  private static boolean isRefusal(SdkException e) {
    return e instanceof S3Exception answer
        && (answer.statusCode() == HttpURLConnection.HTTP_FORBIDDEN
            || answer.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED
            || S3Bucket.deniesFeature(answer));
  }

  /// Lists all versions of the objects with this prefix, newest first for each object. The result
  /// is empty if the store does not list versions.
  private Optional<List<Version>> versions(String start) throws IOException {
    try {
      return Optional.of(
          bucket
              .client()
              .listObjectVersionsPaginator(
                  request -> request.bucket(bucket.name()).prefix(bucket.place().prefix() + start))
              .stream()
              .flatMap(page ->
                  Stream.concat(
                      page.deleteMarkers().stream()
                          .map(marker ->
                              new Version(
                                  marker.key(),
                                  marker.versionId(),
                                  true,
                                  Boolean.TRUE.equals(marker.isLatest()),
                                  attributes(null, marker.lastModified(), null))),
                      page.versions().stream()
                          .map(version ->
                              new Version(
                                  version.key(),
                                  version.versionId(),
                                  false,
                                  Boolean.TRUE.equals(version.isLatest()),
                                  attributes(
                                      version.size(),
                                      version.lastModified(),
                                      version.storageClassAsString())))))
              .sorted(
                  Comparator.comparing(Version::key)
                      .thenComparing(version -> !version.isLatest)
                      .thenComparingLong(version -> -version.attributes.modifiedMillis()))
              .collect(Collectors.toList()));
    } catch (SdkException e) {
      if (isRefusal(e)) {
        return Optional.empty();
      }
      throw bucket.failure(e);
    }
  }

  /// Returns all versions and delete markers of one object, newest first.
  private List<Version> of(ObjectName name) throws IOException {
    if (listingSupport == ListingSupport.NONE) {
      return List.of();
    }
    String key = bucket.key(name); // the listing may include longer keys
    return versions(name.text()).orElse(List.of()).stream()
        .filter(version -> version.key.equals(key))
        .toList();
  }

  /// Returns an object's versions without delete markers, newest first. The list is empty if the
  /// store does not list versions.
  List<Version> contents(ObjectName name) throws IOException {
    return of(name).stream().filter(version -> !version.isDeleteMarker).toList();
  }

  /// The result of [#delete].
  enum Deletion {
    DELETED,
    LOCKED,
    /// The object is unversioned, or listing or deleting versions is not supported or not
    /// permitted.
    UNSUPPORTED
  }

  /// Deletes all versions of an object. A locked object is left unchanged.
  Deletion delete(ObjectName name) throws IOException {
    var versions = of(name);
    if (versions.stream().allMatch(Version::isPlain)) {
      return Deletion.UNSUPPORTED;
    }
    // Delete the newest version first. After an interruption, the remaining versions are still
    // listed and are deleted later.
    for (var version : versions) {
      try {
        var _ =
            bucket
                .client()
                .deleteObject(request ->
                    request.bucket(bucket.name()).key(version.key).versionId(version.id));
      } catch (SdkException e) {
        if (!isRefusal(e)) {
          throw bucket.failure(e);
        }
        if (isLocked(version, e)) {
          return Deletion.LOCKED;
        }
        // Stop listing versions, or every retention run would try to delete the hidden objects
        // again.
        listingSupport = ListingSupport.NONE;
        return Deletion.UNSUPPORTED;
      }
    }
    return Deletion.DELETED;
  }

  /// Returns whether a deletion was rejected because of a lock rather than a missing permission.
  private boolean isLocked(Version version, SdkException refusal) throws IOException {
    if (LOCKED.matcher(String.valueOf(refusal.getMessage())).find()) {
      return true;
    }
    try {
      var head = head(version);
      var until = head.objectLockRetainUntilDate();
      return head.objectLockLegalHoldStatus() == ObjectLockLegalHoldStatus.ON
          || (until != null && until.isAfter(bucket.now()));
    } catch (SdkException e) {
      if (isRefusal(e)) {
        return false; // a delete marker, which cannot be locked
      }
      throw bucket.failure(e);
    }
  }
}
