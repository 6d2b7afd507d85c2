package io.roster.command.config;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Names;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option that limits {@code config apply} to some profiles. The server selects the
 * documents within a file, because the command does not parse files.
 */
final class ProfileSelection {

	/** Needs no file, so that an environment without a profile can select it. */
	private static final String DEFAULT = "default";

	@Option(names = "--profiles", paramLabel = "PROFILE", split = ",",
			description = "Apply only these profiles, and the values without a profile. "
					+ "Other profiles stay as they are, also with --prune. By default, all profiles are applied.")
	private @Nullable List<String> names;

	/** Returns the selected profiles, or {@code null} for all. */
	@Nullable List<String> names() {
		return this.names;
	}

	boolean includes(ConfigRepository.Entry file) {
		return this.names == null || file.profile().isEmpty() || this.names.contains(file.profile());
	}

	/**
	 * Guards against a mistyped option, and against a script's unset variable.
	 * @param found the profiles of all files and documents
	 */
	void requireAmong(Set<String> found) {
		if (this.names == null) {
			return;
		}
		if (this.names.isEmpty() || this.names.contains("")) {
			throw new Failure(Failure.USAGE, "--profiles has an empty name. Name a profile, such as prod");
		}
		for (String name : this.names) {
			if (!found.contains(name) && !name.equals(DEFAULT)) {
				String others = found.isEmpty() ? "no profiles" : Names.abbreviated(List.copyOf(found));
				throw new Failure(Failure.REFUSED,
						"nothing was changed, because --profiles has '%s', but no file or document has this profile. The files have %s"
							.formatted(name, others));
			}
		}
	}

	/**
	 * Returns a line with all profiles that are left out. It shows a profile that is
	 * mistyped in a file.
	 */
	Optional<String> describeOthers(Set<String> found) {
		List<String> others = found.stream()
			.filter((name) -> this.names != null && !this.names.contains(name))
			.toList();
		if (others.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of("Profiles that are not selected: " + String.join(", ", others));
	}

}
