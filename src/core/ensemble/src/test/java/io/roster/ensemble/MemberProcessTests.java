package io.roster.ensemble;

import java.io.IOException;
import java.io.Writer;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.roster.ensemble.MemberStartException.Reason;
import io.roster.ensemble.status.MemberStatus.Role;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.cli.SetQuotaCommand;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Members in processes of their own. */
@Tag("slow")
class MemberProcessTests {

	private final Path folder;

	private @Nullable Process process;

	MemberProcessTests(@TempDir Path folder) {
		this.folder = folder;
	}

	@AfterEach
	void end() throws InterruptedException {
		if (this.process != null) {
			assertThat(this.process.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();
		}
	}

	@Test
	void aProcessThatHoldsTheDirectoryAndPortIsNamedAndFreesBothWhenKilled() throws Exception {
		MemberConfig config = MemberConfig.standalone(this.folder.resolve("data"), FreePorts.next());
		Process process = launch(config);
		Clients.write(config.client().toString(), "/kept", new byte[0]);
		try (EmbeddedMember member = new EmbeddedMember(config)) {
			assertThatExceptionOfType(MemberStartException.class).isThrownBy(member::start)
				.withMessageContaining("is in use by the process with pid " + process.pid() + ": stop that member")
				.matches((ex) -> ex.reason() == Reason.DATA_DIRECTORY_IN_USE);
		}
		MemberConfig elsewhere = MemberConfig.standalone(this.folder.resolve("other"), config.client().port());
		String holder = OS.LINUX.isCurrentOs() ? " by pid " + process.pid() + " (" : ": stop";
		try (EmbeddedMember member = new EmbeddedMember(elsewhere)) {
			assertThatExceptionOfType(MemberStartException.class).isThrownBy(member::start)
				.withMessageContaining("is in use" + holder)
				.matches((ex) -> ex.reason() == Reason.PORT_IN_USE);
		}

		assertThat(process.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();
		try (EmbeddedMember member = new EmbeddedMember(config)) {
			member.start();
			assertThat(Clients.exists(config.client().toString(), "/kept")).isTrue();
		}
	}

	@Test
	@Tag("variant")
	void aServerThatAllowsNoMoreThanSrvrStillHasAStatus() throws Exception {
		MemberConfig config = MemberConfig.standalone(this.folder.resolve("data"), FreePorts.next())
			.with("4lw.commands.whitelist", "srvr");
		launch(config);
		MemberStatus status = EnsembleStatus.of(List.of(config.client()), Duration.ofSeconds(30)).members().get(0);
		assertThat(status.id()).isEqualTo(1);
		assertThat(status.role()).isEqualTo(Role.STANDALONE);
		assertThat(status.version()).startsWith("3.9");
		assertThat(status.connections()).isZero();

	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
	void sigtermStopsTheMember() throws Exception {
		Process process = launch(MemberConfig.standalone(this.folder.resolve("data"), FreePorts.next()));
		process.destroy();
		assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
		assertThat(Files.readString(log())).contains("Member 1 has stopped");
	}

	@Test
	void aMemberAcceptsLargerMessagesThanAClientWithTheDefaultBuffer() throws Exception {
		MemberConfig config = MemberConfig.standalone(this.folder.resolve("data"), FreePorts.next());
		launch(config);
		ZKClientConfig large = new ZKClientConfig();
		large.setProperty(ZKConfig.JUTE_MAXBUFFER, String.valueOf(SharedJvm.JUTE_MAXBUFFER));
		List<Op> creates = IntStream.range(0, 6_000)
			.mapToObj((n) -> Op.create("/" + "n".repeat(200) + n, new byte[0], Ids.OPEN_ACL_UNSAFE,
					CreateMode.PERSISTENT))
			.toList();
		try (ZooKeeper client = Clients.connect(config.client().toString(), large)) {
			client.multi(creates);
			assertThat(client.getChildren("/", false)).hasSizeGreaterThan(creates.size());
		}
		try (ZooKeeper client = Clients.connect(config.client().toString())) {
			assertThatExceptionOfType(ConnectionLossException.class).isThrownBy(() -> client.getChildren("/", false));
		}
	}

	@Test
	@Tag("variant")
	void aMemberRestartsAfterTheEndOfASessionWithManyEphemeralZnodes() throws Exception {
		MemberConfig config = MemberConfig.standalone(this.folder.resolve("data"), FreePorts.next());
		Process process = launch(config);
		String address = config.client().toString();
		// The paths have 10 MB. By default, ZooKeeper reads twice jute.maxbuffer.
		String prefix = "/" + "n".repeat(50_000);
		try (ZooKeeper client = Clients.connect(address)) {
			for (int i = 0; i < 200; i++) {
				client.create(prefix + i, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
			}
		}
		Clients.write(address, "/later", new byte[0]);
		assertThat(process.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();

		launch(config);
		assertThat(Clients.exists(address, "/later")).isTrue();
		assertThat(Clients.exists(address, prefix + 0)).isFalse();
	}

	@Test
	void aQuotaRefusesWritesBelowItsPathAndNoOthers() throws Exception {
		MemberConfig config = MemberConfig.standalone(this.folder.resolve("data"), FreePorts.next());
		launch(config);
		String address = config.client().toString();
		Clients.write(address, "/red", new byte[0]);
		try (ZooKeeper client = Clients.connect(address)) {
			StatsTrack quota = new StatsTrack();
			quota.setCountHardLimit(2);
			SetQuotaCommand.createQuota(client, "/red", quota);
		}
		Clients.write(address, "/red/first", new byte[0]);
		assertThatExceptionOfType(QuotaExceededException.class)
			.isThrownBy(() -> Clients.write(address, "/red/second", new byte[0]));
		Clients.write(address, "/blue", new byte[0]);
	}

	@Test
	void aConfigurationThatCannotBeUsedEndsTheProcess() throws Exception {
		Path zooCfg = Files.writeString(this.folder.resolve("zoo.cfg"), "dataDir=/tmp/x\nclientPort=none\n");
		Process process = run(zooCfg);
		assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
		assertThat(process.exitValue()).isEqualTo(MemberProcess.BAD_CONFIGURATION);
		assertThat(Files.readString(log())).contains("clientPort must be a whole number, but is 'none'");
	}

	/** A new process loads classes, and so starts slowly enough to show each step. */
	@Test
	@Tag("variant")
	void aClientThatConnectsDuringTheStartIsAnsweredOrDisconnected() throws Exception {
		MemberConfig config = MemberConfig.standalone(this.folder.resolve("data"), FreePorts.next());
		run(write(config));
		Awaitility.await()
			.atMost(Duration.ofSeconds(60))
			.pollInterval(Duration.ofMillis(1))
			.until(() -> getsSession(config.client().port()));
	}

	/** Fails with a timeout if the member neither answers nor closes the connection. */
	private static boolean getsSession(int port) throws IOException {
		try (Socket socket = new Socket("127.0.0.1", port)) {
			if (socket.getLocalPort() == port) {
				// TCP has connected the socket to itself.
				return false;
			}
			socket.setSoTimeout(20_000);
			// ZooKeeper's ConnectRequest: version, zxid, timeout, session and password.
			ByteBuffer request = ByteBuffer.allocate(49).putInt(45).putInt(0).putLong(0).putInt(10_000);
			socket.getOutputStream().write(request.putLong(0).putInt(16).array());
			return socket.getInputStream().readNBytes(41).length == 41;
		}
		catch (SocketException ex) {
			return false;
		}
	}

	private Path write(MemberConfig config) throws IOException {
		Path zooCfg = this.folder.resolve("zoo.cfg");
		try (Writer writer = Files.newBufferedWriter(zooCfg)) {
			config.toProperties().store(writer, null);
		}
		return zooCfg;
	}

	private Process launch(MemberConfig config) throws IOException {
		Process process = run(write(config));
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> EnsembleStatus.of(List.of(config.client()), Duration.ofSeconds(1)), EnsembleStatus::quorum);
		return process;
	}

	private Process run(Path zooCfg) throws IOException {
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
				MemberProcess.class.getName(), zooCfg.toString())
			.redirectErrorStream(true)
			.redirectOutput(log().toFile())
			.start();
		this.process = process;
		return process;
	}

	private Path log() {
		return this.folder.resolve("log");
	}

}
