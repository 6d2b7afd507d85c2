package io.roster.registry.ensemble.backup;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.Nodes;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The scope of a restore in a shared ensemble is settled. Some programs rely on a
 * successful restore being complete, and others on not being rewound.
 */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class RestoreScopeTests {

	private static final ZnodeRoots ROOTS = new ZnodeRoots("/servers", "/services", "/locks", "/config");

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final Nodes programs = new Nodes(this.ensemble.connectString());

	private final Coordination roster = Coordination.connect(this.ensemble.connectString(), Duration.ofSeconds(30),
			CoordinationOptions.defaults());

	private final Backups backups = new Backups(this.roster, ROOTS, List.of(),
			new EnsembleUse(true, List.of("/company/jobs")), Clock.systemUTC());

	RestoreScopeTests() throws Exception {
		assertThat(this.roster.awaitConnected(Duration.ofMinutes(1))).isTrue();
	}

	@BeforeEach
	void leaveOnlyKafkasFolders() throws Exception {
		apply("LOSS /config/brokers= /config/changes= /config/topics=");
	}

	@AfterAll
	void stop() {
		this.roster.close();
		this.programs.close();
		this.ensemble.close();
	}

	/**
	 * The columns are the program, the steps before and after the backup, the znodes
	 * after the restore, and the tree that fails the restore.
	 */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			a value of Roster          | /config/shop/a=1  | /config/shop/a=2   | /config/shop/a=1  |
			a shared root              | /company/jobs/a=1 | -/company/jobs/a   | /company/jobs/a=1 |
			a stopped program          | /app/a=1          | LOSS               | /app/a=1          |
			a latch returns            | /app/a=1          | LOSS /app/leader=  | -/app/a           | /app
			only its tree was deleted  | /app/a=1          | -/app /app/leader= | -/app/a           | /app
			names are the data         | /app/ann=         | -/app /app/leader= | -/app/ann         | /app
			a counter begins again     | /app/a=7          | LOSS /app/a=1      | /app/a=1          | /app
			a sequence begins again    | /ids/n= -/ids/n   | LOSS /ids=         | /ids=             | /ids
			data above a root          | /company=1        | LOSS /company=     | /company=         | /company
			the same, still missing    | /company=1        | LOSS               | /company=1        |
			a program rewrote all      | /app/a=1          | LOSS /app/a=1      | /app/a=1          |
			an application named users | /config/users/a=1 /roster/config/users/a/v0= \
			                                               | /config/users/a=2  | /config/users/a=1 |
			Kafka's user beside it     | /config/users/b=1 /roster/config/users/a/v0= \
			                                               | /config/users/b=2  | /config/users/b=2 |
			Kafka elects               | /controller_epoch=1 | /controller_epoch=2 | /controller_epoch=2 |
			Kafka deletes a topic      | /brokers/a=1      | -/brokers/a        | -/brokers/a       |
			Kafka recreates a topic    | /brokers/a=1      | -/brokers/a /brokers/a=2 | /brokers/a=2 |
			Kafka changes a setting    | /config/topics/a=1 | /config/topics/a=2 | /config/topics/a=2 |
			Kafka runs after a loss    | /brokers/a=1      | LOSS /brokers/a=2  | /brokers/a=2      | /brokers
			parents of locks come back | /app/a/n= -/app/a/n | -/app /app/b=    | -/app/a           |
			newer data above a root    | /company=1        | /company=2         | /company=2        |
			""")
	void aRestoreIsCompleteOrNamesTheTreeThatItLeavesOut(String program, String before, String after, String expected,
			@Nullable String lostTree, @TempDir Path folder) throws Exception {
		apply(before);
		Path backup = backUp(folder);
		apply(after);
		RestoreView result = restore(backup, null);
		assertZnode(expected);
		if (lostTree == null) {
			assertThat(result.refused().paths()).isEmpty();
			return;
		}
		assertThat(result.refused().paths()).containsExactly(lostTree);
		assertThat(result.reasons().get(lostTree)).endsWith("roster restore FILE " + lostTree);
		assertThat(restore(backup, lostTree).refused().paths()).isEmpty();
		assertThat(plan(backup).refused().paths()).as("after the named command").isEmpty();
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			nobody has used the copy  | /other | /app/a=2                            | false
			the latch has a new queue | /other | /app/a=2 -/app/leader /app/leader=  | false
			a folder was built again  | /other | /app/a=2 -/app/cache /app/cache/z=1 | false
			the copy has a new value  | /app/a | /app/a=2                            | true
			the copy has a new znode  | /app/b | /app/a=2                            | true
			""")
	void afterAMoveAndBackOnlyAChangedCopyIsALoss(String name, String written, String stepsAtTheOriginal,
			boolean isLost, @TempDir Path folder) throws Exception {
		apply("/app/a=1 /app/leader/n= -/app/leader/n /app/cache/x=1 /app/cache/y=1");
		Path backup;
		try (LocalEnsemble second = LocalEnsemble.start(1);
				Nodes movedPrograms = new Nodes(second.connectString());
				Coordination moved = Coordination.connect(second.connectString(), Duration.ofSeconds(30),
						CoordinationOptions.defaults())) {
			assertThat(moved.awaitConnected(Duration.ofMinutes(1))).isTrue();
			Backups movedBackups = new Backups(moved, ROOTS, List.of(), new EnsembleUse(true, List.of()),
					Clock.systemUTC());
			movedBackups.restore(backUp(folder), new Backups.Request(null, false, true), Site.record());
			movedPrograms.write(written, "3");
			backup = backUp(movedBackups, folder);
		}
		apply(stepsAtTheOriginal);
		assertThat(restore(backup, null).refused().paths()).isEqualTo(isLost ? List.of("/app") : List.of());
		assertZnode("/app/a=2");
	}

	@Test
	void aDryRunNamesALostTreeAndItsQuotaButAnotherPathSucceeds(@TempDir Path folder) throws Exception {
		apply("/a$b/c=1 /zookeeper/quota/a$b/zookeeper_limits=count=9,bytes=-1");
		Path backup = backUp(folder);
		apply("-/zookeeper/quota/a$b LOSS /a$b=");
		RestoreView plan = plan(backup);
		assertThat(plan.refused().paths()).containsExactly("/a$b", "/zookeeper/quota/a$b");
		assertThat(plan.reasons().get("/a$b")).endsWith("FILE '/a$b'");
		assertThat(restore(backup, "/config").refused().paths()).isEmpty();
	}

	@Test
	void aTreeFromAnOlderCopyOfTheDiskHasLostData(@TempDir Path folder) throws Exception {
		try (Site site = new Site(folder)) {
			site.takeNumber();
			Path older = site.copyVolume();
			site.takeNumber();
			Path backup = site.backUp();
			site.loseVolume(older);
			RestoreView plan = site.restore(backup, new EnsembleUse(true, List.of()), true);
			assertThat(plan.otherEnsemble()).isFalse();
			assertThat(plan.refused().paths()).containsExactly("/orders");
		}
	}

	/** {@code PATH=DATA} writes, {@code -PATH} deletes, and {@code LOSS} deletes all. */
	private void apply(String steps) throws Exception {
		for (String step : steps.split(" +", -1)) {
			if (step.equals("LOSS")) {
				deleteAll();
			}
			else if (step.startsWith("-")) {
				this.programs.delete(step.substring(1));
			}
			else {
				String[] pathAndData = step.split("=", 2);
				this.programs.write(pathAndData[0], pathAndData[1]);
			}
		}
	}

	private void deleteAll() throws Exception {
		for (String name : this.roster.client().getChildren().forPath("/")) {
			if (!name.equals("zookeeper")) {
				this.programs.delete("/" + name);
			}
		}
	}

	private void assertZnode(String expected) throws Exception {
		if (expected.startsWith("-")) {
			assertThat(this.programs.exists(expected.substring(1))).as(expected).isFalse();
			return;
		}
		String[] pathAndData = expected.split("=", 2);
		assertThat(this.programs.read(pathAndData[0], new Stat())).isEqualTo(pathAndData[1]);
	}

	private Path backUp(Path folder) throws Exception {
		return backUp(this.backups, folder);
	}

	private static Path backUp(Backups source, Path folder) throws Exception {
		Path file = folder.resolve("backup");
		try (SnapshotWriter snapshot = new SnapshotWriter(); OutputStream out = Files.newOutputStream(file)) {
			source.backUp(snapshot, false);
			snapshot.transferTo(out);
		}
		return file;
	}

	private RestoreView plan(Path backup) throws Exception {
		return this.backups.restore(backup, new Backups.Request(null, false, true), null);
	}

	private RestoreView restore(Path backup, @Nullable String path) throws Exception {
		return this.backups.restore(backup, new Backups.Request(path, false, true), Site.record());
	}

}
