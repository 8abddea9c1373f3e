package io.swarmdns.backup.vault;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// What a bucket keeps of objects that somebody has deleted or replaced. With versioning, which
/// locks need, both only hide what was there: a deletion puts a delete marker on top.
///
/// Not every store tells of versions, and not all credentials may see or delete them. What is
/// visible counts there, and deleting hides. Thread-safe.
final class S3Versions {
  private static final System.Logger LOG = System.getLogger(S3Versions.class.getName());
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int NOT_IMPLEMENTED = 501;

  /// Stores have no code of their own for what is locked: so say Amazon's and Ceph, and MinIO.
  private static final Pattern LOCKED =
      Pattern.compile("object lock|WORM protected", Pattern.CASE_INSENSITIVE);

  private final S3Bucket bucket;
  private final AtomicBoolean warnedOfHidden = new AtomicBoolean();
  private volatile ListingSupport listingSupport = ListingSupport.UNTRIED;

  /// What the store's lists of versions are worth.
  private enum ListingSupport {
    UNTRIED,
    /// They have everything, so that no other list is needed.
    WHOLE,
    /// There are none, or they are of no use.
    NONE
  }

  /// @param isDeleteMarker whether it says that the object was deleted
  /// @param isLatest whether it is what others see of the object
  record Version(
      String key, String id, boolean isDeleteMarker, boolean isLatest, Instant modified) {
    /// Of what came while the bucket kept no versions.
    private static final String NULL_ID = "null"; // so they write it

    /// Whether it is all that a bucket without versions has of an object.
    boolean isPlain() {
      return !isDeleteMarker && id.equals(NULL_ID);
    }
  }

  S3Versions(S3Bucket bucket) {
    this.bucket = bucket;
  }

  /// The objects whose names begin so, in order, with those that are hidden.
  List<ObjectName> names(String start) throws IOException {
    var all = new TreeSet<ObjectName>();
    boolean answered = listingSupport != ListingSupport.NONE && addAll(start, all);
    if (answered && listingSupport == ListingSupport.WHOLE) {
      return List.copyOf(all);
    }
    var visible = visible(start);
    if (!visible.isEmpty() && all.containsAll(visible)) {
      listingSupport = ListingSupport.WHOLE;
    } else if (!answered || (all.isEmpty() && !visible.isEmpty())) {
      listingSupport = ListingSupport.NONE;
    }
    all.addAll(visible);
    return List.copyOf(all);
  }

  /// What comes next, up to a slash, in the keys that begin so; hidden ones are among them.
  List<String> below(String start) throws IOException {
    String above = bucket.place().prefix() + start;
    var versions = versions(start);
    Stream<String> keys =
        versions.isPresent()
            ? versions.get().stream().map(Version::key)
            : bucket.call(() ->
                bucket
                    .client()
                    .listObjectsV2Paginator(
                        request -> request.bucket(bucket.name()).prefix(above).delimiter("/"))
                    .commonPrefixes()
                    .stream()
                    .map(CommonPrefix::prefix));
    return keys.map(key -> key.substring(above.length()).replaceFirst("/.*", ""))
        .distinct()
        .sorted()
        .toList();
  }

  private List<ObjectName> visible(String start) throws IOException {
    return bucket.call(() ->
        bucket
            .client()
            .listObjectsV2Paginator(
                request -> request.bucket(bucket.name()).prefix(bucket.place().prefix() + start))
            .contents()
            .stream()
            .flatMap(object -> bucket.parse(object.key()).stream())
            .toList());
  }

  /// @return false when the store does not tell, or what is hidden cannot be read
  private boolean addAll(String start, NavigableSet<ObjectName> names) throws IOException {
    var versions = versions(start);
    if (versions.isEmpty()) {
      return false;
    }
    var seen = new TreeSet<String>();
    var hidden = new ArrayList<Version>();
    for (var version : versions.get()) {
      if (version.isLatest && !version.isDeleteMarker) {
        seen.add(version.key);
      }
    }
    for (var version : versions.get()) {
      if (!version.isDeleteMarker && seen.add(version.key)) {
        hidden.add(version);
      }
    }
    if (!hidden.isEmpty() && !reportHidden(hidden)) {
      return false;
    }
    seen.forEach(key -> bucket.parse(key).ifPresent(names::add));
    return true;
  }

  /// @return whether they can be read: that takes a right of its own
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
          "{0}: objects were deleted, such as {1}; the bucket has kept them, and they are read",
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

  /// Whether the store has answered, and would answer so again.
  private static boolean isRefusal(SdkException e) {
    int status = e instanceof S3Exception answer ? answer.statusCode() : 0;
    return (status >= 400 && status < 500 && status != TOO_MANY_REQUESTS)
        || status == NOT_IMPLEMENTED;
  }

  /// All versions of the objects whose names begin so, the newest of each first; empty when the
  /// store does not tell.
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
                                  marker.lastModified())),
                      page.versions().stream()
                          .map(version ->
                              new Version(
                                  version.key(),
                                  version.versionId(),
                                  false,
                                  Boolean.TRUE.equals(version.isLatest()),
                                  version.lastModified()))))
              .sorted(
                  Comparator.comparing(Version::key)
                      .thenComparing(version -> !version.isLatest)
                      .thenComparing(Comparator.comparing(Version::modified).reversed()))
              .collect(Collectors.toList()));
    } catch (SdkException e) {
      if (isRefusal(e)) {
        return Optional.empty();
      }
      throw bucket.failure(e);
    }
  }

  /// What there is of one object, the newest first.
  private List<Version> of(ObjectName name) throws IOException {
    if (listingSupport == ListingSupport.NONE) {
      return List.of();
    }
    String key = bucket.key(name); // others may begin with it
    return versions(name.text()).orElse(List.of()).stream()
        .filter(version -> version.key.equals(key))
        .toList();
  }

  /// What an object was and is, without its deletions, the newest first; nothing where the store
  /// does not tell.
  List<Version> contents(ObjectName name) throws IOException {
    return of(name).stream().filter(version -> !version.isDeleteMarker).toList();
  }

  /// Deletes all that there is of an object, unless it is locked: then it stays as it is.
  ///
  /// @return false when this cannot be done here
  boolean delete(ObjectName name) throws IOException {
    var versions = of(name);
    if (versions.stream().allMatch(Version::isPlain)) {
      return false;
    }
    // From the newest: whatever interrupts this, the rest is listed and deleted another time.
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
          return true;
        }
        listingSupport =
            ListingSupport.NONE; // or what is hidden would be to delete again and again
        return false;
      }
    }
    return true;
  }

  /// Tells a lock from a missing right.
  private boolean isLocked(Version version, SdkException refusal) throws IOException {
    if (LOCKED.matcher(String.valueOf(refusal.getMessage())).find()) {
      return true;
    }
    try {
      var head = head(version);
      var until = head.objectLockRetainUntilDate();
      return head.objectLockLegalHoldStatus() == ObjectLockLegalHoldStatus.ON
          || (until != null && until.isAfter(Instant.now()));
    } catch (SdkException e) {
      if (isRefusal(e)) {
        return false; // a delete marker, which has no lock
      }
      throw bucket.failure(e);
    }
  }
}
