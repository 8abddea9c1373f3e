package io.swarmdns.zone.text;

import java.util.Set;

/// One field of a type's data.
///
/// @param label what complaints call it
/// @param uses what is done with the names that it has
record RdataField(FieldKind kind, String label, Set<NameUse> uses) {}
