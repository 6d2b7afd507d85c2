package io.roster.acceptance.lockfaults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

import io.roster.acceptance.Command;
import io.roster.acceptance.Host;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.QuorumTimeoutException;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The three members of a run.
 */
final class Members implements AutoCloseable {

	static final int COUNT = 3;

	private static final Logger log = LoggerFactory.getLogger(Members.class);

	private static final Duration BOUND = Duration.ofMinutes(5);

	private static final Duration LOOK = Duration.ofSeconds(2);

	private final Path folder;

	private final String connectString;

	private final IntConsumer stop;

	private final IntConsumer start;

	private final IntToLongFunction pid;

	private final Runnable close;

	private Members(Path folder, String connectString, IntConsumer stop, IntConsumer start, IntToLongFunction pid,
			Runnable close) {
		this.folder = folder;
		this.connectString = connectString;
		this.stop = stop;
		this.start = start;
		this.pid = pid;
		this.close = close;
	}

	/** All of them in this process. */
	static Members start(Path folder) {
		LocalEnsemble ensemble = LocalEnsemble.start(COUNT, folder, LocalEnsemble.FAST);
		return new Members(folder, ensemble.connectString(), ensemble::stop, (id) -> ensemble.start(id, false),
				(id) -> {
					throw new UnsupportedOperationException("The members run in this process");
				}, ensemble::close);
	}

	/** Each on a host of its own. */
	static Members start(Path folder, List<Host> hosts) {
		MemberProcesses processes = new MemberProcesses(folder, hosts);
		return new Members(folder, processes.connectString(), processes::stop, processes::start, processes::pid,
				processes::close);
	}

	String connectString() {
		return this.connectString;
	}

	List<String> addresses() {
		return List.of(this.connectString.split(",", -1));
	}

	/** The leader does nothing for a time, and does not notice. It must be a process. */
	void suspendTheLeader(Duration time) throws IOException {
		Integer leader = leader();
		if (leader != null) {
			Command.suspend(this.pid.applyAsLong(leader), () -> Pause.of(time));
		}
	}

	private @Nullable Integer leader() {
		return EnsembleStatus.of(this.connectString, LOOK).leader().map(MemberStatus::id).orElse(null);
	}

	/** The leader is stopped, and started again on its data when the time has passed. */
	void stopTheLeader(Duration time) throws IOException {
		Integer leader = leader();
		if (leader == null) {
			log.info("No member leads now");
			return;
		}
		this.stop.accept(leader);
		Pause.of(time);
		keepLogs(leader);
		try {
			this.start.accept(leader);
		}
		catch (QuorumTimeoutException ex) {
			// A machine that stalls. They have until the end of the run.
			log.info("The members take long: {}", ex.getMessage());
		}
	}

	/** Whether a member answers this process. */
	boolean answers(int id) {
		return EnsembleStatus.of(addresses().get(id - 1), LOOK).members().get(0).answers();
	}

	void awaitQuorum() {
		Awaitility.await("a quorum").atMost(BOUND).until(() -> EnsembleStatus.of(this.connectString, LOOK).quorum());
	}

	/**
	 * Stops all of them.
	 * @return what they have logged below the root of the locks
	 */
	TransactionLogs.Content stopAndReadLogs(String root) throws IOException {
		close();
		List<Path> data = new ArrayList<>();
		for (int id = 1; id <= COUNT; id++) {
			keepLogs(id);
			data.add(kept(id));
		}
		return TransactionLogs.read(root, data);
	}

	/**
	 * A member that starts removes its oldest logs; their files stay by a second name.
	 */
	private void keepLogs(int id) throws IOException {
		Path kept = Files.createDirectories(kept(id));
		try (Stream<Path> files = Files.list(this.folder.resolve("member-" + id).resolve("version-2"))) {
			for (Path file : files.filter((each) -> each.getFileName().toString().startsWith("log.")).toList()) {
				Path name = kept.resolve(file.getFileName());
				if (!Files.exists(name)) {
					Files.createLink(name, file);
				}
			}
		}
	}

	private Path kept(int id) {
		return this.folder.resolve("kept-" + id);
	}

	@Override
	public void close() {
		this.close.run();
	}

}
