package io.swarmdns.testkit.geo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.swarmdns.zone.text.Prefix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes a database in the MaxMind DB format 2.0, with an IPv6 search tree and 32-bit records. The
/// same calls always produce the same file.
public final class MmdbWriter {
  /// The build time in the metadata.
  public static final Instant BUILT = Instant.parse("2026-01-01T00:00:00Z");

  private static final byte[] METADATA_MARKER =
      "\u00ab\u00cd\u00efMaxMind.com".getBytes(ISO_8859_1);
  private static final int SEPARATOR_BYTES = 16;

  // The type numbers of the data section.
  private static final int STRING = 2;
  private static final int UINT16 = 5;
  private static final int UINT32 = 6;
  private static final int MAP = 7;
  private static final int UINT64 = 9;
  private static final int ARRAY = 11;

  /// The two children of each node: the number of a node, the complement of an offset in the data
  /// section, or 0 for no data.
  private final List<int[]> nodes = new ArrayList<>(List.of(new int[2]));

  private final ByteArrayOutputStream data = new ByteArrayOutputStream();
  private final Map<Map<String, ?>, Integer> offsets = new HashMap<>();

  /// Adds a network in the layout of GeoLite2 City. Empty codes are omitted.
  public MmdbWriter add(String network, String continent, String country, String subdivision) {
    var entry = new HashMap<String, Object>();
    if (!continent.isEmpty()) {
      entry.put("continent", Map.of("code", continent));
    }
    if (!country.isEmpty()) {
      entry.put("country", Map.of("iso_code", country));
    }
    if (!subdivision.isEmpty()) {
      entry.put("subdivisions", List.of(Map.of("iso_code", subdivision)));
    }
    return add(network, entry);
  }

  /// Adds a network, and replaces the data of any earlier network in that range.
  ///
  /// @param entry any combination of maps, lists, strings, shorts, integers and longs
  public MmdbWriter add(String network, Map<String, ?> entry) {
    var prefix = Prefix.parse(network);
    byte[] bytes = prefix.address().getAddress();
    // IPv4 networks are stored under ::/96.
    byte[] address = ByteBuffer.allocate(16).put(16 - bytes.length, bytes).array();
    int length = prefix.length() + 8 * (16 - bytes.length);
    int[] node = nodes.getFirst();
    for (int depth = 0; depth < length - 1; depth++) {
      int side = bit(address, depth);
      if (node[side] <= 0) {
        nodes.add(new int[] {node[side], node[side]});
        node[side] = nodes.size() - 1;
      }
      node = nodes.get(node[side]);
    }
    node[bit(address, length - 1)] = ~offsets.computeIfAbsent(entry, this::store);
    return this;
  }

  private static int bit(byte[] address, int index) {
    return (address[index / 8] >> (7 - index % 8)) & 1;
  }

  private int store(Map<String, ?> entry) {
    int offset = data.size();
    encode(entry, data);
    return offset;
  }

  public Path write(Path file) throws IOException {
    var tree = ByteBuffer.allocate(8 * nodes.size() + SEPARATOR_BYTES);
    for (int[] node : nodes) {
      tree.putInt(record(node[0])).putInt(record(node[1]));
    }
    var out = new ByteArrayOutputStream();
    out.writeBytes(tree.array());
    data.writeTo(out);
    out.writeBytes(METADATA_MARKER);
    encode(metadata(), out);
    return Files.write(file, out.toByteArray());
  }

  private int record(int child) {
    if (child < 0) {
      return nodes.size() + SEPARATOR_BYTES + ~child;
    }
    return child == 0 ? nodes.size() : child;
  }

  private Map<String, ?> metadata() {
    return Map.ofEntries(
        Map.entry("binary_format_major_version", (short) 2),
        Map.entry("binary_format_minor_version", (short) 0),
        Map.entry("build_epoch", BUILT.getEpochSecond()),
        Map.entry("database_type", "Test-City"),
        Map.entry("description", Map.of("en", "Test data")),
        Map.entry("ip_version", (short) 6),
        Map.entry("languages", List.of("en")),
        Map.entry("node_count", nodes.size()),
        Map.entry("record_size", (short) 32));
  }

  private static void encode(Object value, ByteArrayOutputStream out) {
    switch (value) {
      case String text -> scalar(STRING, text.getBytes(UTF_8), out);
      case Short number -> scalar(UINT16, ByteBuffer.allocate(2).putShort(number).array(), out);
      case Integer number -> scalar(UINT32, ByteBuffer.allocate(4).putInt(number).array(), out);
      case Long number -> scalar(UINT64, ByteBuffer.allocate(8).putLong(number).array(), out);
      case List<?> items -> {
        header(ARRAY, items.size(), out);
        items.forEach(item -> encode(item, out));
      }
      case Map<?, ?> fields -> {
        header(MAP, fields.size(), out);
        new TreeMap<Object, Object>(fields)
            .forEach((key, field) -> {
              encode(key, out);
              encode(field, out);
            });
      }
      default -> throw new IllegalArgumentException("cannot encode " + value);
    }
  }

  private static void scalar(int type, byte[] bytes, ByteArrayOutputStream out) {
    header(type, bytes.length, out);
    out.writeBytes(bytes);
  }

  private static void header(int type, int size, ByteArrayOutputStream out) {
    if (size > 28) {
      throw new IllegalArgumentException("sizes above 28 are not supported: " + size);
    }
    if (type <= MAP) {
      out.write((type << 5) | size);
    } else {
      out.write(size);
      out.write(type - MAP);
    }
  }
}
