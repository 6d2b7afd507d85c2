package io.roster.quickstart;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.roster.coordination.thread.TaskThread;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;

/**
 * Polls the members once per second and prints changes of their roles. Polling is
 * necessary because members send no notifications of such changes.
 */
final class EnsembleWatch implements AutoCloseable {

	private static final Duration PERIOD = Duration.ofSeconds(1);

	private final List<MemberAddress> members;

	private final Console console;

	private final Map<Integer, Role> roles = new TreeMap<>();

	private final TaskThread thread = new TaskThread("ensemble-watch");

	private volatile boolean quorum;

	EnsembleWatch(List<MemberAddress> members, Console console) {
		this.members = List.copyOf(members);
		this.console = console;
	}

	/**
	 * Starts polling on a background thread.
	 */
	void start() {
		this.thread.repeat(this::poll, PERIOD);
	}

	/**
	 * Returns whether there was a quorum at the last poll.
	 */
	boolean hasQuorum() {
		return this.quorum;
	}

	private void poll() {
		try {
			EnsembleStatus status = EnsembleStatus.of(this.members, PERIOD);
			for (int id = 1; id <= this.members.size(); id++) {
				reportRoleChange(id, status.members().get(id - 1));
			}
			if (this.quorum && !status.quorum()) {
				this.console.printEvent("no quorum: " + status.describe());
			}
			this.quorum = status.quorum();
		}
		catch (RuntimeException | Error ex) {
			this.console.printEvent("the members could not be asked: " + ex);
		}
	}

	private void reportRoleChange(int id, MemberStatus member) {
		Role role = member.role();
		Role before = Objects.requireNonNullElse(this.roles.put(id, role), Role.UNREACHABLE);
		if (role == before) {
			return;
		}
		String message = switch (role) {
			case LEADER -> "member " + id + " leads, epoch " + member.epoch();
			case UNREACHABLE -> "member " + id + " " + member.problem();
			default -> "member " + id + " is " + role.text();
		};
		this.console.printEvent(message);
	}

	@Override
	public void close() {
		this.thread.close();
	}

}
