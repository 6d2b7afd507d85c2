package io.roster.locks.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The disks of all members come back from a recent snapshot, with its sessions. ZooKeeper
 * then uses the numbers of the lost transactions again.
 */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class RolledBackEnsembleTests {

	@TempDir
	private Path disks;

	@TempDir
	private Path snapshot;

	@Test
	void aReplicaThatStartsAfterTheRollbackOfOneMemberGrantsGreaterTokens() throws Exception {
		rollBackWithoutAReplica(1);
	}

	@Test
	@Tag("variant")
	void aReplicaThatStartsAfterTheRollbackOfThreeMembersGrantsGreaterTokens() throws Exception {
		rollBackWithoutAReplica(3);
	}

	/** The rollback also loses a raise of the floor. */
	private void rollBackWithoutAReplica(int members) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(members, this.disks, LocalEnsemble.FAST)) {
			try (TestReplica replica = TestReplica.start(ensemble)) {
				takeTurns(replica, 1);
			}
			restart(ensemble, () -> copy(this.disks, this.snapshot));
			long lost;
			try (TestReplica replica = TestReplica.startLater(ensemble, TestReplica.patient(), Duration.ofMinutes(1))) {
				lost = takeTurns(replica, 20);
			}
			restart(ensemble, this::rollBack);
			try (TestReplica replica = TestReplica.startLater(ensemble, TestReplica.patient(), Duration.ofMinutes(2))) {
				assertThat(takeTurns(replica, 1)).isGreaterThan(lost);
			}
		}
	}

	/**
	 * Other writes have passed the last transaction that the replica saw, so nothing
	 * shows the rollback. The replica even keeps its session.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void aReplicaThatCannotSeeTheRollbackGrantsGreaterTokens(int members) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(members, this.disks, LocalEnsemble.FAST);
				TestReplica replica = TestReplica.start(ensemble)) {
			takeTurns(replica, 1);
			restart(ensemble, () -> {
				replica.link.refuse();
				copy(this.disks, this.snapshot);
			});
			// This replica misses the grants that are lost.
			long lost;
			try (TestReplica other = TestReplica.start(ensemble)) {
				lost = takeTurns(other, 20);
			}
			restart(ensemble, this::rollBack);
			replica.date.pass(Duration.ofMinutes(1));
			replica.link.accepting();
			replica.awaitAvailable();
			assertThat(takeTurns(replica, 1)).isGreaterThan(lost);
		}
	}

	@Test
	@Tag("variant")
	void aRunningReplicaNeedsNoClock() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, this.disks, LocalEnsemble.FAST);
				TestReplica replica = TestReplica.start(ensemble, TestReplica.patient(), Duration.ofSeconds(3))) {
			replica.date.pass(Duration.ofDays(-20_000));
			restart(ensemble, () -> {
				replica.awaitUnavailable();
				copy(this.disks, this.snapshot);
			});
			replica.awaitAvailable();
			long lost = takeTurns(replica, 20);
			restart(ensemble, () -> {
				replica.awaitUnavailable();
				rollBack();
			});
			replica.awaitAvailable();
			assertThat(takeTurns(replica, 1)).isGreaterThan(lost);
		}
	}

	/** Returns the last token. */
	private static long takeTurns(TestReplica replica, int turns) throws Exception {
		long token = 0;
		for (int i = 0; i < turns; i++) {
			UUID lease = UUID.randomUUID();
			token = Long.parseLong(replica.held("lock", lease).fencingToken());
			replica.release("lock", lease);
		}
		return token;
	}

	private static void restart(LocalEnsemble ensemble, Work whileStopped) throws IOException {
		ensemble.memberIds().forEach(ensemble::stop);
		whileStopped.run();
		ensemble.memberIds().forEach((id) -> ensemble.start(id, false));
	}

	private void rollBack() throws IOException {
		try (Stream<Path> files = Files.walk(this.disks)) {
			for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
				Files.delete(file);
			}
		}
		copy(this.snapshot, this.disks);
	}

	private static void copy(Path from, Path to) throws IOException {
		try (Stream<Path> files = Files.walk(from)) {
			for (Path file : files.toList()) {
				Path target = to.resolve(from.relativize(file));
				if (Files.isDirectory(file)) {
					Files.createDirectories(target);
				}
				else {
					Files.copy(file, target);
				}
			}
		}
	}

	private interface Work {

		void run() throws IOException;

	}

}
