package io.swarmdns.cluster.status;

/// Something that is wrong at this node.
///
/// @param kind the same for as long as it is the same trouble, whatever its numbers are
/// @param advice what to do
public record NodeWarning(String kind, String description, String advice) {
  public String text() {
    return description + ". " + advice;
  }
}
