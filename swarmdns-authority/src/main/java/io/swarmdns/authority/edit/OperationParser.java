package io.swarmdns.authority.edit;

import static io.swarmdns.authority.edit.ChangesetRefused.malformed;

import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.text.RdataRules;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Parses the operations and preconditions of one zone in a changeset. Names and record data are in
/// presentation format, relative to the zone's origin.
record OperationParser(ZoneId zone) {
  private static final int TTL_MAX = Integer.MAX_VALUE;

  static ZoneId zoneId(String text) throws ChangesetRefused {
    try {
      return OwnerText.zone(text);
    } catch (TextRefused e) {
      throw new ChangesetRefused(Refused.Kind.MALFORMED, "", e.message(), e.advice());
    }
  }

  static DomainName absoluteName(String text) throws ChangesetRefused {
    return parseName(text, DomainName.ROOT, "");
  }

  static List<Precondition> preconditions(Changeset changeset) throws ChangesetRefused {
    var preconditions = new ArrayList<Precondition>(changeset.getPreconditionsCount());
    for (var message : changeset.getPreconditionsList()) {
      var zone = zoneId(message.getOrigin());
      preconditions.add(new OperationParser(zone).precondition(message));
    }
    return preconditions;
  }

  private Precondition precondition(io.swarmdns.proto.Precondition message)
      throws ChangesetRefused {
    return switch (message.getConditionCase()) {
      case SERIAL_IS -> new Precondition.SerialIs(zone, message.getSerialIs());
      case ZONE_EXISTS ->
          message.getZoneExists()
              ? new Precondition.ZoneExists(zone)
              : new Precondition.ZoneAbsent(zone);
      case RRSET_EXISTS ->
          new Precondition.RRsetExists(
              zone, name(message.getRrsetExists().getOwner()), type(message.getRrsetExists()));
      case RRSET_ABSENT ->
          new Precondition.RRsetAbsent(
              zone, name(message.getRrsetAbsent().getOwner()), type(message.getRrsetAbsent()));
      case RRSET_EQUALS -> {
        var rrset = message.getRrsetEquals();
        int type = type(rrset.getType(), zone);
        var owner = name(rrset.getOwner());
        int ttl =
            rrset.hasTtlSeconds() ? ttl(rrset.getTtlSeconds()) : Precondition.RRsetEquals.ANY_TTL;
        yield new Precondition.RRsetEquals(zone, owner, type, ttl, records(rrset, type, true));
      }
      case NAME_EXISTS -> new Precondition.NameExists(zone, name(message.getNameExists()));
      case NAME_ABSENT -> new Precondition.NameAbsent(zone, name(message.getNameAbsent()));
      case CONDITION_NOT_SET ->
          throw malformed(message.getOrigin(), "a precondition in the request is empty");
    };
  }

  ZoneEditRequest operations(Operations all) throws ChangesetRefused {
    var operations = new ArrayList<EditOperation>();
    var renames = new LinkedHashMap<DomainName, DomainName>();
    for (var message : all.getOperationsList()) {
      if (!message.getMoveNotesTo().isEmpty()) {
        var to = name(message.getMoveNotesTo());
        if (!message.hasRemoveName()
            || renames.containsValue(to)
            || renames.put(name(message.getRemoveName()), to) != null) {
          throw malformed(
              zone.toString(),
              "the field 'move_notes_to' requires 'remove_name', and each name can occur only once");
        }
      }
      if (message.hasPatch()) {
        operations.addAll(patch(message.getPatch()));
      } else {
        operations.add(operation(message));
      }
    }
    var edit = new ZoneEditRequest.Incremental(zone, operations, renames, Set.of());
    return all.getDynamic() ? edit.asDynamic() : edit;
  }

  private EditOperation operation(Operation operation) throws ChangesetRefused {
    return switch (operation.getOperationCase()) {
      case SET -> {
        var rrset = operation.getSet();
        int type = type(rrset.getType(), zone);
        yield new EditOperation.SetRRset(
            name(rrset.getOwner()), type, ttlOrKept(rrset), records(rrset, type, true));
      }
      case ADD -> {
        var rrset = operation.getAdd();
        int type = type(rrset.getType(), zone);
        yield new EditOperation.AddRecords(
            name(rrset.getOwner()), type, ttlOrKept(rrset), records(rrset, type, true));
      }
      case REMOVE_RECORDS -> {
        var rrset = operation.getRemoveRecords();
        int type = type(rrset.getType(), zone);
        yield new EditOperation.RemoveRecords(
            name(rrset.getOwner()), type, records(rrset, type, false));
      }
      case REMOVE_RRSET ->
          new EditOperation.DeleteRRset(
              name(operation.getRemoveRrset().getOwner()), type(operation.getRemoveRrset()));
      case REMOVE_NAME -> new EditOperation.DeleteName(name(operation.getRemoveName()));
      case PTR_SOURCES -> {
        var sources = new ArrayList<ZoneId>();
        for (var text : operation.getPtrSources().getZonesList()) {
          sources.add(zoneId(text));
        }
        yield AutomaticPtrs.setSources(
            zone.origin(), sources, network(operation.getPtrSources().getNetwork()));
      }
      case RESET -> {
        var key = operation.getReset();
        yield new EditOperation.DeleteRRset(
            name(key.getOwner()),
            key.getType().isEmpty() ? OverlayRules.ALL_OVERRIDES : NoteKind.OVERRIDE.on(type(key)));
      }
      case PATCH, OPERATION_NOT_SET ->
          throw malformed(zone.toString(), "an operation in the request is empty");
    };
  }

  private List<EditOperation> patch(RRsetPatch patch) throws ChangesetRefused {
    var rrset = patch.getRrset();
    int type = type(rrset.getType(), zone);
    var all =
        RRsetText.newBuilder()
            .setOwner(rrset.getOwner())
            .setType(rrset.getType())
            .addAllRecords(rrset.getRecordsList())
            .addAllRecords(rrset.getDisabledList())
            .build();
    if (all.getRecordsList().stream().anyMatch(RecordTexts::hasComment)) {
      throw invalid(all, ": a semicolon in record data must be inside quotes", "");
    }
    var owner = name(rrset.getOwner());
    int ttl = rrset.hasTtlSeconds() ? ttl(rrset.getTtlSeconds()) : EditOperation.TTL_AS_IT_IS;
    boolean areNew = patch.getRecords() != RRsetPatch.Records.PRUNE;
    List<byte[]> data = all.getRecordsCount() == 0 ? List.of() : records(all, type, areNew);
    return new PatchOperations(patch, owner, type, ttl, data).all();
  }

  private int ttlOrKept(RRsetText rrset) throws ChangesetRefused {
    return rrset.hasTtlSeconds() ? ttl(rrset.getTtlSeconds()) : EditOperation.TTL_AS_IT_IS;
  }

  private int ttl(int seconds) throws ChangesetRefused {
    if (seconds < 0) {
      throw malformed(
          zone.toString(),
          "TTL "
              + Integer.toUnsignedString(seconds)
              + " exceeds the maximum of "
              + TTL_MAX
              + " seconds");
    }
    return seconds;
  }

  /// Parses the record data of an RRset into wire format.
  ///
  /// @param areNew whether to reject text that parsers read in different ways; false for removals,
  ///   so that such data can still be removed
  private List<byte[]> records(RRsetText rrset, int type, boolean areNew) throws ChangesetRefused {
    if (rrset.getRecordsCount() == 0) {
      throw invalid(rrset, " has no record data", "");
    }
    var records = new ArrayList<byte[]>(rrset.getRecordsCount());
    for (var text : rrset.getRecordsList()) {
      var warnings = new ArrayList<String>();
      try {
        records.add(RecordTexts.parse(type, text, zone.origin(), warnings::add));
      } catch (TextRefused e) {
        throw invalid(rrset, ": " + e.getMessage(), e.advice());
      }
      // The zone store applies the RDATA rules, because only it knows which records are new.
      byte[] data = records.getLast();
      warnings.remove(RdataRules.violation(type, data, data.length));
      if (areNew && !warnings.isEmpty()) {
        throw invalid(rrset, ": " + warnings.getFirst(), "");
      }
    }
    return records;
  }

  private ChangesetRefused invalid(RRsetText rrset, String problem, String advice) {
    var message = rrset.getOwner() + " " + rrset.getType() + problem;
    var refused =
        ZoneMessages.refused(Refused.Kind.MALFORMED, zone.toString(), message, advice).toBuilder();
    refused
        .getProblemsBuilder(0)
        .setOwner(NameInput.absolute(rrset.getOwner(), zone.origin().toString()))
        .setType(rrset.getType())
        .setData(rrset.getRecordsCount() == 1 ? rrset.getRecords(0) : "");
    return new ChangesetRefused(refused.build());
  }

  private int type(RRsetKey key) throws ChangesetRefused {
    return type(key.getType(), zone);
  }

  private static int type(String text, ZoneId zone) throws ChangesetRefused {
    var type = RecordTypes.parse(text);
    if (type.isEmpty() || RecordTypes.isMeta(type.getAsInt())) {
      var shortened = text.length() <= 50 ? text : text.substring(0, 50) + "…";
      throw new ChangesetRefused(
          Refused.Kind.MALFORMED,
          zone.toString(),
          "'" + shortened + "' is not a record type that a zone can contain",
          "write an unknown type by its number, as TYPEnnn");
    }
    return type.getAsInt();
  }

  private DomainName name(String text) throws ChangesetRefused {
    return parseName(text, zone.origin(), zone.toString());
  }

  private static DomainName parseName(String text, DomainName origin, String zone)
      throws ChangesetRefused {
    try {
      return OwnerText.parse(text, origin);
    } catch (TextRefused e) {
      throw new ChangesetRefused(
          Refused.Kind.MALFORMED, zone, String.valueOf(e.getMessage()), e.advice());
    }
  }

  private Optional<Prefix> network(String text) throws ChangesetRefused {
    try {
      return Optional.of(text)
          .filter(it -> !it.isEmpty())
          .map(it -> ReverseNames.classlessNetwork(it, zone.origin().toString()));
    } catch (IllegalArgumentException e) {
      throw malformed(
          zone.toString(), "invalid network for automatic PTR records: " + e.getMessage());
    }
  }
}
