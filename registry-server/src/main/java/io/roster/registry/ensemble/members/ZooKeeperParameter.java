package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.roster.duration.Durations;
import io.roster.ensemble.status.MemberSettings;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * The {@code zoo.cfg} parameters that the API shows, each with its unit and description.
 */
@RequiredArgsConstructor
enum ZooKeeperParameter {

	TICK_TIME("tickTime", true, "ms",
			"The length of a tick, the unit of the other times: servers and clients send heartbeats by it."),

	INIT_LIMIT("initLimit", true, "ticks", "Ticks that a follower has for connecting to the leader and catching up."),

	SYNC_LIMIT("syncLimit", true, "ticks",
			"Ticks that a follower may lag behind the leader before it is dropped; also how long a cut-off leader keeps acting as the leader."),

	DATA_DIR("dataDir", true, "path",
			"Where the snapshots and the file myid are, and the transaction logs too unless dataLogDir names another folder."),

	CLIENT_PORT("clientPort", true, "port", "Where clients connect."),

	DATA_LOG_DIR("dataLogDir", false, "path",
			"Where the transaction logs are; a disk of their own makes writes faster."),

	MIN_SESSION_TIMEOUT("minSessionTimeout", false, "ms",
			"The shortest session timeout that a client gets, two ticks by default."),

	MAX_SESSION_TIMEOUT("maxSessionTimeout", false, "ms",
			"The longest session timeout that a client gets, twenty ticks by default."),

	MAX_CLIENT_CNXNS("maxClientCnxns", false, "count",
			"How many connections one client address may have; 0 is no limit."),

	PURGE_INTERVAL("autopurge.purgeInterval", false, "hours",
			"Hours from one purge of old snapshots and logs to the next; 0 is never. Members do not report it over the client port.");

	private final String key;

	private final boolean main;

	private final String unit;

	private final String meaning;

	/**
	 * Returns the view of this parameter, with its value on each of the given members.
	 * @param purgeHours the value that {@link #PURGE_INTERVAL} shows for every member, or
	 * {@code null} if it is unknown. The other parameters ignore it
	 */
	ConfigurationView.Parameter view(List<MemberSettings> members, @Nullable Integer purgeHours) {
		List<ConfigurationView.Value> values = members.stream().map((member) -> valueOf(member, purgeHours)).toList();
		return new ConfigurationView.Parameter(this.key, this.main, this.unit, this.meaning, values);
	}

	/**
	 * Members do not report the purge interval, so it is taken from {@code purgeHours}.
	 */
	private ConfigurationView.Value valueOf(MemberSettings member, @Nullable Integer purgeHours) {
		String value = (this == PURGE_INTERVAL) ? Objects.toString(purgeHours, null) : member.value(this.key);
		return new ConfigurationView.Value(member.id(), member.address().toString(), value,
				formatDuration(value, member.value(TICK_TIME.key)));
	}

	private @Nullable String formatDuration(@Nullable String value, @Nullable String tickTime) {
		if (value == null || !value.matches("\\d{1,9}")) {
			return null;
		}
		long number = Long.parseLong(value);
		return switch (this.unit) {
			case "ms" -> Durations.format(Duration.ofMillis(number));
			case "ticks" -> formatTicks(number, tickTime);
			case "hours" -> (number > 0) ? number + "h" : null;
			default -> null;
		};
	}

	private static @Nullable String formatTicks(long ticks, @Nullable String tickTime) {
		if (tickTime == null || !tickTime.matches("\\d{1,9}")) {
			return null;
		}
		return Durations.format(Duration.ofMillis(ticks * Long.parseLong(tickTime)));
	}

}
