package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SharedPlans;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.text.RecordTable;
import java.io.IOException;
import java.util.ArrayList;

/// Reads the notes, such as comments and disabled records, that follow the RRsets in a zone stream.
record NotesReader(StreamSource source, DomainName origin) {

  ZoneNotes read() throws IOException {
    try {
      var notes = readAll();
      notes.byOwner().values().forEach(SteeredRRset::in);
      require(
          SharedPlans.completed(notes, origin).at(origin).equals(notes.at(origin)),
          "a part of a steering plan is missing");
      return notes;
    } catch (IllegalArgumentException e) {
      throw new BadZoneStream(source.offset(), "invalid steering data: " + e.getMessage());
    }
  }

  private ZoneNotes readAll() throws IOException {
    var notes = ZoneNotes.NONE;
    for (int length = source.unsignedByte();
        length != StreamLayout.END;
        length = source.unsignedByte()) {
      var owner = owner(length);
      int type = source.number();
      require(
          NoteKind.isNote(type) && owner.isAtOrBelow(origin),
          "an RRset note has an invalid type or an owner name outside the zone");
      notes = notes.with(owner, type, data(type));
      require(notes.bytes() <= ZoneNotes.BYTES_MAX, "the zone's RRset notes exceed the size limit");
    }

    return notes;
  }

  private DomainName owner(int length) throws IOException {
    try {
      return DomainName.ofWire(bytes(length), 0, length);
    } catch (IllegalArgumentException e) {
      throw new BadZoneStream(
          source.offset(), "invalid owner name in an RRset note: " + e.getMessage());
    }
  }

  private RRsetData data(int type) throws IOException {
    int ttlSeconds = source.number();
    int count = source.number();
    require(ttlSeconds >= 0 && count > 0, "an RRset note has an invalid TTL or no content");
    var records = new ArrayList<byte[]>();
    int left = NoteKind.bytesMax(type);
    while (records.size() < count) {
      records.add(bytes(source.unsignedShort()));
      require(
          RecordTable.form(type).fits(records.getLast(), records.getLast().length),
          "an RRset note is malformed");
      left -= RRsetData.HEADER_BYTES + records.getLast().length;
      require(left >= 0, "an RRset note exceeds the maximum size of an RRset");
    }
    return RRsetData.of(type, ttlSeconds, records);
  }

  private byte[] bytes(int length) throws IOException {
    byte[] bytes = new byte[length];
    source.bytes(bytes, length);
    return bytes;
  }

  private void require(boolean holds, String otherwise) throws BadZoneStream {
    if (!holds) {
      throw new BadZoneStream(source.offset(), otherwise);
    }
  }
}
