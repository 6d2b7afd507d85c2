package io.roster.discovery.lane;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The lane in the header {@code baggage}, which OpenTelemetry passes from hop to hop.
 *
 * @see <a href="https://www.w3.org/TR/baggage/">W3C Baggage</a>
 */
public final class Baggage {

	/** The name of the header. */
	public static final String HEADER = "baggage";

	/** A member has a key, a value and properties. */
	private static final Pattern LANE = Pattern.compile("lane\\s*=([^;]*).*",
			Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

	private Baggage() {
	}

	/**
	 * Finds the lane of a request.
	 * @param lines all lines of the header
	 * @return the first valid lane, or {@code null}
	 */
	public static @Nullable String lane(Collection<String> lines) {
		return lines.isEmpty() ? null
				: members(lines).map(LANE::matcher)
					.filter(Matcher::matches)
					.map((member) -> Lanes.parse(member.group(1)))
					.filter(Objects::nonNull)
					.findFirst()
					.orElse(null);
	}

	/**
	 * Gives a request one lane, or none. Its other members stay.
	 * @param lines all lines of the header
	 * @param lane the lane, {@code null} for none
	 * @return one line, because some readers take only the first; none for an empty
	 * header
	 */
	public static List<String> withLane(Collection<String> lines, @Nullable String lane) {
		String line = Stream
			.concat(Stream.ofNullable(lane).map("lane="::concat),
					members(lines).filter((member) -> !LANE.matcher(member).matches()))
			.collect(Collectors.joining(","));
		return line.isEmpty() ? List.of() : List.of(line);
	}

	/**
	 * Gives a call the lane of its caller, unless the call names a lane itself.
	 * @param lines all lines of the header
	 * @param lane the lane of the caller
	 * @return the line to send
	 */
	public static String withDefaultLane(Collection<String> lines, String lane) {
		return withLane(lines, Objects.requireNonNullElse(lane(lines), lane)).get(0);
	}

	private static Stream<String> members(Collection<String> lines) {
		return lines.stream()
			.flatMap((line) -> Arrays.stream(line.split(",", -1)))
			.map(String::strip)
			.filter((member) -> !member.isEmpty());
	}

}
