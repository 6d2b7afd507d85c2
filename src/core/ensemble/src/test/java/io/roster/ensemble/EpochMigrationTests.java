package io.roster.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.ErrorTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag("slow")
class EpochMigrationTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "3, 3, 3, 3", "3, 3, 27, 3", "4, 3, 4, 4", "3, 4, 5, 5", "70, 3, 3, 3" })
	void theAcceptedEpochIsLoweredOnlyIfNoLeaderProposedIt(long remembered, String current, String accepted,
			String expected) throws IOException {
		Path data = Files.createDirectories(this.folder.resolve("version-2"));
		Files.writeString(data.resolve("currentEpoch"), current);
		Files.writeString(data.resolve("acceptedEpoch"), accepted);
		Path epochFile = Files.createFile(this.folder.resolve("epoch-" + remembered));
		new EpochMigration(MemberConfig.standalone(this.folder, 2181)).run();
		assertThat(data.resolve("acceptedEpoch")).hasContent(expected);
		assertThat(data.resolve("currentEpoch")).hasContent(current);
		assertThat(epochFile).doesNotExist();
	}

	@Test
	void dataThatRanOnceWithoutItsListStartsAloneButNotInAnEnsemble() throws Exception {
		try (Machines machines = new Machines(this.folder)) {
			machines.startWithListOfOne();
			machines.write(1, "/value");
			machines.stop(1);
			beginEpochAsAStandaloneMemberDid(machines.dataDir(1), 9);
			assertThatExceptionOfType(MemberStartException.class).isThrownBy(() -> machines.startUnsupervised(1))
				.withMessageContaining("is older than the last zxid");
			machines.startWithListOfOne();
			machines.awaitZnode(1, "/value");
			assertThat(machines.data(1).resolve("currentEpoch")).hasContent("10");
		}
	}

	private static void beginEpochAsAStandaloneMemberDid(Path dataDir, long epoch) throws IOException {
		Files.createFile(dataDir.resolve("epoch-" + epoch));
		try (FileTxnLog transactions = new FileTxnLog(dataDir.resolve("version-2").toFile())) {
			TxnHeader header = new TxnHeader(0, 0, epoch << 32, System.currentTimeMillis(), OpCode.error);
			transactions.append(new Request(0, 0, OpCode.error, header, new ErrorTxn(0), header.getZxid()));
			transactions.commit();
		}
	}

	@Test
	void membersRejoinWithDataWhoseEpochWasRaised() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, this.folder, LocalEnsemble.FAST)) {
			int leader = PatientSurvey.leaderId(ensemble);
			for (int id : List.of(leader % 3 + 1, ensemble.addObserver())) {
				ensemble.stop(id);
				Path accepted = this.folder.resolve("member-" + id + "/version-2/acceptedEpoch");
				Files.createFile(this.folder.resolve("member-" + id + "/epoch-" + Files.readString(accepted)));
				Files.writeString(accepted, "25");
				ensemble.start(id, false);
				Clients.write(ensemble.connectString(id), "/through-" + id, new byte[0]);
				assertThat(Clients.exists(ensemble.connectString(leader), "/through-" + id)).isTrue();
			}
		}
	}

}
