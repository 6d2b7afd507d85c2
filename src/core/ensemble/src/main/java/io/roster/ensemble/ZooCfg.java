package io.roster.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.ServerEntry;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@link MemberConfig} and ZooKeeper's {@code zoo.cfg} format. Each
 * known parameter is consumed as it is read, and the remaining parameters are passed on
 * to ZooKeeper unchanged.
 */
final class ZooCfg {

	/**
	 * Additional four-letter commands that the user has enabled. The system property is
	 * read only once, because each member overwrites it on startup.
	 */
	private static final String ADDITIONAL_COMMANDS = System.getProperty("zookeeper.4lw.commands.whitelist", "");

	/**
	 * The highest allowed member id. Session ids are unique only if the members' ids
	 * differ in their lowest eight bits (see {@code SessionTrackerImpl}).
	 */
	private static final int HIGHEST_ID = 255;

	private final Map<String, String> remaining = new TreeMap<>();

	/**
	 * Copies the properties, stripping whitespace from their names and values.
	 */
	ZooCfg(Properties properties) {
		properties.stringPropertyNames()
			.forEach((name) -> this.remaining.put(name.strip(), properties.getProperty(name).strip()));
	}

	/**
	 * Builds the configuration by consuming the properties. Drops
	 * {@code standaloneEnabled} and {@code peerType}, which follow from the server list,
	 * and passes on unknown parameters.
	 * @param id the member's id, or {@code null} to read it from {@code myid} (or to use
	 * 1 for a standalone member)
	 * @throws IllegalArgumentException if {@code dynamicConfigFile} is set, or a value is
	 * missing or invalid
	 */
	MemberConfig read(@Nullable Integer id) {
		if (this.remaining.containsKey("dynamicConfigFile")) {
			throw new IllegalArgumentException("dynamicConfigFile is not read here, but names "
					+ this.remaining.get("dynamicConfigFile") + ": put its server.N lines in its place");
		}
		MemberStorage storage = consumeStorage();
		MemberTiming timing = consumeTiming();
		List<ServerEntry> servers = consumeServers();
		int memberId;
		if (id != null) {
			memberId = id;
		}
		else if (servers.isEmpty()) {
			memberId = 1;
		}
		else {
			memberId = readId(storage.dataDir());
		}
		MemberAddress client = consumeClientAddress(memberId, servers);
		// Both parameters follow from the server list, and write() adds them again.
		this.remaining.remove("standaloneEnabled");
		this.remaining.remove("peerType");
		return new MemberConfig(memberId, client, storage, timing, servers, this.remaining);
	}

	private MemberStorage consumeStorage() {
		String dataDir = this.remaining.remove("dataDir");
		if (dataDir == null || dataDir.isBlank()) {
			throw new IllegalArgumentException("dataDir must name the directory of the member's data, but is missing");
		}
		String dataLogDir = this.remaining.remove("dataLogDir");
		if (dataLogDir == null) {
			dataLogDir = dataDir;
		}
		return new MemberStorage(Path.of(dataDir), Path.of(dataLogDir),
				consumeInt("autopurge.snapRetainCount", MemberStorage.DEFAULT_SNAP_RETAIN_COUNT),
				consumeInt("autopurge.purgeInterval", MemberStorage.DEFAULT_PURGE_INTERVAL_HOURS));
	}

	private MemberTiming consumeTiming() {
		MemberTiming defaults = MemberTiming.DEFAULTS;
		Duration tickTime = consumeMillis("tickTime", defaults.tickTime());
		MemberTiming ticks = MemberTiming.ofTicks(tickTime, consumeInt("initLimit", defaults.initLimit()),
				consumeInt("syncLimit", defaults.syncLimit()));
		return new MemberTiming(tickTime, ticks.initLimit(), ticks.syncLimit(),
				consumeMillis("minSessionTimeout", ticks.minSessionTimeout()),
				consumeMillis("maxSessionTimeout", ticks.maxSessionTimeout()));
	}

	private List<ServerEntry> consumeServers() {
		List<ServerEntry> servers = new ArrayList<>();
		this.remaining.forEach((name, value) -> {
			if (name.startsWith("server.")) {
				int id = parseInt(name, name.substring("server.".length()));
				if (id < 1 || id > HIGHEST_ID) {
					throw new IllegalArgumentException("A member's id must be from 1 to 255, but is " + id);
				}
				servers.add(ServerEntry.parse(id, value));
			}
		});
		this.remaining.keySet().removeIf((name) -> name.startsWith("server."));
		servers.sort(Comparator.comparingInt(ServerEntry::id));
		return servers;
	}

	private MemberAddress consumeClientAddress(int id, List<ServerEntry> servers) {
		String host = this.remaining.remove("clientPortAddress");
		String port = this.remaining.remove("clientPort");
		MemberAddress listed = servers.stream()
			.filter((server) -> server.id() == id)
			.findFirst()
			.map(ServerEntry::client)
			.orElse(new MemberAddress(MemberAddress.LOOPBACK, MemberAddress.DEFAULT_CLIENT_PORT));
		String clientHost = listed.host();
		if (host != null) {
			clientHost = MemberAddress.withoutBrackets(host);
		}
		int clientPort = listed.port();
		if (port != null) {
			clientPort = parseInt("clientPort", port);
		}
		return new MemberAddress(clientHost, clientPort);
	}

	private int consumeInt(String name, int defaultValue) {
		String value = this.remaining.remove(name);
		if (value == null) {
			return defaultValue;
		}
		return parseInt(name, value);
	}

	private Duration consumeMillis(String name, Duration defaultValue) {
		String value = this.remaining.remove(name);
		if (value == null) {
			return defaultValue;
		}
		return Duration.ofMillis(parseInt(name, value));
	}

	/**
	 * Parses a whole number, or throws an {@link IllegalArgumentException} that names the
	 * parameter.
	 */
	static int parseInt(String name, String value) {
		try {
			return Integer.parseInt(value);
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException(name + " must be a whole number, but is '" + value + "'", ex);
		}
	}

	private static int readId(Path dataDir) {
		Path file = dataDir.resolve(DataDirectory.ID_FILE);
		try {
			return parseInt(file.toString(), Files.readString(file).strip());
		}
		catch (IOException ex) {
			throw new IllegalArgumentException("The member's id is not known: write it into " + file
					+ " (the N of this member's server.N line, alone) or give it on start", ex);
		}
	}

	/**
	 * Converts a configuration to {@code zoo.cfg} properties. Unless its additional
	 * parameters say otherwise, these enable Roster's and the user's four-letter commands
	 * and disable ZooKeeper's admin server. {@code standaloneEnabled} and
	 * {@code peerType} are derived from the server list.
	 */
	static Properties write(MemberConfig config) {
		Properties properties = new Properties();
		String enabledCommands = MemberConfig.FOUR_LETTER_WORDS;
		if (!ADDITIONAL_COMMANDS.isBlank()) {
			enabledCommands += "," + ADDITIONAL_COMMANDS;
		}
		properties.setProperty("4lw.commands.whitelist", enabledCommands);
		// The admin server would listen on all interfaces, and needs Jetty, which is not
		// on the class path.
		properties.setProperty("admin.enableServer", "false");
		config.other().forEach(properties::setProperty);
		properties.setProperty("dataDir", config.storage().dataDir().toString());
		properties.setProperty("dataLogDir", config.storage().dataLogDir().toString());
		properties.setProperty("autopurge.snapRetainCount", String.valueOf(config.storage().snapRetainCount()));
		properties.setProperty("autopurge.purgeInterval", String.valueOf(config.storage().purgeIntervalHours()));
		properties.setProperty("clientPort", String.valueOf(config.client().port()));
		properties.setProperty("clientPortAddress", config.client().host());
		properties.setProperty("tickTime", String.valueOf(config.timing().tickTime().toMillis()));
		properties.setProperty("initLimit", String.valueOf(config.timing().initLimit()));
		properties.setProperty("syncLimit", String.valueOf(config.timing().syncLimit()));
		properties.setProperty("minSessionTimeout", String.valueOf(config.timing().minSessionTimeout().toMillis()));
		properties.setProperty("maxSessionTimeout", String.valueOf(config.timing().maxSessionTimeout().toMillis()));
		// If standaloneEnabled is true, ZooKeeper ignores a single server entry and runs
		// standalone.
		properties.setProperty("standaloneEnabled", String.valueOf(!config.isDistributed()));
		config.servers().forEach((server) -> properties.setProperty("server." + server.id(), server.value()));
		ServerEntry self = config.self();
		if (self != null) {
			String peerType = self.observer() ? "observer" : "participant";
			properties.setProperty("peerType", peerType);
		}
		return properties;
	}

}
