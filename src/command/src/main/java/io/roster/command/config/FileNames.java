package io.roster.command.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The rule that splits the names of a folder's files into application and profile. All
 * names lack their extension.
 */
final class FileNames {

	/** The reference lists these names, under "Names of files". */
	private static final Set<String> USUAL_PROFILES = Set.of("canary", "default", "dev", "development", "docker",
			"local", "prod", "production", "qa", "staging", "test", "uat");

	private final Set<String> names;

	private final Set<String> declared;

	private final Set<String> profiles;

	private final Set<String> applications = new HashSet<>();

	/**
	 * Collects the evidence of a folder.
	 * @param names the names of all files
	 * @param declared the names that the user has declared as applications
	 * @param profiles the profiles that are selected, or that a document names
	 */
	FileNames(Collection<String> names, Collection<String> declared, Collection<String> profiles) {
		this.names = Set.copyOf(names);
		this.declared = new HashSet<>(declared);
		this.declared.add(ConfigRepository.SHARED);
		this.profiles = new HashSet<>(profiles);
		names.stream()
			.filter(this::isShared)
			.forEach((name) -> this.profiles.add(suffix(name, ConfigRepository.SHARED)));
		this.applications.addAll(this.declared);
		names.forEach((name) -> this.applications.add(applicationOf(name)));
	}

	/** Returns the name without its profile. The longest profile wins. */
	String applicationOf(String name) {
		if (isShared(name)) {
			return ConfigRepository.SHARED;
		}
		int start = longestOwner(name, this.declared).map(String::length).orElse(1);
		for (int hyphen = name.indexOf('-', start); hyphen > 0; hyphen = name.indexOf('-', hyphen + 1)) {
			String stem = name.substring(0, hyphen);
			if (endsInProfile(name, stem)) {
				return stem;
			}
		}
		return name;
	}

	private boolean isShared(String name) {
		return longestOwner(name, this.declared).filter(ConfigRepository.SHARED::equals).isPresent();
	}

	private boolean endsInProfile(String name, String stem) {
		String suffix = suffix(name, stem);
		if (this.profiles.contains(suffix)) {
			return true;
		}
		return USUAL_PROFILES.contains(suffix) && (this.declared.contains(stem) || hasOtherFile(stem, name));
	}

	private boolean hasOtherFile(String stem, String name) {
		return this.names.stream().anyMatch((other) -> belongsTo(other, stem) && !belongsTo(other, name));
	}

	/**
	 * Returns the two meanings of a name that continues the name of another application
	 * with an unknown suffix. Such a file must be refused.
	 */
	Optional<Ambiguity> ambiguityOf(String name) {
		String application = applicationOf(name);
		if (this.declared.contains(application)) {
			return Optional.empty();
		}
		return this.applications.stream()
			.filter((other) -> application.startsWith(other + "-"))
			.max(Comparator.comparingInt(String::length))
			.map((owner) -> new Ambiguity(suggestName(application, owner), owner, suffix(name, owner)));
	}

	/** Suggests {@code orders-api} for {@code orders-api-dev}. */
	private static String suggestName(String name, String owner) {
		int hyphen = name.lastIndexOf('-');
		if (hyphen > owner.length() && USUAL_PROFILES.contains(name.substring(hyphen + 1))) {
			return name.substring(0, hyphen);
		}
		return name;
	}

	/** Returns the longest of the applications to which a name can belong. */
	static Optional<String> longestOwner(String name, Collection<String> applications) {
		return applications.stream()
			.filter((application) -> belongsTo(name, application))
			.max(Comparator.comparingInt(String::length));
	}

	private static boolean belongsTo(String name, String stem) {
		return name.equals(stem) || name.startsWith(stem + "-");
	}

	/** Returns what follows the stem and its hyphen, or an empty string. */
	static String suffix(String name, String stem) {
		return name.equals(stem) ? "" : name.substring(stem.length() + 1);
	}

	/**
	 * A file that is either for {@code application}, or for {@code profile} of
	 * {@code owner}.
	 */
	record Ambiguity(String application, String owner, String profile) {
	}

}
