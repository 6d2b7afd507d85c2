package io.roster.registry.config;

import java.util.regex.Pattern;

import io.roster.config.ConfigZnodes;
import io.roster.http.problem.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * One property of one application.
 *
 * @param application the name of a context of spring-cloud-zookeeper-config: an
 * application's name, {@code application} for all of them, or either with a comma and a
 * profile
 * @param key the property, as Spring names it
 */
record PropertyKey(String application, String key) {

	private static final int LONGEST = 200;

	/** Letters of every script: so applications are called. */
	private static final Pattern APPLICATION = Pattern
		.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{M}\\p{N}._,-]*[\\p{L}\\p{M}\\p{N}])?");

	/** A word, and then keys of maps: after single dots, or in brackets. */
	private static final Pattern KEY = Pattern
		.compile("(?:[\\p{L}\\p{M}\\p{N}_-]++|(?=\\[))(?:\\.?\\[(?:[^\\[\\]]|\\[[^\\[\\]]*+])++]|\\.[^.\\[\\]]++)*+");

	/** What the name of a znode cannot have, or has in place of a slash. */
	private static final Pattern UNSTORABLE = Pattern
		.compile("[\\p{C}\\x{fff0}-\\x{10ffff}]|" + ConfigZnodes.ESCAPED_SLASH);

	static PropertyKey valid(String application, String key) {
		if (key.length() > LONGEST || !KEY.matcher(key).matches() || UNSTORABLE.matcher(key).find()) {
			throw new InvalidRequestException("key",
					"key is the name of a property such as ride.price or cors[/**].origin, of up to 200 characters, "
							+ "without emoji, invisible characters and " + ConfigZnodes.ESCAPED_SLASH + ", and not "
							+ quoted(key) + ".");
		}
		return new PropertyKey(validApplication(application), key);
	}

	String znodeName() {
		return ConfigZnodes.nameOf(this.key);
	}

	static String validApplication(String application) {
		if (application.length() > LONGEST || !APPLICATION.matcher(application).matches()) {
			throw new InvalidRequestException("application",
					"application is a name such as bikesvc or bikesvc,dev, of up to 200 letters, digits, '.', '-', '_' "
							+ "and ',', and not " + quoted(application) + ".");
		}
		return application;
	}

	static String withProfile(String application, @Nullable String profile) {
		if (profile == null) {
			return application;
		}
		if (application.contains(",") || profile.contains(",")) {
			throw new InvalidRequestException("profile",
					"Values for the profile " + quoted(profile) + " do not belong to " + application
							+ ". Name the application without a profile, and one profile for a value.");
		}
		return validApplication(application + "," + profile);
	}

	private static String quoted(String text) {
		return (text.length() > LONGEST) ? "one of " + text.length() + " characters" : "'" + text + "'";
	}

	@Override
	public String toString() {
		return "'" + this.key + "' of " + this.application;
	}

}
