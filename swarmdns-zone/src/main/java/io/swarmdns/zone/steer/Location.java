package io.swarmdns.zone.steer;

/// The geographic location of a client. A part that is unknown is empty.
///
/// @param continent a two-letter code, such as EU
/// @param country an ISO 3166-1 code, such as DE
/// @param subdivision the part of an ISO 3166-2 code after the country, such as BY
public record Location(String continent, String country, String subdivision) {
  public static final Location UNKNOWN = new Location("", "", "");
}
