package io.roster.registry.config.file;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.roster.http.problem.InvalidRequestException;

/**
 * The files that Spring Cloud Config Server would read for one application: its own
 * files, and the shared files with the name {@code application}.
 */
public final class RepositoryFiles {

	private static final String SHARED = "application";

	/**
	 * The file extensions in Spring Boot's order of priority, lowest first.
	 */
	private static final List<String> EXTENSIONS = List.of("yaml", "yml", "properties");

	private final String application;

	private final Predicate<String> selectedProfiles;

	private final List<Source> ownFiles = new ArrayList<>();

	private final List<Source> sharedFiles = new ArrayList<>();

	private final ConfigFile own;

	private final ConfigFile shared;

	/**
	 * Classifies the files by name as the application's own files or as shared files, and
	 * parses them.
	 * @param application the name of the application, without a profile
	 * @param texts the content of each file, by file name
	 * @param selectedProfiles tests whether the files and documents of a profile count
	 * @param expansion counts what the files expand to
	 * @throws InvalidRequestException if a file has an unknown extension or belongs to
	 * another application, if the application has no file, or if the files expand too far
	 */
	public RepositoryFiles(String application, Map<String, String> texts, Predicate<String> selectedProfiles,
			Expansion expansion) {
		this.application = application;
		this.selectedProfiles = selectedProfiles;
		texts.forEach(this::add);
		if (this.ownFiles.isEmpty()) {
			throw invalid("files has no file of %s, such as %s.yml.".formatted(application, application));
		}
		this.own = merge(this.ownFiles, expansion);
		this.shared = merge(this.sharedFiles, expansion);
		this.own.problems().addAll(this.shared.problems());
	}

	private void add(String name, String text) {
		int dot = name.lastIndexOf('.');
		String extension = name.substring(dot + 1);
		if (dot < 0 || !EXTENSIONS.contains(extension)) {
			throw invalid(name + " does not end with .yml, .yaml or .properties.");
		}
		String stem = name.substring(0, dot);
		if (belongsTo(this.application, stem)) {
			this.ownFiles.add(new Source(name, extractProfile(this.application, stem), extension, text));
		}
		else if (belongsTo(SHARED, stem)) {
			this.sharedFiles.add(new Source(name, extractProfile(SHARED, stem), extension, text));
		}
		else {
			throw invalid("%s is not a file of %s.".formatted(name, this.application));
		}
	}

	private static boolean belongsTo(String application, String stem) {
		return stem.equals(application) || (stem.startsWith(application + "-") && !stem.endsWith("-"));
	}

	private static String extractProfile(String application, String stem) {
		return stem.equals(application) ? ConfigFile.NO_PROFILE : stem.substring(application.length() + 1);
	}

	/**
	 * Returns the application's own files, merged.
	 * @return the values to store, with the problems of both the own and the shared files
	 */
	public ConfigFile values() {
		return this.own;
	}

	/**
	 * Returns warnings about values that behave differently in Roster than in Config
	 * Server, assuming that a single profile is active. Covers a different priority of
	 * shared and own values, and the warnings of the merged file.
	 * @return a message for each of these values
	 */
	public List<String> warnings() {
		List<String> warnings = priorityDifferences();
		warnings.addAll(this.own.warnings(this.application));
		return warnings;
	}

	/**
	 * Finds the properties for which Config Server would choose another value. It gives a
	 * profile-specific document the priority of the file that contains it, whereas Roster
	 * gives it the priority of the profile's file.
	 * @return a message for each of these properties
	 */
	public List<String> priorityDifferences() {
		ConfigFile ownProfileFiles = mergeProfileFiles(this.ownFiles);
		ConfigFile sharedProfileFiles = mergeProfileFiles(this.sharedFiles);
		List<String> warnings = new ArrayList<>();
		Predicate<String> isInOwnBase = setBy(this.own, ConfigFile.NO_PROFILE);
		this.shared.profiles().forEach((profile, sharedValues) -> {
			Predicate<String> isInOwnProfile = setBy(this.own, profile);
			Predicate<String> isInOwnProfileFile = setBy(ownProfileFiles, profile);
			sharedValues.forEach((key, value) -> {
				boolean ownWinsInRoster = isInOwnProfile.test(key);
				boolean isInSharedProfileFile = sharedProfileFiles.valuesOf(profile).containsKey(key);
				boolean isOwn = ownWinsInRoster || isInOwnBase.test(key);
				boolean ownWinsInConfigServer = isInSharedProfileFile ? isInOwnProfileFile.test(key) : isOwn;
				String ownProfile = ownWinsInRoster ? profile : ConfigFile.NO_PROFILE;
				String ownValue = this.own.valuesOf(ownProfile).get(key);
				boolean ownWinsOnlyInRoster = ownWinsInRoster && !ownWinsInConfigServer;
				boolean ownWinsOnlyInConfigServer = ownWinsInConfigServer && !ownWinsInRoster;
				if ((ownWinsOnlyInRoster || ownWinsOnlyInConfigServer) && !value.equals(ownValue)) {
					warnings.add(describeDifference(key, profile, ownWinsInRoster));
				}
			});
		});
		return warnings;
	}

	private static Predicate<String> setBy(ConfigFile file, String profile) {
		return file.replacedBy(file.valuesOf(profile).keySet());
	}

	private String describeDifference(String key, String profile, boolean ownWins) {
		String winner = ownWins ? this.application : SHARED;
		String loser = ownWins ? SHARED : this.application;
		return "%s of %s with the profile %s: Config Server prefers the value of '%s', and Roster the value of '%s'. Set the value that you want in %s-%s.yml, which wins in both."
			.formatted(key, this.application, profile, loser, winner, this.application, profile);
	}

	private ConfigFile mergeProfileFiles(List<Source> sources) {
		return merge(sources.stream().filter(Source::hasProfile).toList(), new Expansion());
	}

	private ConfigFile merge(List<Source> sources, Expansion expansion) {
		Comparator<Source> priority = Comparator.comparing(Source::profile)
			.thenComparingInt((source) -> EXTENSIONS.indexOf(source.extension()));
		ConfigFile merged = new ConfigFile(expansion, this.selectedProfiles);
		for (Source source : sources.stream().sorted(priority).toList()) {
			merged.append(source.name(), source.text(), source.format(), source.profile());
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
