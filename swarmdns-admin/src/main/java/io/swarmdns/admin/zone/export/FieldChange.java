package io.swarmdns.admin.zone.export;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.FieldEdit;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.ZoneAnnotations;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Sets the TTLs and the SOA fields of a zone during its export.
public record FieldChange(ZoneVersion zone, FieldEdit edit) implements ExportRewrite {
  static FieldChange of(ZoneVersion zone, ZoneFields fields, Settings cluster) {
    try {
      return new FieldChange(zone, new FieldEdit(zone, fields, cluster));
    } catch (ChangesetRefused e) {
      throw Arguments.invalid(Refusals.text(e.refused()));
    }
  }

  /// The import keeps the notes that the file does not mention, so only the disabled records need a
  /// line.
  @Override
  public NavigableMap<DomainName, List<Annotation>> annotations() {
    var lines = new TreeMap<DomainName, List<Annotation>>();
    for (var owner : zone.notes().byOwner().keySet()) {
      edit.changedDisabled(owner)
          .forEach((type, note) ->
              lines
                  .computeIfAbsent(owner, _ -> new ArrayList<>())
                  .addAll(ZoneAnnotations.lines(owner, type, note)));
    }
    return lines;
  }

  @Override
  public void change(DomainName owner, Map<Integer, RRsetData> rrsets) {
    edit.change(owner, rrsets);
  }

  @Override
  public List<TextProblem> remarks() {
    var message =
        "RRsets that keep their TTL: %,d (inherited, from dynamic updates, with a timed change, of a managed delegation, or of type POOL, STEER, ALIAS or LUA); see swarmctl record set --ttl"
            .formatted(edit.keptRRsets());
    return edit.keptRRsets() == 0 ? List.of() : List.of(FindingCode.TTL_KEPT.remark(message));
  }
}
