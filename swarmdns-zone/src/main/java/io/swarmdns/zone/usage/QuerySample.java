package io.swarmdns.zone.usage;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.Variants;
import io.swarmdns.zone.text.AddressBits;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/// A reusable copy of one query's details, which an event loop fills for a [SampleRing] or a
/// [QueryTail].
public final class QuerySample {
  private static final int KEYS_MAX = 16;

  public final byte[] name = new byte[DomainName.LENGTH_MAX];
  public int nameLength;
  public int type;
  public String transport = "";
  public long clientHigh;
  public long clientLow;
  public @Nullable ZoneId zone;
  public ResponseClass response = ResponseClass.DROPPED;

  /// Whether the query name itself does not exist, as opposed to the target of an alias.
  public boolean isMissing;

  /// The [UsageKeys] of the first RRsets in the response.
  public final long[] keys = new long[KEYS_MAX];

  public int keyCount;

  /// The steered RRset in the response, and the number of its selected variant.
  public @Nullable Variants steered;

  public int variant;

  /// The number of queries for which the sample stands.
  public int weight;

  /// Written last, so 0 means that the sample has never been completed.
  public volatile long timeMillis;

  public DomainName queryName() {
    return DomainName.ofWire(name, 0, nameLength);
  }

  public InetAddress client() {
    return new AddressBits(clientHigh, clientLow).address();
  }
}
