package io.roster.registry.config.file;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.roster.http.problem.InvalidRequestException;

/**
 * The files that Spring Cloud Config Server would read for one application: its own
 * files, and the shared files with the name {@code application}.
 */
public final class RepositoryFiles {

	private static final String SHARED = "application";

	/** In Spring Boot's order, from the lowest priority to the highest. */
	private static final List<String> EXTENSIONS = List.of("yaml", "yml", "properties");

	/** The properties that tell Spring Boot which other files to read. */
	private static final Pattern SELECTS_FILES = Pattern
		.compile("spring\\.(config\\.import|profiles\\.(active|include|default|group\\..+))(\\[\\d+])?");

	private final String application;

	private final List<Source> own = new ArrayList<>();

	private final List<Source> shared = new ArrayList<>();

	/**
	 * Sorts files by their names.
	 * @param application the name of the application, without a profile
	 * @param texts the text of each file, by the file's name
	 * @throws InvalidRequestException if a file belongs to another application, or if the
	 * application has no file
	 */
	public RepositoryFiles(String application, Map<String, String> texts) {
		this.application = application;
		texts.forEach(this::add);
		if (this.own.isEmpty()) {
			throw invalid("files has no file of %s, such as %s.yml.".formatted(application, application));
		}
	}

	private void add(String name, String text) {
		int dot = name.lastIndexOf('.');
		String extension = name.substring(dot + 1);
		if (dot < 0 || !EXTENSIONS.contains(extension)) {
			throw invalid(name + " does not end with .yml, .yaml or .properties.");
		}
		String stem = name.substring(0, dot);
		if (belongsTo(this.application, stem)) {
			this.own.add(new Source(name, profile(this.application, stem), extension, text));
		}
		else if (belongsTo(SHARED, stem)) {
			this.shared.add(new Source(name, profile(SHARED, stem), extension, text));
		}
		else {
			throw invalid("%s is not a file of %s.".formatted(name, this.application));
		}
	}

	private static boolean belongsTo(String application, String stem) {
		return stem.equals(application) || (stem.startsWith(application + "-") && !stem.endsWith("-"));
	}

	private static String profile(String application, String stem) {
		return stem.equals(application) ? ConfigFile.NO_PROFILE : stem.substring(application.length() + 1);
	}

	/**
	 * Merges the application's own files.
	 * @return the values to store
	 * @throws InvalidRequestException if a file cannot be read or stored
	 */
	public ConfigFile values() {
		return merge(this.own);
	}

	/**
	 * Finds the values that act differently in Roster, while one profile is active.
	 * @return a message for each of these values
	 */
	public List<String> warnings() {
		ConfigFile values = values();
		List<String> warnings = priorityWarnings(values);
		warnings.addAll(values.warnings(this.application));
		for (Map<String, String> profile : values.profiles().values()) {
			for (String key : profile.keySet()) {
				if (SELECTS_FILES.matcher(key).matches()) {
					warnings.add("%s of %s selects no files or profiles in Roster. Set it in the application itself."
						.formatted(key, this.application));
				}
			}
		}
		return warnings;
	}

	/**
	 * Config Server ranks a profile's document with the file that contains it. Roster
	 * ranks it with the profile's file.
	 */
	private List<String> priorityWarnings(ConfigFile values) {
		ConfigFile ownProfileFiles = merge(this.own.stream().filter(Source::hasProfile).toList());
		ConfigFile sharedProfileFiles = merge(this.shared.stream().filter(Source::hasProfile).toList());
		List<String> warnings = new ArrayList<>();
		merge(this.shared).profiles().forEach((profile, sharedValues) -> {
			Predicate<String> isInOwnBase = setBy(values, ConfigFile.NO_PROFILE);
			Predicate<String> isInOwnProfile = setBy(values, profile);
			Predicate<String> isInOwnProfileFile = setBy(ownProfileFiles, profile);
			sharedValues.forEach((key, value) -> {
				boolean ownWinsInRoster = isInOwnProfile.test(key);
				boolean isInSharedProfileFile = sharedProfileFiles.valuesOf(profile).containsKey(key);
				boolean isOwn = ownWinsInRoster || isInOwnBase.test(key);
				boolean ownWinsInConfigServer = isInSharedProfileFile ? isInOwnProfileFile.test(key) : isOwn;
				String ownValue = values.valuesOf(ownWinsInRoster ? profile : ConfigFile.NO_PROFILE).get(key);
				if (ownWinsInRoster != ownWinsInConfigServer && !value.equals(ownValue)) {
					warnings.add(priorityWarning(key, profile, ownWinsInRoster));
				}
			});
		});
		return warnings;
	}

	private static Predicate<String> setBy(ConfigFile file, String profile) {
		return file.replacedBy(file.valuesOf(profile).keySet());
	}

	private String priorityWarning(String key, String profile, boolean ownWins) {
		String winner = ownWins ? this.application : SHARED;
		String loser = ownWins ? SHARED : this.application;
		return "%s of %s with the profile %s: Config Server prefers the value of '%s', and Roster the value of '%s'. Set it in %s-%s.yml."
			.formatted(key, this.application, profile, loser, winner, this.application, profile);
	}

	private static ConfigFile merge(List<Source> sources) {
		Comparator<Source> priority = Comparator.comparing(Source::profile)
			.thenComparingInt((source) -> EXTENSIONS.indexOf(source.extension()));
		ConfigFile merged = ConfigFile.empty();
		for (Source source : sources.stream().sorted(priority).toList()) {
			try {
				merged.append(source.text(), source.format(), source.profile());
			}
			catch (InvalidRequestException ex) {
				throw invalid(source.name() + ": " + ex.getMessage());
			}
		}
		return merged;
	}

	private static InvalidRequestException invalid(String fact) {
		return new InvalidRequestException("files", fact);
	}

	private record Source(String name, String profile, String extension, String text) {

		boolean hasProfile() {
			return !this.profile.equals(ConfigFile.NO_PROFILE);
		}

		FileFormat format() {
			return this.extension.equals("properties") ? FileFormat.PROPERTIES : FileFormat.YAML;
		}

	}

}
