package io.roster.command.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * The differences between configuration files and the stored values of one application
 * and its profiles.
 *
 * @param application the name of the application
 * @param json the server's comparison, to which the results of the command are added
 */
public record ConfigDiff(String application, JsonObject json) {

	public boolean hasChanges() {
		return !entries(false).isEmpty();
	}

	/** Returns whether the files have any value. */
	public boolean hasValues() {
		return edits(true).stream().anyMatch((edit) -> edit.value() != null);
	}

	/** Returns whether the files have a value for a profile, which is empty for none. */
	boolean hasValues(String profile) {
		return entries(true).stream().anyMatch((entry) -> isOf(profile, entry) && entry.has("value"));
	}

	/**
	 * Removes a profile from the comparison.
	 * @return whether it had changes
	 */
	boolean omit(String profile) {
		this.json.getArray("unchanged", new JsonArray()).removeIf((entry) -> isOf(profile, (JsonObject) entry));
		return this.json.getArray("changes", new JsonArray()).removeIf((entry) -> isOf(profile, (JsonObject) entry));
	}

	private static boolean isOf(String profile, JsonObject entry) {
		return entry.getString("profile", "").equals(profile);
	}

	/**
	 * Returns these changes with their real values, to be written and never printed.
	 * @param comparison repeats the comparison without masks. It is only called if a
	 * change has one
	 */
	ConfigDiff unmasked(Supplier<JsonObject> comparison) {
		if (entries(false).stream().noneMatch((entry) -> entry.getBoolean("masked"))) {
			return this;
		}
		Map<List<String>, JsonObject> real = new HashMap<>();
		new ConfigDiff(this.application, comparison.get()).entries(false)
			.forEach((entry) -> real.put(identify(entry), entry));
		JsonArray changes = new JsonArray();
		for (JsonObject shown : entries(false)) {
			JsonObject change = real.get(identify(shown));
			if (change == null) {
				throw new Failure(Failure.REFUSED,
						"nothing was changed, because somebody has written %s of %s meanwhile. Run the command again"
							.formatted(shown.getString("key"), this.application));
			}
			changes.add(change);
		}
		JsonObject unmasked = new JsonObject(this.json);
		unmasked.put("changes", changes);
		return new ConfigDiff(this.application, unmasked);
	}

	private static List<String> identify(JsonObject entry) {
		return List.of(entry.getString("profile", ""), entry.getString("key"), entry.getString("version", ""));
	}

	/** Returns the latest version that was compared or written. */
	long latestVersion() {
		return Stream.concat(Stream.of(this.json), entries(true).stream())
			.mapToLong(UsageWait::versionOf)
			.max()
			.orElseThrow();
	}

	/**
	 * Returns how many of the compared properties already have a stored value.
	 */
	public long storedCount() {
		return edits(true).stream().filter((edit) -> edit.before() != null).count();
	}

	public long deletionCount() {
		return edits(false).stream().filter((edit) -> edit.value() == null).count();
	}

	/**
	 * Returns the changes as edits, optionally followed by an edit for each unchanged
	 * property.
	 */
	public List<ConfigEdit> edits(boolean withUnchanged) {
		return entries(withUnchanged).stream().map(this::toEdit).toList();
	}

	/**
	 * Prints the changes under headings such as "orders:" and "orders,dev:", or a message
	 * that the application already has these values.
	 * @param implied the name whose heading is omitted if it comes first, or {@code null}
	 * to print all headings
	 */
	public void print(Terminal terminal, @Nullable String implied) {
		String heading = implied;
		for (ConfigEdit edit : edits(false)) {
			if (!edit.application().equals(heading)) {
				heading = edit.application();
				terminal.print(Terminal.escape(heading) + ":");
			}
			edit.printDiff(terminal);
		}
		if (!hasChanges()) {
			terminal.print(Terminal.escape(this.application) + " has these values already.");
		}
	}

	/**
	 * Prints the server's warnings to standard error.
	 */
	public void printWarnings(Terminal terminal) {
		warnings().forEach(terminal::printError);
	}

	/** Returns the server's warnings about the file. */
	List<String> warnings() {
		return Api.texts(this.json, "warnings");
	}

	/**
	 * Writes the given changes atomically and returns the response. Fails if one of the
	 * values, or its list, has been modified concurrently.
	 */
	public JsonObject write(Api api, List<ConfigEdit> edits, @Nullable String reason) {
		Set<ConfigEdit> selected = Set.copyOf(edits);
		JsonObject body = new JsonObject();
		body.put("reason", reason);
		List<JsonObject> changes = new ArrayList<>();
		for (JsonObject change : entries(false)) {
			if (!selected.contains(toEdit(change))) {
				continue;
			}
			JsonObject item = new JsonObject(change);
			item.remove("before");
			item.put("delete", !change.has("value"));
			changes.add(item);
		}
		body.put("changes", changes);
		if (this.json.has("lists")) {
			body.put("lists", this.json.getArray("lists"));
		}
		return api.change("POST", Api.path("/config/%s", this.application), body);
	}

	/**
	 * Adds the usage that the instances have reported to the JSON entry of each awaited
	 * edit.
	 */
	public void addUsage(UsageWait wait, List<ConfigEdit> awaited) {
		Set<ConfigEdit> known = Set.copyOf(awaited);
		for (JsonObject entry : entries(true)) {
			ConfigEdit edit = toEdit(entry);
			if (known.contains(edit)) {
				entry.put("usage", wait.json(edit));
			}
		}
	}

	private List<JsonObject> entries(boolean withUnchanged) {
		List<JsonObject> lines = new ArrayList<>(ValueUsage.objects(this.json, "changes"));
		if (withUnchanged) {
			lines.addAll(ValueUsage.objects(this.json, "unchanged"));
		}
		return lines;
	}

	private ConfigEdit toEdit(JsonObject entry) {
		String name = this.application;
		if (entry.has("profile")) {
			name += "," + entry.getString("profile");
		}
		return new ConfigEdit(name, entry.getString("key"), entry.getString("before"), entry.getString("value"));
	}

}
