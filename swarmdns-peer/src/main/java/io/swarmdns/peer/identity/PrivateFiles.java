package io.swarmdns.peer.identity;

import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.StagedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/// Reads and writes files with owner-only permissions. Files are replaced atomically, and are
/// synced to disk before a method returns.
public final class PrivateFiles {
  private static final int SIZE_MAX_BYTES = 64 * 1024;

  private static final Set<PosixFilePermission> OWNER_DIRECTORY =
      PosixFilePermissions.fromString("rwx------");

  private static final Set<PosixFilePermission> OTHERS =
      EnumSet.complementOf(EnumSet.copyOf(OWNER_DIRECTORY));

  private PrivateFiles() {}

  /// Creates an owner-only directory, or restricts an existing directory to its owner.
  public static void makeDirectory(Path directory) throws IOException {
    DurableFiles.createDirectories(directory, DurableFiles.OWNER_ONLY_DIRECTORY);
    Files.setPosixFilePermissions(directory, OWNER_DIRECTORY);
  }

  /// Replaces a file. Synchronized because concurrent writers of one file would share the temporary
  /// file.
  public static synchronized void write(Path file, String text) throws IOException {
    DurableFiles.write(
        file, text.getBytes(StandardCharsets.US_ASCII), DurableFiles.OWNER_ONLY_FILE);
  }

  /// Creates a new file.
  ///
  /// @throws FileAlreadyExistsException if the file exists; it is never overwritten
  public static void create(Path file, String text) throws IOException {
    var temporary = file.resolveSibling("." + file.getFileName() + ".part");
    try (var staged = new StagedFile(temporary, DurableFiles.OWNER_ONLY_FILE)) {
      Files.writeString(staged.path(), text, StandardCharsets.US_ASCII);
      staged.create(file);
    }
  }

  /// Reads a file that contains a secret.
  ///
  /// @throws IdentityException if the file is missing, too large, not a regular file, or accessible
  ///   to other users
  public static String readSecret(Path file) throws IOException {
    Set<PosixFilePermission> permissions;
    try {
      permissions = EnumSet.copyOf(Files.getPosixFilePermissions(file));
    } catch (NoSuchFileException e) {
      throw missing(file, e);
    }
    permissions.retainAll(OTHERS);
    if (!permissions.isEmpty()) {
      throw new IdentityException(
          file
              + " is accessible to users other than its owner, so its key may be"
              + " compromised. If the key is still safe, run: chmod 600 "
              + ShellCommand.word(file));
    }
    return read(file);
  }

  /// Reads a file without checking its permissions.
  public static String read(Path file) throws IOException {
    try {
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.exists(file)) {
        throw new IdentityException(
            file
                + " is not a regular file: replace it with the actual"
                + " file (symbolic links are not accepted)");
      }
      if (Files.size(file) > SIZE_MAX_BYTES) {
        throw new IdentityException(
            file + " is larger than " + SIZE_MAX_BYTES + " bytes: check that it is the right file");
      }
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      throw missing(file, e);
    }
  }

  private static IdentityException missing(Path file, NoSuchFileException cause) {
    return new IdentityException(
        file + " is missing: restore it from a backup, or join the cluster again", cause);
  }
}
