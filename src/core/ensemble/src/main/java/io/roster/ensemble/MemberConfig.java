package io.roster.ensemble;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.ServerEntry;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a member, equivalent to a {@code zoo.cfg} file. Used for members
 * that run inside an application, in a {@link LocalEnsemble}, or in their own process.
 *
 * @param id the member's id, as stored in {@code myid}; irrelevant for a standalone
 * member
 * @param client the address to listen on for clients. The default is loopback, whereas
 * ZooKeeper's own default is all interfaces
 * @param storage the storage settings
 * @param timing the timing settings
 * @param servers all members of the ensemble, including this one; empty for a standalone
 * member
 * @param other additional ZooKeeper parameters, passed on unchanged. ZooKeeper turns
 * unknown parameters into system properties named {@code zookeeper.<name>}, which all
 * members in a JVM share
 */
public record MemberConfig(int id, MemberAddress client, MemberStorage storage, MemberTiming timing,
		List<ServerEntry> servers, Map<String, String> other) {

	/**
	 * The four-letter commands that are enabled on the client port, for
	 * {@link EnsembleStatus} and for probes. Anyone can send these commands, so none of
	 * them changes state or reveals a znode name. {@code mntr} is left out because its
	 * metrics include the names of all top-level znodes, such as those of teams.
	 */
	static final String FOUR_LETTER_WORDS = "srvr,conf,ruok,isro,wchs,hash";

	/**
	 * Copies the collections and validates the server list, which may be empty.
	 * @throws IllegalArgumentException if the list has duplicate ids, consists only of
	 * observers, or lacks this member's id
	 */
	public MemberConfig {
		servers = List.copyOf(servers);
		other = Map.copyOf(other);
		long ids = servers.stream().mapToInt(ServerEntry::id).distinct().count();
		if (ids != servers.size()) {
			throw new IllegalArgumentException(
					"Each server.N must appear in the list once, but the ids are " + formatIds(servers));
		}
		if (!servers.isEmpty() && servers.stream().allMatch(ServerEntry::observer)) {
			throw new IllegalArgumentException("An ensemble needs a member that votes, but all of server."
					+ formatIds(servers) + " are observers");
		}
		if (!servers.isEmpty() && servers.stream().noneMatch((server) -> server.id() == id)) {
			throw new IllegalArgumentException("The member's id must be one of the server list, " + formatIds(servers)
					+ ", but is " + id + ": add a line server." + id + " or correct the id");
		}
	}

	/**
	 * Creates the configuration of a standalone member that uses the default timing,
	 * listens on loopback, and purges old snapshots every hour.
	 * @param dataDir the data directory, which is created when the member starts
	 * @param clientPort the loopback port for clients
	 * @return the configuration
	 */
	public static MemberConfig standalone(Path dataDir, int clientPort) {
		return new MemberConfig(1, new MemberAddress(MemberAddress.LOOPBACK, clientPort), MemberStorage.in(dataDir),
				MemberTiming.DEFAULTS, List.of(), Map.of());
	}

	/**
	 * Creates the configuration of an ensemble member, taking the client address from the
	 * member's entry in the server list.
	 * @param id the member's id
	 * @param dataDir the data directory, which is created when the member starts
	 * @param servers all members of the ensemble
	 * @return the configuration
	 * @throws IllegalArgumentException if the member's entry is missing or has no client
	 * port
	 */
	public static MemberConfig member(int id, Path dataDir, List<ServerEntry> servers) {
		MemberAddress client = servers.stream()
			.filter((server) -> server.id() == id)
			.findFirst()
			.map(ServerEntry::client)
			.orElseThrow(() -> new IllegalArgumentException("The server list must have a line server." + id
					+ " that ends with ;host:clientPort, but it has " + servers));
		return new MemberConfig(id, client, MemberStorage.in(dataDir), MemberTiming.DEFAULTS, servers, Map.of());
	}

	/**
	 * Reads the parameters of a {@code zoo.cfg}. A missing client address or port is
	 * taken from the member's server entry, and otherwise defaults to loopback or 2181.
	 * @param properties the content of the file
	 * @param id the member's id, or {@code null} to read it from {@code myid} in the data
	 * directory (or to use 1 for a standalone member)
	 * @return the configuration
	 * @throws IllegalArgumentException if a value cannot be used; the message names it
	 * and what is expected
	 */
	public static MemberConfig fromProperties(Properties properties, @Nullable Integer id) {
		return new ZooCfg(properties).read(id);
	}

	/**
	 * Reads a {@code zoo.cfg} as described for {@link #fromProperties}.
	 * @param file the file, encoded in UTF-8
	 * @param id the member's id, or {@code null} to read it from {@code myid} in the data
	 * directory (or to use 1 for a standalone member)
	 * @return the configuration
	 * @throws IllegalArgumentException if a value cannot be used; the message names it
	 * and what is expected
	 * @throws IOException if the file cannot be read
	 */
	public static MemberConfig read(Path file, @Nullable Integer id) throws IOException {
		Properties properties = new Properties();
		try (Reader reader = Files.newBufferedReader(file)) {
			properties.load(reader);
		}
		catch (CharacterCodingException ex) {
			throw new IOException(file + " is not valid UTF-8: save it as UTF-8", ex);
		}
		return fromProperties(properties, id);
	}

	/**
	 * Converts this configuration to the {@code zoo.cfg} format. Unless the additional
	 * parameters say otherwise, the result enables the four-letter commands that Roster
	 * needs and disables ZooKeeper's admin server.
	 * @return properties that {@link #fromProperties} and ZooKeeper's own scripts can
	 * read
	 */
	public Properties toProperties() {
		return ZooCfg.write(this);
	}

	/**
	 * Returns a copy of this configuration with the given timing.
	 * @param timing the timing settings
	 * @return a new configuration
	 */
	public MemberConfig withTiming(MemberTiming timing) {
		return new MemberConfig(this.id, this.client, this.storage, timing, this.servers, this.other);
	}

	/**
	 * Returns a copy of this configuration in which an additional ZooKeeper parameter is
	 * added or replaced.
	 * @param name the name of the parameter, as in {@code zoo.cfg}
	 * @param value the value of the parameter
	 * @return a new configuration
	 */
	public MemberConfig with(String name, String value) {
		Map<String, String> more = new TreeMap<>(this.other);
		more.put(name, value);
		return new MemberConfig(this.id, this.client, this.storage, this.timing, this.servers, more);
	}

	/**
	 * Returns whether the member belongs to an ensemble and therefore needs a quorum.
	 * @return {@code true} if the server list has any entry, even if it is only this
	 * member's
	 */
	public boolean isDistributed() {
		return !this.servers.isEmpty();
	}

	/**
	 * Returns this member's entry in the server list, or {@code null} for a standalone
	 * member.
	 */
	@Nullable ServerEntry self() {
		return this.servers.stream().filter((server) -> server.id() == this.id).findFirst().orElse(null);
	}

	/**
	 * Returns whether the quorum and election ports listen on all addresses. The member's
	 * name may then stand for an address that this host does not have, as with NAT.
	 */
	boolean listensOnAllAddresses() {
		return Boolean.parseBoolean(this.other.get("quorumListenOnAllIPs"));
	}

	/**
	 * Returns the address at which clients on the same host can reach this member.
	 * @return the client address, with a wildcard replaced by loopback
	 */
	public MemberAddress reachableClient() {
		if (this.client.isWildcard()) {
			return new MemberAddress(MemberAddress.LOOPBACK, this.client.port());
		}
		return this.client;
	}

	private static String formatIds(List<ServerEntry> servers) {
		return servers.stream().map((server) -> String.valueOf(server.id())).collect(Collectors.joining(", "));
	}

}
