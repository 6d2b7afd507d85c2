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

	/** The paths are relative to the folder of an application. */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			a longer list         | h[0]=a h[1]=b  | h[0]=x h[1]=y h[2]=z     | h[2]
			only an added element | h[0]=a         | h[1]=b other=1           | h[1]
			other fields          | r[0].id=a      | r[0].uri=x r[1].id=y     | r[0].uri r[1].id
			a nested list         | r[0].h[0]=a    | r[0].h[1]=x r[0].g[0]=y  | r[0].h[1] r[0].g[0]
			commas over indexes   | h=a,b          | -h h[0]=x h[1].id=y      | h[0] h[1].id
			an empty list         | h=             | -h h[0]=x                | h[0]
			indexes over commas   | h[0]=a         | -h[0] h=x,y hh=1         | h
			another spelling      | my-h[0]=a      | myH[0]=x my_h[1]=y       | myH[0] my_h[1]
			nested znodes         | r[0]/id=a      | r[0]/uri=x r[1]/id=y     | r[0]/uri r[1]/id r[1]
			an emptied parent     | a.h[0]=a       | a/h[1]=x                 | a/h[1] a
			a parent with a value | a.h[0]=a       | a=1 a/h[1]=x             | a/h[1]
			a parent with others  | a.h[0]=a       | a/b=1 a/h[1]=x           | a/h[1]
			a list in a map       | e[404].h[0]=a  | e[404].h[1]=x e[500].h=y | e[404].h[1]
			a map with numbers    | e[404]=a       | e[500]=x                 |
			keys in brackets      | m[a-b][0]=a    | m[ab][0]=x               |
			a new list            | h[0]=a         | g[0]=x g[1]=y            |
			""")
	void aListIsRestoredWhole(String name, String before, String after, @Nullable String deleted, @TempDir Path folder)
			throws Exception {
		apply(inShop(before));
		Path backup = backUp(folder);
		RestoreView unchanged = plan(backup);
		apply(inShop(after));
		List<String> surplus = (deleted != null) ? List.of(inShop(deleted).split(" ")) : List.of();
		RestoreView plan = plan(backup);
		assertThat(plan.deleted().paths()).containsExactlyInAnyOrderElementsOf(surplus);
		assertThat(plan.fingerprint().equals(unchanged.fingerprint())).isEqualTo(surplus.isEmpty());
		assertThat(restore(backup, null).deleted()).isEqualTo(plan.deleted());
		for (String written : inShop(after).split(" ", -1)) {
			String path = written.split("=", 2)[0];
			if (!path.startsWith("-")) {
				assertThat(this.programs.exists(path)).as(path).isEqualTo(!surplus.contains(path));
			}
		}
		for (String saved : inShop(before).split(" ", -1)) {
			assertZnode(saved);
		}
	}

	@Test
	void aListLosesElementsOnlyInItsOwnProfileAndBelowTheSelectedPath(@TempDir Path folder) throws Exception {
		apply("/config/shop/h[0]=a /config/shop,dev/h[0]=a /config/shop,eu/other=1");
		Path backup = backUp(folder);
		apply("/config/shop/h[1]=x /config/shop,dev/h[1]=x /config/shop,eu/h[0]=x");
		assertThat(restore(backup, "/config/shop/h[0]").deleted().paths()).isEmpty();
		assertThat(restore(backup, "/config/shop").deleted().paths()).containsExactly("/config/shop/h[1]");
		assertThat(restore(backup, null).deleted().paths()).containsExactly("/config/shop,dev/h[1]");
	}

	private static String inShop(String steps) {
		return steps.replaceAll("(^| )(-?)", "$1$2/config/shop/");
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

	private Path backUp(Backups source, Path folder) throws Exception {
		Path file = folder.resolve("backup");
		try (SnapshotWriter snapshot = new SnapshotWriter(); OutputStream out = Files.newOutputStream(file)) {
			source.backUp(snapshot, Site.historyOf(this.roster), false);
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
