package io.swarmdns.authority.xfrout;

import io.swarmdns.zone.store.RRsetData;

/// A record of an owner that is known from elsewhere.
///
/// @param data uncompressed; not to be changed
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
record XfrRecord(int type, int ttlSeconds, byte[] data) {
  /// The record of an RRset that can have only one.
  static XfrRecord only(int type, RRsetData rrset) {
    return new XfrRecord(type, rrset.ttlSeconds(), rrset.records().getFirst());
  }
}
