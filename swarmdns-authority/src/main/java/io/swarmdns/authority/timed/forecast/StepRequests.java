package io.swarmdns.authority.timed.forecast;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.timed.TimedAuthors;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedRequests;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.name.ZoneId;

/// Builds the requests with which the cluster acts on behalf of a timed change's author.
public record StepRequests(ZoneId zone, TimedChange change) {
  /// Returns the request for the next step, without its ID and its edit.
  public SubmitRequest.Builder ofNextStep() {
    if (change.isStarted()) {
      return ofRestoration();
    }
    var request = ofAuthor();
    request.getChangesetBuilder().addAllOverride(change.header().getOverrideList());
    return change.nextStep() == TimedChange.Step.SWITCH
        ? request
        : TimedRequests.keepingMarks(request);
  }

  /// Like [#ofNextStep], for an edit that ends a temporary state, which only locks prevent.
  public SubmitRequest.Builder ofRestoration() {
    var request = TimedRequests.keepingMarks(ofAuthor()).setRestoresRecords(true);
    if (request.getByOwner()) {
      request.getChangesetBuilder().addOverride(Guard.LOCKED.toString());
    }
    return request;
  }

  private SubmitRequest.Builder ofAuthor() {
    var header = change.header();
    return SubmitRequest.newBuilder()
        .setChangeset(Changeset.newBuilder().setComment(header.getComment()))
        .setAuthor(header.getAuthor())
        .setApiKey(header.getBySession() ? "" : header.getApiKey())
        .setByOwner(TimedAuthors.overridesLocks(header))
        .setAllZonesAllowed(!header.getRestricted())
        .addZonesAllowed(zone.toString())
        .setIncludePrivate(true)
        .setBulk(true)
        .setLive(true);
  }
}
