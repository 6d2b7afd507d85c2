package io.roster.command.config;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the profiles in the {@code on-profile} lines of a YAML or properties file. The
 * server cannot do this, because the result decides which files may be sent to it.
 */
final class DocumentProfiles {

	/** The key, flat or nested. The group has its value, and any list items below. */
	private static final Pattern ON_PROFILE = Pattern.compile("""
			(?imx) ^ \\h*+ ["']? (?:spring\\.)? (?:config\\.)? (?:activate\\.)? on[-_]?profile (?:\\[\\d+])? ["']?
			\\h*+ [:=] ( .*+ (?: \\R \\h*+ (?: -\\h.*+ | \\#.*+ ) )*+ )""");

	private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}._][\\p{L}\\p{N}._-]*");

	private DocumentProfiles() {
	}

	static List<String> of(String text) {
		return ON_PROFILE.matcher(text)
			.results()
			.map((line) -> line.group(1).replaceAll("#.*", ""))
			.flatMap((expression) -> NAME.matcher(expression).results())
			.map(MatchResult::group)
			.toList();
	}

}
