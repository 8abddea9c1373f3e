package io.swarmdns.admin.zone.export;

import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.text.ExportComments.Annotation;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Changes a zone while it is exported for an import. The caller holds a lease on the zone. Not
/// thread-safe.
interface ExportRewrite {
  /// Exports the records alone, as they are.
  ExportRewrite NONE = TreeMap::new;

  /// Returns the lines for comments and disabled records, by exported owner name.
  NavigableMap<DomainName, List<Annotation>> annotations() throws InterruptedException;

  /// Changes the RRsets of one name before they are written.
  default void change(DomainName owner, Map<Integer, RRsetData> rrsets) {}

  /// Describes the data that was left unchanged. Called after the last record.
  default List<TextProblem> remarks() {
    return List.of();
  }
}
