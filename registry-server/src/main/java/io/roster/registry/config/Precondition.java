package io.roster.registry.config;

import io.roster.http.problem.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * A condition that the current version of a property must meet for a change to be applied
 * (RFC 9110, sections 13.1.1 and 13.1.2).
 *
 * @param version the expected version, {@link #ANY}, {@link #NONE}, or {@code null} for
 * an unconditional change
 * @param listVersion the expected version of the list to which the property belongs, or
 * {@code null} for any
 */
public record Precondition(@Nullable String version, @Nullable String listVersion) {

	/**
	 * The marker for a property that must exist, in any version.
	 */
	static final String ANY = "*";

	/**
	 * The marker for a property that must not exist.
	 */
	static final String NONE = "";

	/**
	 * The representation of {@link #NONE} in a JSON body. No transaction has this zxid.
	 */
	public static final String NO_VERSION = "0";

	Precondition(@Nullable String version) {
		this(version, null);
	}

	/**
	 * Returns this condition with that of the property's list, rejecting a text that is
	 * no version of a list.
	 * @param field the name of the field, for the error message
	 * @param expected the version, {@link #NO_VERSION}, or {@code null} for no condition
	 */
	public Precondition withListVersion(String field, @Nullable String expected) {
		if (expected != null && !expected.matches("0|[0-9a-f]{32}")) {
			throw new InvalidRequestException(field, field
					+ " takes the version of a list, as the field lists of an answer has it, or \"0\" for no list.");
		}
		return new Precondition(this.version, expected);
	}

	/**
	 * Parses the expected version in a request body, rejecting a value that is not a
	 * number.
	 * @param field the name of the field, for the error message
	 * @param version the version, {@link #NO_VERSION}, or {@code null} for no condition
	 */
	public static Precondition ofVersion(String field, @Nullable String version) {
		if (version != null && !version.matches("\\d{1,19}")) {
			throw new InvalidRequestException(field,
					field + " is a property's version, such as \"4294967311\", or \"0\" for a new property.");
		}
		if (NO_VERSION.equals(version)) {
			return new Precondition(NONE);
		}
		return new Precondition(version);
	}

	/**
	 * Parses the {@code If-Match} and {@code If-None-Match} headers. {@code If-Match}
	 * must be a version or {@code *}, with optional quotes. {@code If-None-Match} must be
	 * {@code *}, and requires that the property does not exist. Without either header,
	 * the change is unconditional.
	 * @throws InvalidRequestException if a header is invalid, or both are present
	 */
	static Precondition fromHeaders(@Nullable String ifMatch, @Nullable String ifNoneMatch) {
		if (ifNoneMatch != null) {
			if (ifMatch != null || !ifNoneMatch.strip().equals(ANY)) {
				throw new InvalidRequestException("If-None-Match",
						"If-None-Match must be *, to create a new property, and cannot be combined with If-Match.");
			}
			return new Precondition(NONE);
		}
		if (ifMatch == null) {
			return new Precondition(null);
		}
		String tag = ifMatch.strip();
		boolean isQuoted = tag.matches("\".*\"");
		String version = isQuoted ? tag.substring(1, tag.length() - 1) : tag;
		if (!version.equals(ANY) && !version.matches("\\d{1,19}")) {
			throw new InvalidRequestException("If-Match",
					"If-Match is a property's version, such as \"4294967311\", and not " + tag + ".");
		}
		return new Precondition(version);
	}

	/**
	 * Returns whether the given version meets this precondition.
	 * @param current the stored version, or {@code null} if the property does not exist
	 */
	boolean isMetBy(@Nullable String current) {
		if (this.version == null) {
			return true;
		}
		return switch (this.version) {
			case NONE -> current == null;
			case ANY -> current != null;
			default -> this.version.equals(current);
		};
	}

}
