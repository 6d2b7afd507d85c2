package io.roster.ensemble;

import java.nio.file.Files;
import java.nio.file.Path;

import io.roster.ensemble.MemberStartException.Reason;
import io.roster.ensemble.admission.Content;
import io.roster.ensemble.admission.Greeter;
import io.roster.ensemble.admission.Greeting;
import io.roster.ensemble.admission.Greeting.Activity;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** No single accident on one of three machines loses an acknowledged write. */
@Execution(ExecutionMode.CONCURRENT)
class MemberSupervisorTests {

	@TempDir
	private Path folder;

	private Machines machines;

	@BeforeEach
	void createMachines() {
		this.machines = new Machines(this.folder);
	}

	@AfterEach
	void stopMachines() throws Exception {
		this.machines.close();
	}

	@Test
	@Tag("slow")
	void oneMachineGrowsToThreeAlthoughTheNewMachinesHaveRunAloneAndStartFirst() throws Exception {
		for (int id = 1; id <= 3; id++) {
			this.machines.startStandalone(id);
			this.machines.write(id, Machines.ROOT);
		}
		this.machines.write(1, "/value");
		this.machines.stop(1, 2, 3);
		this.machines.start(2, 3);
		this.machines.awaitAnswer(2, "until all members have answered. Start member 1");
		this.machines.start(1);
		this.machines.awaitServing(1, 2, 3);
		this.machines.awaitZnode(2, "/value");
		this.machines.awaitZnode(3, "/value");
		assertThat(this.machines.dataDir(2).resolve("unused-1")).isNotEmptyDirectory();
	}

	@Tag("slow")
	@Test
	@Tag("variant")
	void oneMachineGrowsToThreeAlthoughItGetsTheListLongAfterTheNewMachines() throws Exception {
		this.machines.startWithListOfOne();
		this.machines.write(1, Machines.ROOT, "/value");
		this.machines.start(2, 3);
		this.machines.awaitAnswer(2, "the same list of members");
		this.machines.awaitAnswer(3, "the same list of members");
		this.machines.stop(1);
		this.machines.start(1);
		this.machines.awaitServing(1, 2, 3);
		this.machines.awaitZnode(3, "/value");
	}

	@Tag("slow")
	@Test
	@Tag("variant")
	void membersThatHaveRunWithoutAVoteCanFormANewEnsemble() {
		try (Greeter leader = new Greeter(1, this.machines.config(1).servers(), System::nanoTime)) {
			leader.announce(new Greeting(1, Activity.LEADS, Content.ENSEMBLE, 7), 1);
			this.machines.start(2, 3);
			awaitStartOfZooKeeper(2);
			awaitStartOfZooKeeper(3);
		}
		this.machines.start(1);
		this.machines.awaitServing(1, 2, 3);
	}

	private void awaitStartOfZooKeeper(int id) {
		await().atMost(Machines.BOUND).until(() -> Files.exists(this.machines.data(id).resolve("currentEpoch")));
	}

	@Tag("slow")
	@Test
	void theClientPortDoesNotShowTheMessageOfAnException() throws Exception {
		this.machines.start(1, this.machines.config(1).with("electionAlg", "secret"));
		Files.createFile(this.machines.dataDir(1).resolve("initialize"));
		this.machines.awaitAnswer(1, "could not start");
		assertThat(this.machines.srvr(1)).doesNotContain("secret");
	}

	@Test
	@Tag("slow")
	void onlyTheFirstMemberMayBringTheDataOfASingleMachine() throws Exception {
		this.machines.startStandalone(2);
		this.machines.write(2, Machines.ROOT, "/value");
		this.machines.stop(2);
		assertThatExceptionOfType(MemberStartException.class).isThrownBy(() -> this.machines.start(2))
			.withMessageContainingAll(this.machines.data(2).toString(), "name this machine first");
		assertThat(this.machines.dataDir(2).resolve("myid")).doesNotExist();
		this.machines.startStandalone(2);
		this.machines.awaitZnode(2, "/value");
	}

	@Test
	@Tag("slow")
	void aSingleMachineStartsWithAndWithoutItsList() throws Exception {
		this.machines.startWithListOfOne();
		this.machines.write(1, "/first");
		this.machines.stop(1);
		this.machines.startStandalone(1);
		this.machines.write(1, "/second");
		this.machines.stop(1);
		this.machines.startWithListOfOne();
		this.machines.awaitZnode(1, "/first");
		this.machines.awaitZnode(1, "/second");
	}

	@Tag("slow")
	@Test
	void aMemberOfThreeRunsAloneOnlyWhenTheOperatorHasDeletedItsList() throws Exception {
		this.machines.install("/value").stop(1, 2, 3);
		Path list = this.machines.data(1).resolve("roster-members");
		assertThatExceptionOfType(MemberStartException.class).isThrownBy(() -> this.machines.startStandalone(1))
			.withMessageContaining(list.toString())
			.extracting(MemberStartException::reason)
			.isEqualTo(Reason.OTHER_ENSEMBLE);
		assertThatExceptionOfType(MemberStartException.class).isThrownBy(this.machines::startWithListOfOne);
		Files.delete(list);
		this.machines.startStandalone(1);
		this.machines.write(1, "/alone");
		this.machines.stop(1);
		this.machines.start(1, 2, 3);
		this.machines.awaitAnswer(1, "has the data of a single machine, but an ensemble already exists");
		this.machines.awaitServing(2, 3);
		assertThat(Clients.exists(this.machines.client(2).toString(), "/alone")).isFalse();
	}

	@Tag("slow")
	@Test
	void aMemberThatHasLostItsDataDoesNotElectAnOutdatedMember() throws Exception {
		this.machines.install("/old").stop(2);
		this.machines.awaitServing(1, 3);
		this.machines.write(1, "/new");
		this.machines.stop(1, 3);
		this.machines.loseData(3);
		this.machines.start(2, 3);
		this.machines.awaitAnswer(3, "has no data, but the ensemble has data on member 2");
		this.machines.awaitAnswer(2, "There is no data on member 3");
		this.machines.start(1);
		this.machines.awaitZnode(2, "/new");
		this.machines.awaitZnode(3, "/new");
		this.machines.stop(1);
		this.machines.awaitServing(2, 3);
		this.machines.awaitZnode(3, "/new");
	}

	@Tag("slow")
	@Test
	void theOperatorCanLetAnEmptyMemberVoteForTheLastCopy() throws Exception {
		this.machines.install("/value").stop(1, 2, 3);
		this.machines.loseData(2);
		this.machines.loseData(3);
		this.machines.start(1, 2, 3);
		this.machines.awaitAnswer(1, "Only one member has its data");
		Path confirmation = Files.createFile(this.machines.dataDir(3).resolve("initialize"));
		this.machines.awaitZnode(2, "/value");
		this.machines.awaitZnode(3, "/value");
		assertThat(confirmation).doesNotExist();
	}

	@Tag("slow")
	@Test
	void newerDataOfAnotherInstallationNeverJoins() throws Exception {
		this.machines.install("/foreign").stop(1, 2, 3);
		this.machines.start(1, 2, 3);
		this.machines.awaitServing(1, 2, 3);
		this.machines.stop(1, 2, 3);
		Path foreign = Files.move(this.machines.data(3), this.folder.resolve("foreign"));
		this.machines.loseData(1);
		this.machines.loseData(2);
		this.machines.install("/value").stop(1, 2, 3);
		this.machines.loseData(3);
		Files.move(foreign, this.machines.data(3));
		this.machines.start(2, 3);
		this.machines.awaitAnswer(2, "data of another installation on member 3");
		this.machines.start(1);
		this.machines.awaitAnswer(3, "move " + this.machines.data(3) + " to a safe place");
		this.machines.awaitZnode(2, "/value");
		this.machines.stop(3);
		this.machines.loseData(3);
		this.machines.start(3);
		this.machines.awaitZnode(3, "/value");
	}

	@Tag("slow")
	@Test
	@Tag("variant")
	void volumesThatReturnOneByOneKeepTheirData() throws Exception {
		this.machines.install("/value").stop(1, 2, 3);
		for (int id = 1; id <= 3; id++) {
			Files.move(this.machines.data(id), this.folder.resolve("volume-" + id));
		}
		this.machines.install("/foreign");
		mountVolume(1);
		this.machines.awaitAnswer(1, "has data of another installation");
		mountVolume(2);
		this.machines.awaitAnswer(3, "has data of another installation");
		this.machines.awaitZnode(1, "/value");
		this.machines.awaitZnode(2, "/value");
		mountVolume(3);
		this.machines.awaitZnode(3, "/value");
	}

	private void mountVolume(int id) throws Exception {
		this.machines.stop(id);
		this.machines.loseData(id);
		Files.move(this.folder.resolve("volume-" + id), this.machines.data(id));
		this.machines.start(id);
	}

	@Tag("slow")
	@Test
	@Tag("variant")
	void theThirdMemberRunsAloneWithoutTheFilesThatItsRefusalNames() throws Exception {
		this.machines.install("/value").stop(1, 2, 3);
		Path list = this.machines.data(3).resolve("roster-members");
		Path id = this.machines.dataDir(3).resolve("myid");
		assertThatExceptionOfType(MemberStartException.class)
			.isThrownBy(() -> this.machines.startAloneAs(3, "127.0.0.1"))
			.withMessageContaining("delete " + list + " and " + id);
		Files.delete(list);
		Files.delete(id);
		this.machines.startAloneAs(3, "127.0.0.1");
		this.machines.awaitZnode(3, "/value");
	}

	@Test
	void aMemberStartsAlthoughItsNameResolvesToAnExternalAddress() {
		// Reserved for documentation (RFC 5737). A single member never connects to it.
		this.machines.startAloneAs(1, "192.0.2.1");
		this.machines.awaitServing(1);
	}

	@Tag("slow")
	@Test
	@Tag("variant")
	void membersWaitUntilARunningMemberDescribesItsData() throws Exception {
		this.machines.install("/value").stop(1, 2, 3);
		this.machines.loseData(3);
		this.machines.startUnsupervised(1);
		this.machines.start(2, 3);
		for (int id = 2; id <= 3; id++) {
			this.machines.awaitAnswer(id, "but no description of the data arrives");
			assertThat(this.machines.srvr(id)).contains("ZooKeeper runs on member 1");
		}
		this.machines.stop(1);
		this.machines.start(1);
		this.machines.awaitZnode(2, "/value");
		this.machines.awaitZnode(3, "/value");
		assertThat(this.machines.data(3).resolve("snapshot.0")).as("the empty database of a voter").doesNotExist();
	}

	@Tag("slow")
	@EnabledOnOs(OS.LINUX)
	@Test
	void aMemberStopsAfterAWriteErrorAndReturnsWithANewLog() throws Exception {
		this.machines.install("/old").stop(3);
		this.machines.awaitServing(1, 2);
		int leader = this.machines.srvr(1).contains("Mode: leader") ? 1 : 2;
		try (ZooKeeper client = Clients.connect(this.machines.client(leader).toString())) {
			this.machines.start(3);
			this.machines.awaitServing(3);
			Stat last = client.setData("/old", new byte[0], -1);
			this.machines.awaitAnswer(3, "Zxid: 0x" + Long.toHexString(last.getMzxid()));
			this.machines.stop(3);
			this.machines.start(3);
			this.machines.awaitServing(3);
			Path nextLog = this.machines.data(3).resolve("log." + Long.toHexString(last.getMzxid() + 1));
			Files.createSymbolicLink(nextLog, Path.of("/dev/full"));
			client.create("/during", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
			this.machines.awaitAnswer(3, "Roster tries again");
			Files.delete(nextLog);
		}
		this.machines.awaitServing(3);
		this.machines.stop(3 - leader);
		this.machines.write(leader, "/new");
		this.machines.stop(leader, 3);
		this.machines.start(3 - leader, 3);
		this.machines.awaitZnode(3 - leader, "/during");
		this.machines.awaitZnode(3 - leader, "/new");
	}

}
