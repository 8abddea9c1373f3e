package io.swarmdns.system;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;

/// Removes files from the page cache of Linux, so that the next read reaches the disk or the file
/// server. Unlike `O_DIRECT`, this needs no support from the file system.
public final class PageCache {
  private static final boolean IS_LINUX = "Linux".equals(System.getProperty("os.name"));
  private static final int O_RDONLY_CLOEXEC = 0x80000;
  private static final int SYNC_FILE_RANGE_WRITE_AND_WAIT = 7;
  private static final int POSIX_FADV_DONTNEED = 4;

  private PageCache() {}

  /// Evicts all pages of a file. Does nothing if the file cannot be opened, which the following
  /// read reports.
  public static void evict(Path file) {
    if (!IS_LINUX || !file.getFileSystem().equals(FileSystems.getDefault())) {
      return;
    }
    int descriptor;
    try (var arena = Arena.ofConfined()) {
      byte[] name = (file + "\0").getBytes(Calls.FILE_NAMES);
      long address = arena.allocateFrom(ValueLayout.JAVA_BYTE, name).address();
      descriptor = (int) Calls.OPEN.call(address, O_RDONLY_CLOEXEC, 0);
    }
    if (descriptor >= 0) {
      // The kernel evicts only clean pages, and another program may have just copied the file.
      long _ = Calls.SYNC_FILE_RANGE.call(descriptor, 0, 0, SYNC_FILE_RANGE_WRITE_AND_WAIT, 0, 0);
      long _ = Calls.POSIX_FADVISE.call(descriptor, 0, 0, POSIX_FADV_DONTNEED, 0, 0);
      long _ = Calls.CLOSE.call(descriptor, 0, 0);
    }
  }

  /// Binds the C functions lazily, so that they are never looked up on systems other than Linux.
  private static final class Calls {
    private static final Charset FILE_NAMES =
        Charset.forName(System.getProperty("native.encoding"));
    private static final SystemCall OPEN = SystemCall.of("open");
    private static final SystemCall SYNC_FILE_RANGE = SystemCall.of("sync_file_range");
    private static final SystemCall POSIX_FADVISE = SystemCall.of("posix_fadvise");
    private static final SystemCall CLOSE = SystemCall.of("close");
  }
}
