package io.swarmdns.zone.select;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RdataText;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/// All possible answers of one steered RRset, in wire format. A [Selector] returns the number of
/// the variant for a query. Immutable; the returned arrays must not be modified.
public final class Variants {
  private static final int RECORD_HEADER_BYTES = 12;
  private static final short POINTER_TO_QNAME = (short) 0xc00c;
  private static final short CLASS_IN = 1;

  final CompiledPlan plan;

  /// The zones whose drains apply.
  final List<String> zones;

  private final byte[][] signatures;
  private final boolean isSigned;

  Variants(
      CompiledPlan plan, List<String> zones, Function<List<byte[]>, List<byte[]>> signaturesOf) {
    this.plan = plan;
    this.zones = zones;
    signatures =
        plan.rdata.stream()
            .map(it -> encode(RrType.RRSIG, plan.source.ttlSeconds(), signaturesOf.apply(it)))
            .toArray(byte[][]::new);
    isSigned = Arrays.stream(signatures).allMatch(each -> each.length > 0);
  }

  static byte[] encode(int type, int ttlSeconds, List<byte[]> records) {
    int bytes = records.stream().mapToInt(rdata -> RECORD_HEADER_BYTES + rdata.length).sum();
    var out = ByteBuffer.allocate(bytes);
    for (byte[] rdata : records) {
      out.putShort(POINTER_TO_QNAME).putShort((short) type).putShort(CLASS_IN).putInt(ttlSeconds);
      out.putShort((short) rdata.length).put(rdata);
    }
    return out.array();
  }

  /// Returns the records of a variant. Each owner name is a compression pointer to the query name,
  /// and no other name is compressed.
  public byte[] records(int variant) {
    return plan.records[variant];
  }

  /// Returns the RRSIG records of a variant, in the same format as [#records].
  public byte[] signatures(int variant) {
    return signatures[variant];
  }

  /// Prefetches the memory that the selection for a client will read, and returns a meaningless
  /// value. An IPv4 address must be IPv4-mapped.
  public long touch(long high, long low) {
    return plan.table.touch(high, low) ^ signatures[0].length;
  }

  /// Returns whether every variant has a signature.
  public boolean isSigned() {
    return isSigned;
  }

  /// Returns each target of a variant as text, after the name of its pool and a space.
  public List<String> targets(int variant) {
    int type = plan.source.plan().types().getFirst();
    return plan.rdata.get(variant).stream()
        .map(rdata -> plan.poolNames.get(variant) + " " + RdataText.of(type, rdata))
        .toList();
  }
}
