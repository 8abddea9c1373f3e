package io.swarmdns.backup.vault;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// A vault in a bucket of an S3-compatible store. Where supported, the store verifies the checksum
/// of each upload and refuses to overwrite existing objects. Thread-safe.
public final class S3Vault extends OwnVault {
  /// The part size for multipart uploads, which limits the data to resend after a failure. Packs
  /// are only slightly larger than 32 MiB, so they need a single request.
  private static final int PART_BYTES = 64 << 20;

  /// The character that marks the checksum of a multipart upload. Such a checksum is a hash of the
  /// parts' hashes, not of the content.
  private static final String MULTIPART_ETAG_MARK = "-";

  private final S3Bucket bucket;
  private final S3Versions versions;
  private final S3Checks checks;
  private final int partBytes;

  /// Creates a vault in a bucket, which must already exist.
  public S3Vault(VaultPlace.Bucket place) {
    this(place, PART_BYTES);
  }

  S3Vault(VaultPlace.Bucket place, int partBytes) {
    bucket = new S3Bucket(place);
    versions = new S3Versions(bucket);
    checks = new S3Checks(bucket);
    this.partBytes = partBytes;
  }

  /// Returns the S3 client, for tests.
  S3Client client() {
    return bucket.client();
  }

  @Override
  public S3Vault part(String name) {
    return new S3Vault(bucket.place().below(DirectoryVault.PARTS + "/" + name), partBytes);
  }

  @Override
  public List<String> parts() throws IOException {
    return versions.below(DirectoryVault.PARTS + "/");
  }

  /// Returns an object's `s3://` URL, for messages.
  private String address(ObjectName name) {
    return bucket.place() + name.text();
  }

  /// Lists objects, including deleted objects of which the bucket still has a version.
  @Override
  public List<ObjectName> list(String start) throws IOException {
    return List.copyOf(versions.list(start).keySet());
  }

  @Override
  public NavigableMap<ObjectName, ListedObject> listAll() throws IOException {
    var objects = new TreeMap<ObjectName, ListedObject>();
    for (String kind : ObjectName.KINDS) { // An empty prefix would also list the sub-vaults.
      objects.putAll(versions.list(kind));
    }
    return objects;
  }

  @Override
  public InputStream open(ObjectName name) throws IOException {
    try {
      return find(
          name,
          version ->
              bucket
                  .client()
                  .getObject(request ->
                      request.bucket(bucket.name()).key(bucket.key(name)).versionId(version)));
    } catch (IOException e) {
      if (e.getCause() instanceof S3Exception answer
          && answer.statusCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        var denied = new AccessDeniedException(null, null, e.getMessage());
        denied.initCause(answer);
        throw denied;
      }
      throw e;
    }
  }

  /// Returns whether an object can be read, if necessary from an earlier version.
  @Override
  public boolean has(ObjectName name) throws IOException {
    return head(name).isPresent() || !versions.contents(name).isEmpty();
  }

  /// Returns the objects that must be uploaded. A deleted object counts as missing even if an
  /// earlier version is still readable.
  @Override
  public List<ObjectName> lacking(Collection<ObjectName> objects) throws IOException {
    var lacking = new ArrayList<ObjectName>();
    for (ObjectName name : objects) {
      if (head(name).isEmpty()) {
        lacking.add(name);
      }
    }
    return lacking;
  }

  private Optional<HeadObjectResponse> head(ObjectName name) throws IOException {
    return bucket.call(() -> {
      try {
        return Optional.of(
            bucket.adapt(features ->
                bucket
                    .client()
                    .headObject(request ->
                        request
                            .bucket(bucket.name())
                            .key(bucket.key(name))
                            .checksumMode(features.sha256() ? ChecksumMode.ENABLED : null))));
      } catch (NoSuchKeyException e) {
        return Optional.empty();
      }
    });
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    byte[] bytes = find(name, version -> fetch(name, version, bytesMax));
    if (bytes.length > bytesMax) {
      throw new IOException(
          address(name) + " is larger than the expected maximum of " + bytesMax + " bytes");
    }
    name.check(bytes);
    return bytes;
  }

  /// Sends a request for an object. If the object was deleted, repeats the request for its newest
  /// remaining version.
  ///
  /// @param request sends the request for a version ID, or for the current version if the ID is
  ///   null
  private <T> T find(ObjectName name, Function<@Nullable String, T> request) throws IOException {
    try {
      return request.apply(null);
    } catch (NoSuchKeyException e) {
      var hidden = versions.contents(name);
      if (!hidden.isEmpty()) {
        return bucket.call(() -> request.apply(hidden.getFirst().id()));
      }
      var missing = new NoSuchFileException(address(name));
      missing.initCause(e);
      throw missing;
    } catch (SdkException e) {
      throw bucket.failure(e);
    }
  }

  /// Downloads at most `bytesMax + 1` bytes of an object, without verifying them.
  private byte[] fetch(ObjectName name, @Nullable String version, int bytesMax) {
    return bucket
        .client()
        .getObject(
            request -> request.bucket(bucket.name()).key(bucket.key(name)).versionId(version),
            (answer, body) -> receive(answer, body, bytesMax));
  }

  private static byte[] receive(GetObjectResponse answer, AbortableInputStream body, int bytesMax) {
    try {
      byte[] bytes = body.readNBytes(bytesMax + 1);
      if (bytes.length > bytesMax) {
        body.abort(); // otherwise closing would download the rest
      } else if (bytes.length < answer.contentLength()) {
        throw new IOException("the response was truncated");
      }
      return bytes;
    } catch (IOException e) {
      throw RetryableException.create("downloading an object failed: " + e.getMessage(), e);
    }
  }

  /// Searches an object's versions for an intact one. In a versioned bucket, overwriting an object
  /// only hides the earlier version.
  @Override
  public Optional<byte[]> readEarlierVersion(
      ObjectName name, int bytesMax, Predicate<byte[]> isGood) throws IOException {
    for (var version : versions.contents(name)) {
      if (!version.isLatest()) {
        byte[] bytes = bucket.call(() -> fetch(name, version.id(), bytesMax));
        if (bytes.length <= bytesMax && isGood.test(bytes)) {
          return Optional.of(bytes);
        }
      }
    }
    return Optional.empty();
  }

  @Override
  long modifiedSeconds(ObjectName name) throws IOException {
    return find(
            name,
            version ->
                bucket
                    .client()
                    .headObject(request ->
                        request.bucket(bucket.name()).key(bucket.key(name)).versionId(version)))
        .lastModified()
        .getEpochSecond();
  }

  @Override
  long nowSeconds() throws IOException {
    var _ = head(ObjectName.ofPoint(0, 1)); // any response has the date
    return bucket.now().getEpochSecond();
  }

  @Override
  public long lockSeconds() throws IOException {
    return bucket.lockSeconds();
  }

  @Override
  public void checkWritable() throws IOException {
    checks.requireWritable();
  }

  @Override
  public LockStatus lockStatus(ObjectName name) throws IOException {
    return checks.lockStatus(
        name, head(name).orElseThrow(() -> new NoSuchFileException(address(name))));
  }

  /// Deletes an object, including all of its versions if the credentials allow that. A locked
  /// object remains until a later attempt.
  @Override
  boolean tryDelete(ObjectName name) throws IOException {
    var deletion = versions.delete(name);
    if (deletion == S3Versions.Deletion.UNSUPPORTED && head(name).isPresent()) {
      hide(name);
    }
    return deletion != S3Versions.Deletion.LOCKED;
  }

  /// Deletes an object. In a versioned bucket this only adds a delete marker.
  private void hide(ObjectName name) throws IOException {
    var _ =
        bucket.call(() ->
            bucket
                .client()
                .deleteObject(request -> request.bucket(bucket.name()).key(bucket.key(name))));
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    name.check(bytes);
    if (exists(name, bytes)) {
      return false;
    }
    try {
      if (!new S3Upload(bucket, name, bytes, partBytes, S3Upload.Mode.CREATE).run()) {
        compare(name, bytes);
      }
      return true;
    } catch (SdkException e) {
      // Another writer stored the object first, or the response to our first attempt was lost.
      if (exists(name, bytes)) {
        return false;
      }
      throw bucket.failure(e);
    }
  }

  @Override
  public void replace(ObjectName name, byte[] bytes) throws IOException {
    name.check(bytes);
    if (!bucket.call(new S3Upload(bucket, name, bytes, partBytes, S3Upload.Mode.REPLACE)::run)) {
      compare(name, bytes);
    }
  }

  /// Returns whether the object already exists with this content.
  ///
  /// @throws IOException if the object exists with different content
  private boolean exists(ObjectName name, byte[] bytes) throws IOException {
    var head = head(name);
    if (head.isEmpty()) {
      return false;
    }
    String stored = head.get().checksumSHA256();
    boolean same =
        stored == null || stored.contains(MULTIPART_ETAG_MARK)
            ? MessageDigest.isEqual(read(name, bytes.length), bytes)
            : stored.equals(Base64.getEncoder().encodeToString(ObjectName.sha256().digest(bytes)));
    if (!same) {
      throw new IOException(address(name) + " already exists with different content");
    }
    return true;
  }

  /// Verifies an upload by downloading it again. Used when the store did not confirm the checksum.
  private void compare(ObjectName name, byte[] bytes) throws IOException {
    byte[] come = bucket.call(() -> fetch(name, null, bytes.length));
    if (!MessageDigest.isEqual(come, bytes)) {
      if (name.hash().isPresent()) {
        // Remove the damaged object so that the upload can be retried. An object without a hash in
        // its name is kept, because another writer may have stored it.
        hide(name);
      }
      throw new IOException(
          "upload of "
              + address(name)
              + " failed: the stored content differs from the data that was sent");
    }
  }
}
