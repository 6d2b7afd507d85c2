package io.roster.registry.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.discovery.report.HiddenList;
import io.roster.http.access.ContextName;
import io.roster.registry.config.file.ConfigFile;
import io.roster.registry.config.file.Expansion;
import io.roster.registry.config.file.FileFormat;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.roster.registry.shared.secrets.SecretAccess.Shown;
import io.roster.registry.shared.secrets.SecretRule;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The differences between a configuration file and the stored values.
 */
@Schema(name = "ConfigurationDiff", description = "What a file would change.")
public record DiffView(@Schema(description = "What differs") List<Line> changes,
		@Schema(description = "What is stored as it is in the file") List<Line> unchanged,
		@Schema(description = "The lists that the changes touch, as the condition of a step") @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ListVersion> lists,
		@Schema(description = "What acts differently than in Spring Cloud Config Server",
				example = "[\"spring.config.import of bikesvc selects no files or profiles in Roster.\"]") @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<String> warnings,
		@Schema(description = "The format in which the file was read. Only with checkProperties") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FileFormat format,
		@Schema(description = "The profiles that have a document in the file, even an empty one. Only with checkProperties",
				example = "[\"dev\"]") @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<String> profiles,
		@JsonIgnore String application) implements Maskable {

	/**
	 * Compares a file with the stored values. A stored property that the file lacks is
	 * only listed as a deletion if the file replaces it, for example with another
	 * spelling or a shorter list.
	 */
	static DiffView compare(String application, ConfigFile file, ConfigSnapshot config) {
		DiffView diff = new DiffView(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), null, null, null,
				application);
		file.profiles().forEach((name, values) -> {
			Predicate<String> isReplaced = file.replacedBy(values.keySet());
			diff.addProfile(application, name, values, config, isReplaced);
		});
		return diff;
	}

	/**
	 * Compares a file with the stored values of all selected profiles, and lists every
	 * stored property that the file lacks as a deletion.
	 */
	static DiffView compareWithPruning(String application, ConfigFile file, ConfigSnapshot config) {
		Set<String> profiles = new TreeSet<>(file.profiles().keySet());
		profiles.add(ConfigFile.NO_PROFILE);
		storedProfiles(application, config).stream().filter(file::isSelected).forEach(profiles::add);
		DiffView diff = new DiffView(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), null, null, null,
				application);
		for (String name : profiles) {
			diff.addProfile(application, name, file.profiles().getOrDefault(name, Map.of()), config, (_) -> true);
		}
		return diff;
	}

	private static List<String> storedProfiles(String application, ConfigSnapshot config) {
		return config.requireLoadedValues()
			.children(config.root())
			.stream()
			.filter((node) -> ContextName.applicationOf(node.name()).equals(application))
			.map((node) -> ContextName.profileOf(node.name()))
			.filter(Objects::nonNull)
			.filter((profile) -> !profile.contains(","))
			.toList();
	}

	/** Returns the size of the stored values that the changes repeat. */
	long sizeOfReplacedValues() {
		long size = 0;
		for (Line line : this.changes) {
			size += (line.before != null) ? Expansion.sizeOf(line.key, line.before.length()) : 0;
		}
		return size;
	}

	DiffView withWarnings(List<String> messages) {
		return new DiffView(this.changes, this.unchanged, this.lists, messages, this.format, this.profiles,
				this.application);
	}

	DiffView withStructure(@Nullable FileFormat format, Set<String> profiles) {
		return new DiffView(this.changes, this.unchanged, this.lists, this.warnings, format, List.copyOf(profiles),
				this.application);
	}

	@Override
	public DiffView maskedFor(SecretAccess access) {
		return new DiffView(Line.maskAll(this.changes, this.application, access),
				Line.maskAll(this.unchanged, this.application, access), this.lists, this.warnings, this.format,
				this.profiles, this.application);
	}

	/**
	 * A stored property that the values lack is a deletion only if it is replaced.
	 */
	private void addProfile(String application, String name, Map<String, String> values, ConfigSnapshot config,
			Predicate<String> isReplaced) {
		String profile = name.equals(ConfigFile.NO_PROFILE) ? null : name;
		Map<String, PropertyNodes> stored = config.getProperties(PropertyKey.withProfile(application, profile));
		Set<String> keys = new TreeSet<>(values.keySet());
		keys.addAll(stored.keySet().stream().filter(isReplaced).toList());
		MaskedLists.requireMasksInPlace(stored, values);
		int earlierChanges = this.changes.size();
		keys.forEach((key) -> addLine(profile, key, stored.get(key), values.get(key)));
		StoredLists storedLists = new StoredLists(stored);
		this.changes.stream()
			.skip(earlierChanges)
			.map((line) -> HiddenList.listOf(line.key))
			.filter(Objects::nonNull)
			.distinct()
			.forEach((list) -> this.lists.add(new ListVersion(profile, list, storedLists.versionOf(list))));
	}

	/**
	 * A new property has no {@code stored} znodes, and a deletion has no {@code value}.
	 */
	private void addLine(@Nullable String profile, String key, @Nullable PropertyNodes stored, @Nullable String value) {
		String before = (stored != null) ? stored.value() : null;
		String version = (stored != null) ? stored.version() : Precondition.NO_VERSION;
		if (Objects.equals(before, value) || (value != null && SecretRule.standsFor(key, value, before))) {
			this.unchanged.add(new Line(profile, key, before, before, version, null));
		}
		else {
			this.changes.add(new Line(profile, key, before, value, version, null));
		}
	}

	/**
	 * Converts the changes to edits without preconditions, rejecting an invalid name of a
	 * property, application or profile.
	 */
	List<Edit> toEdits(String application) {
		this.changes.forEach((line) -> PropertyKey.createValidated(application, line.key()));
		return this.changes.stream().map((line) -> line.toEdit(application)).toList();
	}

	/**
	 * The stored value of a property, and its value in the file.
	 */
	@Schema(name = "ConfigurationDiffLine", description = "A property, as it is stored and as the file has it.")
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Line(@Schema(description = "Missing without a profile", example = "dev") @Nullable String profile,
			@Schema(example = "ride.price") String key,
			@Schema(description = "Missing for a new property", example = "2.50") @Nullable String before,
			@Schema(description = "Missing for a deletion", example = "2.75") @Nullable String value,
			@Schema(description = "The current version, 0 for none", example = "4294967311") String version,
			@Schema(description = SecretAccess.MASKED) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean masked) {

		/** Returns the lines of an application as the caller may see them. */
		public static List<Line> maskAll(List<Line> lines, String application, SecretAccess access) {
			return lines.stream().map((line) -> {
				Shown shown = access.show(application, line.key, line.before, line.value);
				return new Line(line.profile, line.key, shown.before(), shown.value(), line.version, shown.masked());
			}).toList();
		}

		/**
		 * Converts the line to an edit without a precondition. Does not validate the key.
		 */
		Edit toEdit(String application) {
			PropertyKey property = new PropertyKey(PropertyKey.withProfile(application, this.profile), this.key);
			return new Edit(property, this.value, new Precondition(null));
		}
	}

}
