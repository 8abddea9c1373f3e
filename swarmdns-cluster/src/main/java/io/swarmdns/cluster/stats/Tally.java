package io.swarmdns.cluster.stats;

import io.swarmdns.proto.TrafficBucket;
import io.swarmdns.proto.TrafficStatistics;
import io.swarmdns.zone.usage.ResponseClass;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/// Adds up response counts and the entries of top lists. Not thread-safe.
public final class Tally {
  private final long[] responses = new long[ResponseClass.ALL.size()];
  private final Map<Integer, Map<String, Long>> lists = new TreeMap<>();

  public Tally add(TrafficBucket bucket) {
    for (int i = 0; i < Math.min(responses.length, bucket.getResponsesCount()); i++) {
      responses[i] += bucket.getResponses(i);
    }
    bucket
        .getEntriesList()
        .forEach(entry -> add(entry.getList(), entry.getName(), entry.getQueries()));
    return this;
  }

  Tally add(long[] counts) {
    Arrays.setAll(responses, index -> responses[index] + counts[index]);
    return this;
  }

  /// @param list the number of a field of `TrafficStatistics`
  void add(int list, String name, long queries) {
    lists.computeIfAbsent(list, _ -> new LinkedHashMap<>()).merge(name, queries, Long::sum);
  }

  boolean contains(int list, String name) {
    return lists.getOrDefault(list, Map.of()).containsKey(name);
  }

  public long queries() {
    return Arrays.stream(responses).sum();
  }

  public long queries(ResponseClass response) {
    return responses[response.index()];
  }

  /// Returns the sums, with the largest entries of each list first. Among equal entries, the one
  /// that was added first is kept. The list of targets is four times as long, so that it has room
  /// for a whole pool.
  public TrafficBucket.Builder toBucket(int entriesMax) {
    var bucket = TrafficBucket.newBuilder();
    int used = responses.length;
    while (used > 0 && responses[used - 1] == 0) {
      used--;
    }
    Arrays.stream(responses, 0, used).forEach(bucket::addResponses);
    lists.forEach((list, entries) ->
        entries.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(list == TrafficStatistics.TARGETS_FIELD_NUMBER ? 4L * entriesMax : entriesMax)
            .forEach(entry ->
                bucket.addEntries(
                    TrafficBucket.Entry.newBuilder()
                        .setList(list)
                        .setName(entry.getKey())
                        .setQueries(entry.getValue()))));
    return bucket;
  }
}
