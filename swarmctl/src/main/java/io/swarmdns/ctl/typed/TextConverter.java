package io.swarmdns.ctl.typed;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converts an option with a parser whose error messages have no subject.
public abstract class TextConverter<T> implements ITypeConverter<T> {
  abstract T parse(String text);

  @Override
  public T convert(@Nullable String text) {
    try {
      return parse(String.valueOf(text));
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException("'" + text + "' " + e.getMessage());
    }
  }
}
