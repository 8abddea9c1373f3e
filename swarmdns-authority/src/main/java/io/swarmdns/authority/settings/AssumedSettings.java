package io.swarmdns.authority.settings;

/// Lets the checks of a preview read the settings that will exist when the request is committed.
/// The checks of the commit therefore run unchanged. The assumption holds only for the current
/// thread, and access control never uses it.
public final class AssumedSettings {

  private static final ScopedValue<Settings> ASSUMED = ScopedValue.newInstance();

  private AssumedSettings() {}

  public static <T, X extends Throwable> T during(
      Settings assumed, ScopedValue.CallableOp<T, X> preview) throws X {
    return ScopedValue.where(ASSUMED, assumed).call(preview);
  }

  /// Returns the settings that the current preview assumes, or else the stored settings.
  public static Settings or(Settings stored) {
    return ASSUMED.orElse(stored);
  }
}
