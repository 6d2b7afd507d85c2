package io.roster.ensemble.status;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The settings that a member reports through the four-letter command {@code conf}.
 *
 * @param id the member's id, or {@code null} if unknown
 * @param address the address at which the member was queried
 * @param reported whether the member reported its settings
 * @param values the effective values, keyed by ZooKeeper's parameter names; empty if not
 * reported
 * @param servers the member's {@code server.N} entries, keyed by id; empty if not
 * reported or if the member is standalone
 */
public record MemberSettings(@Nullable Integer id, MemberAddress address, boolean reported, Map<String, String> values,
		Map<Integer, String> servers) {

	/**
	 * Creates the settings with immutable copies of the maps.
	 */
	public MemberSettings {
		values = Map.copyOf(values);
		servers = Map.copyOf(servers);
	}

	/**
	 * Returns the effective value of a setting.
	 * @param name ZooKeeper's name for the setting
	 * @return the value, or {@code null} if the member did not report it
	 */
	public @Nullable String value(String name) {
		return this.values.get(name);
	}

}
