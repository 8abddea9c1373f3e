package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/// One atomic edit of one or more zones, in the parsed form that the [Editor] accepts.
///
/// @param requestId a 16-byte ID; another request with the same ID is a retry of this request
/// @param createdMillis the creation time according to the client's clock; 0 if not given
/// @param author the client's authenticated identity
/// @param node the node that received the request from the author
/// @param scope the zones that the author is allowed to edit
/// @param comment the comment to store in the zone history
/// @param restoresZone whether the edit brings back a deleted zone together with its settings
public record EditRequest(
    ByteString requestId,
    long createdMillis,
    String author,
    String node,
    ZoneScope scope,
    String comment,
    EditSource source,
    GuardedAuthor guarded,
    boolean restoresZone,
    List<Precondition> preconditions,
    List<ZoneEditRequest> zones) {
  /// The length of a request ID.
  public static final int REQUEST_ID_BYTES = 16;

  /// Generates a unique random request ID.
  public static ByteString newId(RandomGenerator random) {
    byte[] id = new byte[REQUEST_ID_BYTES];
    random.nextBytes(id);
    return ByteString.copyFrom(id);
  }

  public EditRequest {
    preconditions = List.copyOf(preconditions);
    zones = List.copyOf(zones);
  }

  /// Returns the request for one whole zone after its parts have been appended to the log. The
  /// creation time is cleared, because that may take longer than request outcomes are kept.
  public EditRequest uploaded() {
    var whole = (ZoneEditRequest.FullZone) zones.getFirst();
    var uploaded =
        new ZoneEditRequest.FullZone(
            whole.version(), whole.mustBeNew(), requestId, whole.history());
    return new EditRequest(
        requestId,
        0,
        author,
        node,
        scope,
        comment,
        source,
        guarded,
        restoresZone,
        preconditions,
        List.of(uploaded));
  }

  /// Returns a copy of this request in which each full zone version is replaced by the result of
  /// `change`. If `change` throws, all versions of the request are released.
  ///
  /// @param change consumes one reference to a version and returns a version with one reference;
  ///   must leave the reference count unchanged when it throws
  public EditRequest withVersions(UnaryOperator<ZoneVersion> change) {
    var changed = new ArrayList<>(zones);
    try {
      changed.replaceAll(zone ->
          zone instanceof ZoneEditRequest.FullZone whole
              ? new ZoneEditRequest.FullZone(
                  change.apply(whole.version()), whole.mustBeNew(), whole.upload(), whole.history())
              : zone);
    } catch (RuntimeException | Error e) {
      release(changed);
      throw e;
    }
    return new EditRequest(
        requestId,
        createdMillis,
        author,
        node,
        scope,
        comment,
        source,
        guarded,
        restoresZone,
        preconditions,
        changed);
  }

  /// Acquires a further reference to each zone version.
  void retain() {
    for (var zone : zones) {
      if (zone instanceof ZoneEditRequest.FullZone whole) {
        whole.version().retain();
      }
    }
  }

  /// Releases the zone versions that this request holds. Call this method if the request is not
  /// passed to an [Editor].
  public void release() {
    release(zones);
  }

  static void release(List<ZoneEditRequest> zones) {
    for (var zone : zones) {
      if (zone instanceof ZoneEditRequest.FullZone whole) {
        whole.version().release();
      }
    }
  }
}
