package io.swarmdns.server.cli;

import io.swarmdns.raft.log.LogSnapshot;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Shows the progress of writing a snapshot on a terminal, in one line that is updated in place.
///
/// @param bytes the estimated size of the snapshot
record RestoreProgress(LogSnapshot snapshot, long bytes, PrintWriter terminal)
    implements LogSnapshot {
  private static final long UPDATE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  @Override
  public void writeTo(OutputStream out) throws IOException {
    var counted = new CountingStream(out);
    snapshot.writeTo(counted);
    terminal.print("\r\u001b[K"); // ECMA-48: erases the line
    terminal.flush();
  }

  @Override
  public void close() {
    snapshot.close();
  }

  /// Formats the progress line for `done` of `all` bytes, written in `nanos` nanoseconds.
  static String line(long done, long all, long nanos) {
    double seconds = Math.max(nanos, 1) / 1e9;
    double rate = done / seconds;
    long left = Math.max(all - done, 0);
    return String.format(
        Locale.ROOT,
        "%.1f of %.1f MB, %.0f MB/s, %d s left",
        done / 1e6,
        Math.max(all, done) / 1e6,
        rate / 1e6,
        (long) Math.ceil(left / Math.max(rate, 1)));
  }

  private final class CountingStream extends FilterOutputStream {
    private final long startNanos = System.nanoTime();
    private long printedNanos = startNanos;
    private long done;

    CountingStream(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int b) throws IOException {
      out.write(b);
      count(1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
      out.write(from, offset, length);
      count(length);
    }

    private void count(int written) {
      done += written;
      long now = System.nanoTime();
      if (now - printedNanos >= UPDATE_INTERVAL_NANOS) {
        printedNanos = now;
        terminal.print("\r\u001b[K" + line(done, bytes, now - startNanos));
        terminal.flush();
      }
    }
  }
}
