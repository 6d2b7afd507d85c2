package io.roster.command.services;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;

/**
 * The columns for the zone and the version in a table of instances. A column exists only
 * if an instance has a value for it.
 *
 * @param keys the metadata keys that have a column
 */
record MetadataColumns(List<String> keys) {

	static MetadataColumns of(List<JsonObject> instances) {
		return new MetadataColumns(Stream.of("zone", "version")
			.filter((key) -> instances.stream().anyMatch((instance) -> !value(instance, key).isEmpty()))
			.toList());
	}

	List<String> headings() {
		return this.keys.stream().map((key) -> key.toUpperCase(Locale.ROOT)).toList();
	}

	List<String> cells(JsonObject instance) {
		return this.keys.stream().map((key) -> value(instance, key)).toList();
	}

	private static String value(JsonObject instance, String key) {
		return instance.getObject("metadata", new JsonObject()).getString(key, "");
	}

}
