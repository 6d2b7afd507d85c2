package io.roster.quickstart;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.ensemble.MemberConfig;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.ServerEntry;

/**
 * The ZooKeeper members of a demo. The demo's folder contains a data directory and a
 * configuration file for each member, in the {@code zoo.cfg} format that ZooKeeper's own
 * scripts read.
 *
 * @param folder the demo's folder
 * @param ports the ports of the demo
 */
record Members(DemoFolder folder, Ports ports) {

	/**
	 * Returns the members with the ports of the current or most recent demo in the
	 * folder, or with the standard ports if no demo has run there.
	 */
	static Members in(DemoFolder folder) throws IOException {
		Path file = folder.portsFile();
		if (Files.exists(file)) {
			return new Members(folder, Ports.read(file));
		}
		return new Members(folder, Ports.standard(1, 0));
	}

	/**
	 * Returns the name of the member's process, such as {@code member-1}.
	 */
	static String name(int id) {
		return "member-" + id;
	}

	/**
	 * Returns the ids of all members, 1 to {@link Ports#MEMBERS}.
	 */
	static IntStream ids() {
		return IntStream.rangeClosed(1, Ports.MEMBERS);
	}

	MemberAddress clientAddress(int id) {
		return new MemberAddress(MemberAddress.LOOPBACK, this.ports.members().get(id - 1));
	}

	/**
	 * Creates the member's data directory, writes its configuration file, and returns the
	 * configuration. The file is always rewritten, because the ports may have changed.
	 */
	MemberConfig writeConfiguration(int id) throws IOException {
		MemberConfig config = MemberConfig.member(id, this.folder.memberData(id), servers());
		Files.createDirectories(this.folder.memberData(id));
		try (OutputStream out = Files.newOutputStream(configFile(id))) {
			config.toProperties().store(out, "Member " + id + " of the demo; written at each start");
		}
		return config;
	}

	/**
	 * Reads the configuration that {@link #writeConfiguration} has written.
	 */
	MemberConfig readConfiguration(int id) throws IOException {
		return MemberConfig.read(configFile(id), id);
	}

	private Path configFile(int id) {
		return this.folder.root().resolve(name(id) + ".cfg");
	}

	private List<ServerEntry> servers() {
		return ids()
			.mapToObj((id) -> new ServerEntry(id, MemberAddress.LOOPBACK, this.ports.quorum().get(id - 1),
					this.ports.election().get(id - 1), false, clientAddress(id)))
			.toList();
	}

}
