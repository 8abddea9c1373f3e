package io.swarmdns.ctl.backup;

import io.swarmdns.backup.vault.VaultPlace;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads where a vault is: a directory, or `s3://BUCKET/PREFIX?endpoint=URL`.
final class VaultArgumentConverter implements ITypeConverter<VaultPlace> {
  @Override
  public VaultPlace convert(@Nullable String text) {
    try {
      return VaultPlace.parse(String.valueOf(text));
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException("'" + text + "' " + e.getMessage());
    }
  }
}
