package io.roster.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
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
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A member refuses a leader whose epoch is below the one that the member has accepted.
 */
class AbsentMemberTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "3, PT59M, 4", "3, PT65M, 5", "3, P4000D, 244", "3, -P4000D, 4", "32700, P4000D, 32769",
			"500000, P1D, 500001" })
	void theAgeOfTheDataGivesABoundedStepAndChangesNoAcceptedEpoch(long epoch, Duration age, long next)
			throws Exception {
		TransactionEpochs epochs = stoppedIn(epoch, age);
		epochs.remember(epoch);
		epochs.resetAccepted();
		assertThat(data().resolve("acceptedEpoch")).hasContent(Long.toString(epoch));
		epochs.begin();
		try (FileTxnLog transactions = new FileTxnLog(data().toFile())) {
			assertThat(transactions.getLastLoggedZxid()).isEqualTo(next << 32);
		}
	}

	/** ZooKeeper's own server, for example, has run on the data since. */
	@Test
	void anEpochThatAnotherProgramAcceptedStays() throws Exception {
		TransactionEpochs epochs = stoppedIn(3, Duration.ZERO);
		epochs.remember(3);
		Files.writeString(data().resolve("currentEpoch"), "4");
		Files.writeString(data().resolve("acceptedEpoch"), "5");
		epochs.resetAccepted();
		assertThat(data().resolve("acceptedEpoch")).hasContent("5");
	}

	@Tag("slow")
	@Test
	void membersRejoinAfterAnEarlierReleaseHasRaisedTheirEpoch() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, this.folder, LocalEnsemble.FAST)) {
			int leader = PatientSurvey.leaderId(ensemble);
			for (int id : List.of(leader % 3 + 1, ensemble.addObserver())) {
				ensemble.stop(id);
				Files.writeString(this.folder.resolve("member-" + id + "/version-2/acceptedEpoch"), "25");
				ensemble.start(id, false);
				Clients.write(ensemble.connectString(id), "/through-" + id, new byte[0]);
				assertThat(Clients.exists(ensemble.connectString(leader), "/through-" + id)).isTrue();
			}
		}
	}

	@Tag("slow")
	@Test
	void aMemberThatRemembersNoEpochLogsTheRemedy() throws Exception {
		Logger logger = (Logger) LoggerFactory.getLogger(MemberRun.class);
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.list = new CopyOnWriteArrayList<>();
		log.start();
		logger.addAppender(log);
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, this.folder, LocalEnsemble.FAST)) {
			int id = PatientSurvey.leaderId(ensemble) % 3 + 1;
			Clients.write(ensemble.connectString(id), "/kept", new byte[0]);
			ensemble.stop(id);
			Path data = this.folder.resolve("member-" + id + "/version-2");
			Files.delete(data.resolveSibling("epoch-" + Files.readString(data.resolve("acceptedEpoch"))));
			Files.writeString(data.resolve("acceptedEpoch"), "25");
			// The start waits until the member serves.
			Thread start = new Thread(new FutureTask<>(() -> ensemble.start(id, false), id));
			start.start();
			await().atMost(Duration.ofSeconds(30)).until(() -> log.list.toString().contains(data.toString()));
			start.interrupt();
			start.join();
			ensemble.stop(id);
			Files.move(data, this.folder.resolve("saved"));
			ensemble.start(id, false);
			assertThat(Clients.exists(ensemble.connectString(id), "/kept")).isTrue();
			assertThat(log.list).filteredOn((line) -> line.toString().contains(this.folder.toString())).hasSize(1);
		}
		finally {
			logger.detachAppender(log);
		}
	}

	private TransactionEpochs stoppedIn(long epoch, Duration age) throws Exception {
		long zxid = (epoch << 32) + 7;
		try (FileTxnLog transactions = new FileTxnLog(data().toFile())) {
			TxnHeader header = new TxnHeader(0, 0, zxid, System.currentTimeMillis() - age.toMillis(), OpCode.error);
			transactions.append(new Request(0, 0, OpCode.error, header, new ErrorTxn(0), zxid));
			transactions.commit();
		}
		Files.writeString(data().resolve("currentEpoch"), Long.toString(epoch));
		Files.writeString(data().resolve("acceptedEpoch"), Long.toString(epoch));
		Properties properties = new Properties();
		properties.setProperty("dataDir", this.folder.toString());
		properties.setProperty("clientPort", "0");
		properties.setProperty("standaloneEnabled", "true");
		return new TransactionEpochs(SharedJvm.parse(properties));
	}

	private Path data() throws IOException {
		return Files.createDirectories(this.folder.resolve("version-2"));
	}

}
