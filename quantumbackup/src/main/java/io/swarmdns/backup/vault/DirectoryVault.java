package io.swarmdns.backup.vault;

import com.google.protobuf.ByteString;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.PageCache;
import io.swarmdns.system.WritableDirectories;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/// A vault in a local or mounted directory. Objects are stored atomically and durably, and are
/// overwritten only to repair them. Safe for use by several threads and processes.
public final class DirectoryVault extends OwnVault {
  private static final String DRAFTS = "drafts";
  private static final String ASIDE = "damaged";
  private static final String LOCK = "lock";

  /// The directory that contains one subdirectory per sub-vault.
  static final String PARTS = "swarms";

  /// A draft checks the space limits again whenever it has grown by this many bytes.
  private static final long RESERVE_STEP_BYTES = 1 << 20;

  private final Path directory;

  /// The directory, or one of its parents, that must exist already.
  private final Optional<Path> required;

  private final Room allowed;
  private final CapacityCheck capacity;
  private final ExclusiveRename names;
  private final DirectoryListing listing;

  /// Creates a vault without space limits.
  ///
  /// @param directory the vault's directory, which is created when the first object is written
  public DirectoryVault(Path directory) {
    this(directory, Room.ALL);
  }

  /// Creates a vault with space limits.
  ///
  /// @param directory the vault's directory, which is created when the first object is written
  public DirectoryVault(Path directory, Room capacity) {
    this(directory, capacity, Files::createLink);
  }

  DirectoryVault(Path directory, Room capacity, ExclusiveRename.Links links) {
    this(directory, Optional.empty(), capacity, links);
  }

  private DirectoryVault(
      Path directory, Optional<Path> required, Room capacity, ExclusiveRename.Links links) {
    this.directory = directory;
    this.required = required;
    allowed = capacity;
    listing = new DirectoryListing(directory, required);
    this.capacity = new CapacityCheck(this, capacity);
    names = new ExclusiveRename(directory.resolve(DRAFTS).resolve(LOCK), links);
  }

  /// Creates a vault whose writes fail while the directory is missing. A directory that was created
  /// again after an unmount would receive the later backups on the wrong disk.
  static DirectoryVault inExisting(Path directory) {
    return new DirectoryVault(directory, Optional.of(directory), Room.ALL, Files::createLink);
  }

  public Path directory() {
    return directory;
  }

  private Path path(ObjectName name) {
    return directory.resolve(name.text());
  }

  @Override
  public DirectoryVault part(String name) {
    return new DirectoryVault(
        directory.resolve(PARTS).resolve(name), required, allowed, Files::createLink);
  }

  private Path createDirectories(Path below) throws IOException {
    if (required.isEmpty()) {
      return Files.createDirectories(below);
    }
    Path next = required.get();
    for (Path name : next.relativize(below)) {
      next = next.resolve(name);
      try {
        Files.createDirectory(next);
      } catch (FileAlreadyExistsException _) {
        // If it is not a directory, the next step fails.
      }
    }
    return below;
  }

  @Override
  public List<String> parts() throws IOException {
    Path parts = directory.resolve(PARTS);
    return listing.children(parts).stream()
        .map(part -> parts.relativize(part).toString())
        .sorted()
        .toList();
  }

  /// @throws UncheckedIOException if the status of the object's file cannot be read
  @Override
  public boolean has(ObjectName name) {
    try {
      return FileStatus.exists(path(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<ObjectName> lacking(Collection<ObjectName> objects) throws IOException {
    var lacking = new ArrayList<ObjectName>();
    for (ObjectName name : objects) {
      if (!FileStatus.exists(path(name))) {
        lacking.add(name);
      }
    }
    return lacking;
  }

  @Override
  public boolean hasWhole(ObjectName name) throws IOException {
    return FileStatus.exists(path(name))
        && (name.hash().isEmpty() || name.hash().get().equals(hash(name)));
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    byte[] bytes;
    try (var in = open(name)) {
      bytes = in.readNBytes(bytesMax + 1);
    }
    if (bytes.length > bytesMax) {
      throw new IOException(
          path(name) + " is larger than the expected maximum of " + bytesMax + " bytes");
    }
    name.check(bytes);
    return bytes;
  }

  /// Opens an object's file without verifying its content. Bypasses the page cache, which would
  /// hide damage on the disk from every verification.
  ///
  /// @throws NoSuchFileException if the object does not exist
  @Override
  public InputStream open(ObjectName name) throws IOException {
    PageCache.evict(path(name));
    return Files.newInputStream(path(name));
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    return listing.names(start);
  }

  @Override
  public NavigableMap<ObjectName, ListedObject> listAll() throws IOException {
    var objects = new TreeMap<ObjectName, ListedObject>();
    for (ObjectName name : list("")) {
      FileStatus.of(path(name))
          .ifPresent(file ->
              objects.put(
                  name, new ListedObject(file.size(), file.lastModifiedTime().toMillis(), "")));
    }
    return objects;
  }

  /// Returns an object's size in bytes, or 0 if the object does not exist.
  public long size(ObjectName name) throws IOException {
    try {
      return Files.size(path(name));
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  @Override
  long modifiedSeconds(ObjectName name) throws IOException {
    return Files.getLastModifiedTime(path(name)).to(TimeUnit.SECONDS);
  }

  @Override
  long nowSeconds() throws IOException {
    if (FileStatus.isDirectory(directory)) {
      try (var probe = draft()) {
        return Files.getLastModifiedTime(probe.file).to(TimeUnit.SECONDS);
      } catch (IOException _) {
        // A full disk must not prevent the deletion that frees it.
      }
    }
    return Instant.now().getEpochSecond();
  }

  /// Returns the usable space on the vault's file system, in bytes.
  public long freeBytes() throws IOException {
    Path there = directory;
    while (!FileStatus.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    // This call is cheaper than finding the file store, but it also returns 0 after an error.
    long free = there.toFile().getUsableSpace();
    return free > 0 ? free : Files.getFileStore(there).getUsableSpace();
  }

  @Override
  public void checkWritable() throws IOException {
    WritableDirectories.require(directory, 0);
    for (var part : List.of(DRAFTS, ObjectName.OBJECTS, ObjectName.KEYS)) {
      WritableDirectories.require(directory.resolve(part), 0);
    }
    WritableDirectories.require(directory.resolve(ObjectName.POINTS), 1);
    WritableDirectories.require(directory.resolve(ObjectName.JOURNALS), 2);
    try (var probe = draft()) {
      probe.write(0);
      probe.channel.force(true);
    }
  }

  /// Deletes an object. Use this method only in [Retention], or for objects that were never copied
  /// elsewhere.
  public void delete(ObjectName name) throws IOException {
    long size = size(name);
    if (Files.deleteIfExists(path(name))) {
      capacity.remove(size);
    }
  }

  @Override
  boolean tryDelete(ObjectName name) throws IOException {
    delete(name);
    return true;
  }

  /// Returns the objects that earlier releases have quarantined as damaged.
  public DirectoryVault quarantine() {
    return new DirectoryVault(directory.resolve(ASIDE));
  }

  @Override
  public void forgetDrafts(long seconds) throws IOException {
    for (Path file : listing.children(directory.resolve(DRAFTS))) {
      if (!file.endsWith(LOCK) && isOlder(file, seconds)) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static boolean isOlder(Path file, long seconds) throws IOException {
    try {
      return Files.getLastModifiedTime(file).to(TimeUnit.SECONDS) < seconds;
    } catch (NoSuchFileException e) {
      return false; // the draft has been completed in the meantime
    }
  }

  @Override
  void forgetAside(long seconds) throws IOException {
    var aside = quarantine();
    for (ObjectName name : aside.list("")) {
      if (aside.modifiedSeconds(name) < seconds) {
        aside.delete(name);
      }
    }
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    try (var draft = draft()) {
      draft.write(bytes);
      return draft.keepAs(name);
    }
  }

  @Override
  public void replace(ObjectName name, byte[] bytes) throws IOException {
    name.check(bytes);
    try (var draft = draft()) {
      draft.write(bytes);
      draft.replace(name);
    }
  }

  /// Returns the SHA-256 hash of an object's file, in hexadecimal.
  private String hash(ObjectName name) throws IOException {
    var sha256 = ObjectName.sha256();
    try (var in = new DigestInputStream(open(name), sha256)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(sha256.digest());
  }

  /// Starts writing an object, which gets its name when it is complete.
  public Draft draft() throws IOException {
    Path drafts = createDirectories(directory.resolve(DRAFTS));
    return new Draft(drafts.resolve(UUID.randomUUID().toString()));
  }

  /// An object that is being written to a temporary file. Closing a draft discards it, unless
  /// [#keep()] or [#keepAs] was called.
  public final class Draft extends OutputStream {
    private final Path file;
    private final FileChannel channel;
    private final MessageDigest sha256 = ObjectName.sha256();
    private long size;
    private long granted;

    private Draft(Path file) throws IOException {
      this.file = file;
      this.channel =
          FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (size + length > granted) {
        capacity.require(size, length);
        granted = size + length + RESERVE_STEP_BYTES;
      }
      var buffer = ByteBuffer.wrap(bytes, offset, length);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      sha256.update(bytes, offset, length);
      size += length;
    }

    public long size() {
      return size;
    }

    /// Returns the bytes written so far.
    public byte[] content() throws IOException {
      return Files.readAllBytes(file);
    }

    /// Stores the draft as an object that is named after the hash of its content.
    ///
    /// @return the SHA-256 hash
    public byte[] keep() throws IOException {
      byte[] hash = sha256.digest();
      var _ = keep(ObjectName.ofHash(ByteString.copyFrom(hash)));
      return hash;
    }

    /// Stores the draft as the object with this name.
    ///
    /// @return true if the object is new, false if it already existed
    /// @throws IOException if the content does not match the hash in the name, or a different
    ///   object has this name
    public boolean keepAs(ObjectName name) throws IOException {
      String hash = HexFormat.of().formatHex(sha256.digest());
      Optional<String> expected = name.hash();
      if (expected.isPresent() && !expected.get().equals(hash)) {
        throw new IOException("the data received for " + name + " is damaged: its hash is " + hash);
      }
      boolean first = keep(name);
      if (!first && expected.isEmpty() && !hash(name).equals(hash)) {
        throw new NotTheSameException(name);
      }
      return first;
    }

    private boolean keep(ObjectName name) throws IOException {
      channel.force(true);
      Path target = path(name);
      // Every object name has a directory part.
      Path parent = Objects.requireNonNull(target.getParent());
      makeDurable(parent);
      if (!names.rename(file, target)) {
        return false;
      }
      sync(parent);
      capacity.add(size);
      return true;
    }

    private void replace(ObjectName name) throws IOException {
      channel.force(true);
      long replacedBytes = DirectoryVault.this.size(name);
      DurableFiles.renameWithoutSync(file, path(name));
      sync(Objects.requireNonNull(path(name).getParent()));
      capacity.remove(replacedBytes);
      capacity.add(size);
    }

    /// Creates a directory and syncs its parents, so that the directory survives a power failure.
    private void makeDurable(Path made) throws IOException {
      if (!FileStatus.isDirectory(made)) {
        createDirectories(made);
        for (Path above = made.getParent();
            above != null && above.startsWith(directory);
            above = above.getParent()) {
          sync(above);
        }
      }
    }

    private void sync(Path changed) throws IOException {
      try (var opened = FileChannel.open(changed, StandardOpenOption.READ)) {
        opened.force(true);
      } catch (IOException e) {
        // Some mounts cannot sync directories, but persist a file's name when the file is synced.
        // Sync the file instead. If the cause was a disk error, that sync fails too.
        channel.force(true);
      }
    }

    @Override
    public void close() throws IOException {
      channel.close();
      Files.deleteIfExists(file);
    }
  }
}
