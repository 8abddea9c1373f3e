package io.swarmdns.bench.servers;

import io.swarmdns.bench.cluster.ExternalCommand;
import java.io.IOException;
import java.util.regex.Pattern;

/// The objects in the heap of another JVM after a full garbage collection.
///
/// @param histogram the output of `jcmd PID GC.class_histogram`
public record LiveHeap(String histogram) {
  /// The last line, with the number of objects and their bytes.
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  public static LiveHeap of(long pid) throws IOException, InterruptedException {
    return new LiveHeap(ExternalCommand.jcmd(pid, "GC.class_histogram"));
  }

  public double mebibytes() throws IOException {
    var total = TOTAL.matcher(histogram);
    if (!total.find()) {
      throw new IOException("the class histogram has no total: " + histogram);
    }
    return Long.parseLong(total.group(1)) / (double) (1 << 20);
  }

  public long instances(Class<?> type) {
    // The columns are the rank, the number of instances, their bytes and the class.
    var row =
        Pattern.compile(": +(\\d+) +\\d+ +" + Pattern.quote(type.getName()) + "\\s")
            .matcher(histogram);
    return row.find() ? Long.parseLong(row.group(1)) : 0;
  }
}
