package io.swarmdns.zone.text;

/// The program that wrote a zone file, as far as it changes the file's meaning.
public enum ExportDialect {
  STANDARD,
  /// Names in record data are absolute, with or without the final dot, and text is exported as one
  /// string.
  AZURE,
  /// Text of any length is exported as one string, but served in strings of 255 bytes.
  CLOUDFLARE,
  /// Older exports have TXT data without quotes, up to the end of the line.
  DIGITALOCEAN,
  /// Records of the provider's own types are exported as comments.
  DNSIMPLE,
  /// Older exports omit the final dot of the names in record data.
  GODADDY,
  /// The MINIMUM field of the SOA record is the default TTL, even if that record has its own TTL.
  WINDOWS
}
