package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.proto.PendingStep;
import io.swarmdns.proto.PendingSummary;

/// The kinds of steps that wait for a person. The codes are part of the API.
public enum PendingKind {
  ADD_DS("add-ds", "add a DS record to the parent zone"),
  REMOVE_DS("remove-ds", "remove DS records from the parent zone"),
  WITHHELD_DS("withheld-ds", "prepare internal zones for the first DS record"),
  OFFLINE_KSK("offline-ksk", "sign a request with the offline KSK"),
  OTHER_OPERATOR("other-operator", "have the other operator publish a new key");

  private final String code;
  private final String title;

  PendingKind(String code, String title) {
    this.code = code;
    this.title = title;
  }

  public PendingStep.Builder toStep() {
    return PendingStep.newBuilder().setCode(code).setTitle(title);
  }

  PendingSummary.Entry.Builder toEntry() {
    return PendingSummary.Entry.newBuilder().setCode(code).setTitle(title);
  }
}
