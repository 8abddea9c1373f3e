package io.swarmdns.backup.vault;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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

/// A vault in a bucket of a store that speaks S3. The store checks what comes in, and does not
/// replace what it has, as far as it can. Thread-safe.
public final class S3Vault extends OwnVault {
  /// An object with more bytes is sent in parts of as many: what is sent again after a fault is not
  /// much. Packs have little more than 32 MiB.
  private static final int PART_BYTES = 64 << 20;

  /// What stores say of an object that was sent in parts: a hash of the parts' hashes.
  private static final String MULTIPART_ETAG_MARK = "-";

  private final S3Bucket bucket;
  private final S3Versions versions;
  private final int partBytes;

  /// @param place of the bucket, which must exist
  public S3Vault(VaultPlace.Bucket place) {
    this(place, PART_BYTES);
  }

  S3Vault(VaultPlace.Bucket place, int partBytes) {
    bucket = new S3Bucket(place);
    versions = new S3Versions(bucket);
    this.partBytes = partBytes;
  }

  /// For tests.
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

  /// For messages.
  private String address(ObjectName name) {
    return bucket.place() + name.text();
  }

  /// With those that somebody has deleted, as far as the bucket keeps them.
  @Override
  public List<ObjectName> list(String start) throws IOException {
    return versions.names(start);
  }

  /// Whether it can be read.
  @Override
  public boolean has(ObjectName name) throws IOException {
    return head(name).isPresent() || !versions.contents(name).isEmpty();
  }

  /// What somebody has deleted is to come again, even where it can still be read.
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
      throw new IOException(address(name) + " has more than " + bytesMax + " bytes");
    }
    name.check(bytes);
    return bytes;
  }

  /// Asks for an object, and where somebody has deleted it, for the newest version of it.
  ///
  /// @param request for the version with some identity, or for what is visible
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

  /// All bytes, or one more than are wanted; nothing of them is checked.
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
        body.abort(); // else the rest would be read, too
      } else if (bytes.length < answer.contentLength()) {
        throw new IOException("it ended early");
      }
      return bytes;
    } catch (IOException e) {
      throw RetryableException.create("while an object came: " + e.getMessage(), e);
    }
  }

  /// Where versions are kept, whoever replaces an object only hides it.
  @Override
  Optional<byte[]> readEarlierVersion(ObjectName name, int bytesMax, Predicate<byte[]> isGood)
      throws IOException {
    for (var version : versions.contents(name)) {
      byte[] bytes = bucket.call(() -> fetch(name, version.id(), bytesMax));
      if (bytes.length <= bytesMax && isGood.test(bytes)) {
        return Optional.of(bytes);
      }
    }
    return Optional.empty();
  }

  @Override
  byte[] readPrefix(ObjectName name, int bytesMax) throws IOException {
    return find(
        name,
        version ->
            bucket
                .client()
                .getObjectAsBytes(request ->
                    request
                        .bucket(bucket.name())
                        .key(bucket.key(name))
                        .versionId(version)
                        .range("bytes=0-" + (bytesMax - 1)))
                .asByteArrayUnsafe());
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
  long lockSeconds() throws IOException {
    return bucket.lockSeconds();
  }

  /// For good, where versions are kept and the credentials allow it; later, where it is locked.
  @Override
  void delete(ObjectName name) throws IOException {
    if (!versions.delete(name) && head(name).isPresent()) {
      hide(name);
    }
  }

  /// Deletes an object, or where versions are kept, what is visible of it.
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
      if (!new S3Upload(bucket, name, bytes, partBytes).run()) {
        compare(name, bytes);
      }
      return true;
    } catch (SdkException e) {
      // Somebody else was faster, or the answer to our own first try was lost.
      if (exists(name, bytes)) {
        return false;
      }
      throw bucket.failure(e);
    }
  }

  /// @throws IOException when another one is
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
      throw new IOException(address(name) + " is there already, and another");
    }
    return true;
  }

  /// Reads what has just come, where the store's word is not enough.
  private void compare(ObjectName name, byte[] bytes) throws IOException {
    byte[] come = bucket.call(() -> fetch(name, null, bytes.length));
    if (!MessageDigest.isEqual(come, bytes)) {
      if (name.hash().isPresent()) {
        hide(name); // or it could not come again; under another name it may be somebody else's
      }
      throw new IOException(address(name) + " did not come as it was sent");
    }
  }
}
