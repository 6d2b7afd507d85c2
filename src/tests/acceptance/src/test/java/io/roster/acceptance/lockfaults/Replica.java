package io.roster.acceptance.lockfaults;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.roster.acceptance.Command;
import io.roster.acceptance.Host;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;

/**
 * A replica of the lock service in a process of its own, and its links to the members.
 */
final class Replica implements AutoCloseable {

	/** All clients of a run have it. */
	static final String API_KEY = "rk_fleet";

	/** The SHA-256 of the key. */
	private static final String HASH = "ffeffe7a209280af09171cac5f525935701fe11f5588039f25a10097568eb7cc";

	private final int port = FreePorts.next();

	private final Host host;

	private final Path folder;

	private final String members;

	private final List<Link> links;

	private volatile RunningApplication process;

	/**
	 * Starts a replica.
	 * @param host where it runs
	 * @param folder where its log goes
	 * @param members where it connects
	 * @param links its links to the members, if that is where it connects
	 */
	Replica(Host host, Path folder, List<String> members, List<Link> links) {
		this.host = host;
		this.folder = folder;
		this.members = String.join(",", members);
		this.links = links;
		this.process = launch();
	}

	/** Starts a replica whose way to the members leads through this process. */
	static Replica withLinks(Host host, Path folder, Host here, List<String> members) {
		List<Link> links = members.stream().map((member) -> new Link(here, member)).toList();
		return new Replica(host, folder, links.stream().map(Link::address).toList(), links);
	}

	private RunningApplication launch() {
		return RunningApplication.launch("lock-service", this.host, this.port, this.folder,
				"spring.cloud.zookeeper.connect-string=" + this.members,
				// Shorter than the faults, so that sessions are lost.
				"spring.cloud.zookeeper.session-timeout=4s", "roster.locks.answer-within=4s",
				"roster.access.api-keys[0].principal=fleet", "roster.access.api-keys[0].role=operator",
				"roster.access.api-keys[0].hash=" + HASH);
	}

	URI url() {
		return URI.create("http://" + this.host.address() + ":" + this.port);
	}

	boolean hasLinks() {
		return !this.links.isEmpty();
	}

	void awaitReady() {
		this.process.awaitReady();
	}

	/** As {@code kill -9}, and starts it again when the time has passed. */
	void killAndRestart(Duration after) {
		this.process.kill();
		Pause.of(after);
		this.process = launch();
		this.process.awaitReady();
	}

	/** It does nothing for a time, and does not notice. */
	void suspend(Duration time) throws IOException {
		Command.suspend(this.process.pid(), () -> Pause.of(time));
	}

	void cut(Duration time) {
		this.links.forEach(Link::cut);
		healAfter(time);
	}

	/** Breaks the connection, and twice more while the replica lists the locks. */
	void flap(Duration time) {
		ListingTrap trap = new ListingTrap("/locks", 2);
		this.links.forEach((link) -> link.flap(trap));
		healAfter(time);
	}

	String output() {
		return this.process.output();
	}

	void stall(Duration time) {
		this.links.forEach(Link::stall);
		healAfter(time);
	}

	void delay(Duration toMember, Duration toReplica, Duration time) {
		this.links.forEach((link) -> link.delay(toMember, toReplica));
		healAfter(time);
	}

	private void healAfter(Duration time) {
		Pause.of(time);
		this.links.forEach(Link::heal);
	}

	@Override
	public void close() throws IOException {
		this.process.close();
		for (Link link : this.links) {
			link.close();
		}
	}

}
