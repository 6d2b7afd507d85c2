package io.roster.command.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Names;

/**
 * The configuration files in folders, named as for Spring Cloud Config Server.
 */
public final class ConfigRepository {

	/**
	 * The application name whose configuration applies to all applications.
	 */
	public static final String SHARED = "application";

	private static final Pattern CONFIG_FILE = Pattern.compile(".+\\.(yml|yaml|properties)");

	/**
	 * The documents that any repository may have, and that nobody expects to be read.
	 */
	private static final Pattern DOCUMENT = Pattern.compile("(README|LICENSE)(\\..+)?|.+\\.md");

	/** The file in which a folder declares applications, one in each line. */
	private static final String APPLICATION_NAMES = ".application-names";

	private final List<Entry> entries = new ArrayList<>();

	private final List<String> ambiguities = new ArrayList<>();

	/** The applications that have a base file, or are declared. */
	private final Set<String> certainApplications = new HashSet<>(Set.of(SHARED));

	private final List<String> skippedFolders = new ArrayList<>();

	private final List<String> skippedFiles = new ArrayList<>();

	private final List<Path> excludedFiles = new ArrayList<>();

	private final List<Path> filesInSubfolders = new ArrayList<>();

	/**
	 * Lists the files, and finds the application and the profile of each by the rule of
	 * {@link FileNames}.
	 * @param excluded the names or paths of files and subfolders to ignore
	 * @param names names that are known to be applications
	 * @param selected the selected profiles
	 * @throws Failure if a folder is unreadable, there are no files, two files have the
	 * same name, an excluded name matches nothing, or a declared application has no file
	 */
	public ConfigRepository(List<Path> folders, Collection<String> excluded, Collection<String> names,
			Collection<String> selected, TextReader reader) {
		List<Path> files = listFiles(folders, excluded);
		files.sort(Comparator.comparing(ConfigRepository::stem));
		// Excluding a file must not change what the names of the others mean.
		List<String> stems = Stream.concat(files.stream(), this.excludedFiles.stream())
			.map(ConfigRepository::stem)
			.toList();
		Map<String, String> origins = readDeclarations(folders, reader);
		names.forEach((name) -> origins.put(name, "--application-names"));
		Set<String> profiles = new HashSet<>(selected);
		files.forEach((file) -> profiles.addAll(profilesOfDocuments(file, reader)));
		FileNames rule = new FileNames(stems, origins.keySet(), profiles);
		origins.forEach((name, origin) -> {
			if (stems.stream().noneMatch((stem) -> stem.equals(name) || stem.startsWith(name + "-"))) {
				throw missingFile("%s has '%s', but no file has this name".formatted(origin, name));
			}
		});
		this.certainApplications.addAll(stems);
		this.certainApplications.addAll(origins.keySet());
		for (Path file : files) {
			rule.ambiguityOf(stem(file))
				.ifPresentOrElse((ambiguity) -> this.ambiguities.addAll(explain(file, ambiguity)),
						() -> this.entries.add(toEntry(file, rule.applicationOf(stem(file)))));
		}
	}

	/** Returns the path of the declaring file, by application. */
	private static Map<String, String> readDeclarations(List<Path> folders, TextReader reader) {
		Map<String, String> origins = new TreeMap<>();
		for (Path folder : folders) {
			Path file = folder.resolve(APPLICATION_NAMES);
			if (Files.exists(file)) {
				reader.read(file.toString())
					.lines()
					.map(String::strip)
					.filter((line) -> !line.isEmpty() && !line.startsWith("#"))
					.forEach((name) -> origins.put(name, file.toString()));
			}
		}
		return origins;
	}

	private static List<String> profilesOfDocuments(Path file, TextReader reader) {
		try {
			return DocumentProfiles.of(reader.read(file.toString()));
		}
		catch (Failure _) {
			// Another environment's file may be unreadable. A selected file is read
			// again,
			// and then fails.
			return List.of();
		}
	}

	private static List<String> explain(Path file, FileNames.Ambiguity ambiguity) {
		String separator = nameOf(file).endsWith(".properties") ? "=" : ": ";
		return List.of(
				"%1$s: if %2$s is an application, add the line '%2$s' to %3$s, or always pass --application-names %2$s"
					.formatted(nameOf(file), ambiguity.application(), file.resolveSibling(APPLICATION_NAMES)),
				"%1$s: if %2$s is a profile of %3$s, add the line 'spring.config.activate.on-profile%4$s%2$s' to this file"
					.formatted(nameOf(file), ambiguity.profile(), ambiguity.owner(), separator));
	}

	private static Entry toEntry(Path file, String application) {
		return new Entry(file, application, FileNames.suffix(stem(file), application));
	}

	private List<Path> listFiles(List<Path> folders, Collection<String> excluded) {
		Map<String, Path> files = new TreeMap<>();
		List<Path> listed = folders.stream().map(ConfigRepository::absolute).toList();
		List<Path> ignored = excluded.stream().map(ConfigRepository::toPath).toList();
		ignored.stream().filter(ConfigRepository::isConfigFile).forEach(this.excludedFiles::add);
		List<Path> children = folders.stream().flatMap((folder) -> children(folder).stream()).toList();
		for (Path child : children) {
			String name = nameOf(child);
			if (name.startsWith(".") || listed.contains(absolute(child))) {
				continue;
			}
			if (Files.isDirectory(child) && Files.isReadable(child)) {
				children(child).stream().filter(ConfigRepository::isConfigFile).forEach(this.filesInSubfolders::add);
			}
			if (ignored.stream().anyMatch((path) -> matches(path, child))) {
				continue;
			}
			if (Files.isDirectory(child)) {
				this.skippedFolders.add(child.toString());
			}
			else if (isConfigFile(child)) {
				Path duplicate = files.putIfAbsent(name, child);
				if (duplicate != null) {
					throw new Failure(Failure.REFUSED,
							"%s and %s have the same name. Merge them, or name each after its application"
								.formatted(duplicate, child));
				}
			}
			else if (!DOCUMENT.matcher(name).matches()) {
				this.skippedFiles.add(child.toString());
			}
		}
		if (files.isEmpty()) {
			throw missingFile("there is no .yml, .yaml or .properties file in %s. Subfolders are not read"
				.formatted(Names.abbreviated(folders.stream().map(Path::toString).toList())));
		}
		ignored.forEach((path) -> requireMatch(path, folders, children));
		return new ArrayList<>(files.values());
	}

	private static boolean matches(Path excluded, Path file) {
		return absolute(file).endsWith(excluded) || absolute(file).equals(absolute(excluded));
	}

	/** After a typo, the file that was meant would be applied. */
	private void requireMatch(Path excluded, List<Path> folders, List<Path> children) {
		Stream<Path> files = Stream.concat(children.stream(), this.filesInSubfolders.stream());
		if (files.noneMatch((file) -> matches(excluded, file)) && !existsInSubfolder(excluded, folders, children)) {
			String hint = excluded.toString().contains("*")
					? ". It takes no wildcards. To leave out profiles, select the others with --profiles" : "";
			throw new Failure(Failure.REFUSED,
					"--exclude has '%s', but no file has this name%s".formatted(excluded, hint));
		}
	}

	/** Such a path is never read, so excluding it is needless, but no typo. */
	private static boolean existsInSubfolder(Path excluded, List<Path> folders, List<Path> children) {
		List<Path> known = children.stream().map(ConfigRepository::absolute).toList();
		return Stream.concat(Stream.of(excluded), folders.stream().map((folder) -> folder.resolve(excluded)))
			.map(ConfigRepository::absolute)
			.filter((path) -> !known.contains(path) && known.stream().anyMatch(path::startsWith))
			.anyMatch(Files::exists);
	}

	/**
	 * The missing file may be one of the skipped files, so the failure names them.
	 */
	private Failure missingFile(String message) {
		if (this.skippedFiles.isEmpty()) {
			return new Failure(Failure.REFUSED, message);
		}
		return new Failure(Failure.REFUSED, message + ". Also, " + skippedFilesWarning());
	}

	/**
	 * The list is complete, because no other output has these names.
	 */
	private String skippedFilesWarning() {
		return "files that do not end with .yml, .yaml or .properties were not read: "
				+ String.join(", ", this.skippedFiles);
	}

	private static List<Path> children(Path folder) {
		if (!Files.exists(folder)) {
			throw new Failure(Failure.REFUSED, folder + " does not exist");
		}
		if (!Files.isDirectory(folder)) {
			throw new Failure(Failure.REFUSED, folder + " is not a folder. For one file, see: roster config import");
		}
		try (Stream<Path> children = Files.list(folder)) {
			return children.sorted().toList();
		}
		catch (IOException ex) {
			throw new Failure(Failure.REFUSED, "%s cannot be read: %s".formatted(folder, ex));
		}
	}

	private static Path toPath(String excluded) {
		try {
			return Path.of(excluded);
		}
		catch (InvalidPathException _) {
			throw new Failure(Failure.USAGE, "--exclude has '%s', which is not the name of a file".formatted(excluded));
		}
	}

	private static boolean isConfigFile(Path file) {
		return CONFIG_FILE.matcher(nameOf(file)).matches();
	}

	private static Path absolute(Path path) {
		return path.toAbsolutePath().normalize();
	}

	private static String nameOf(Path file) {
		return String.valueOf(file.getFileName());
	}

	private static String stem(Path file) {
		String name = nameOf(file);
		return name.substring(0, name.lastIndexOf('.'));
	}

	public List<Entry> entries() {
		return List.copyOf(this.entries);
	}

	/**
	 * Returns how to declare each file that is read as a profile of an application
	 * without a base file, although its whole name is an application with stored values.
	 */
	List<String> ambiguitiesWith(Collection<String> storedApplications) {
		return this.entries.stream()
			.filter((entry) -> !this.certainApplications.contains(entry.application()))
			.filter((entry) -> storedApplications.contains(stem(entry.file())))
			.map((entry) -> ("%1$s: the application %2$s has stored values. If this file is for that application, "
					+ "add the line '%2$s' to %3$s. If %4$s is a profile of %5$s, add the line '%5$s' instead")
				.formatted(entry.name(), stem(entry.file()), entry.file().resolveSibling(APPLICATION_NAMES),
						entry.profile(), entry.application()))
			.toList();
	}

	/**
	 * Returns how to declare each ambiguous file name. These files are not among the
	 * entries.
	 */
	List<String> ambiguities() {
		return List.copyOf(this.ambiguities);
	}

	/** Returns the excluded files whose names belong to the application. */
	List<Entry> excludedFilesOf(String application) {
		return filesOf(application, this.excludedFiles);
	}

	/**
	 * Returns the files whose names belong to the application, in the direct subfolders
	 * that are not read.
	 */
	List<Entry> subfolderFilesOf(String application) {
		return filesOf(application, this.filesInSubfolders);
	}

	private List<Entry> filesOf(String application, List<Path> files) {
		if (files.isEmpty()) {
			return List.of();
		}
		List<String> applications = applications();
		return files.stream()
			.filter((file) -> nameOf(file).startsWith(application))
			.filter((file) -> FileNames.longestOwner(stem(file), applications).orElse("").equals(application))
			.map((file) -> toEntry(file, application))
			.toList();
	}

	/**
	 * Returns the applications that have files, with {@link #SHARED} first if it is among
	 * them.
	 */
	public List<String> applications() {
		return this.entries.stream()
			.map(Entry::application)
			.distinct()
			.sorted(Comparator.comparing((name) -> !name.equals(SHARED)))
			.toList();
	}

	/**
	 * Returns a warning about skipped subfolders and one about skipped files, if any.
	 */
	public List<String> warnings() {
		List<String> warnings = new ArrayList<>();
		if (!this.skippedFolders.isEmpty()) {
			warnings.add("subfolders are read only if you name them: " + Names.abbreviated(this.skippedFolders));
		}
		if (!this.skippedFiles.isEmpty()) {
			warnings.add(skippedFilesWarning());
		}
		return warnings;
	}

	/**
	 * A configuration file.
	 *
	 * @param file the path of the file
	 * @param application the application, derived from the file name
	 * @param profile the profile, derived from the file name, or an empty string for none
	 */
	public record Entry(Path file, String application, String profile) {

		/**
		 * Returns the file name, including its extension.
		 */
		public String name() {
			return nameOf(this.file);
		}

	}

}
