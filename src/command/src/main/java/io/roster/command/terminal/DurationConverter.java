package io.roster.command.terminal;

import java.time.Duration;

import io.roster.duration.Durations;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads durations as the HTTP API does: {@code 500ms}, {@code 30s}, {@code 1h30m} or
 * {@code PT30S}.
 */
public final class DurationConverter implements ITypeConverter<Duration> {

	@Override
	public Duration convert(String text) {
		return Durations.parse(text)
			.filter((duration) -> !duration.isNegative())
			.orElseThrow(() -> new TypeConversionException(
					"'" + text + "' is not a duration with a unit, such as 30s, 500ms or 1h30m"));
	}

}
