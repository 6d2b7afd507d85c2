package io.roster.grpctests;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.roster.discovery.InstanceData;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.ensemble.TestCertificates;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.grpc.client.GrpcChannelFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/**
 * A channel to {@code discovery:///name} calls the instances that an HTTP client would
 * call, and loses no call that was not sent.
 */
class GrpcTests extends ChannelFixture {

	private static final int THREADS = 4;

	@Test
	void aRollingUpdateOfServersWithAndWithoutHttpLosesNoCall() throws Exception {
		ConfigurableApplicationContext alone = server("alone", Map.of());
		await().until(() -> Who.ask(this.channel, "").equals("alone"));
		Map<String, Integer> answers = underLoad((seen) -> {
			server("beside", Map.of("spring.main.web-application-type", "servlet", "server.port", "0"));
			await().until(() -> seen.containsKey("beside"));
			alone.close();
		});
		assertThat(answers).containsOnlyKeys("alone", "beside");
		assertThat(count(this.channel, 10)).containsOnlyKeys("beside");
	}

	@Test
	@Tag("variant")
	void aKilledServerFailsOnlyTheCallsThatItHad() throws Exception {
		Process victim = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
				System.getProperty("java.class.path"), Who.class.getName(), "victim")
			.start();
		this.started.add(victim::destroyForcibly);
		String port = victim.inputReader().lines().filter((line) -> line.matches("\\d+")).findFirst().orElseThrow();
		register(this.service, InstanceData.at("127.0.0.1", Integer.parseInt(port)));
		instance(this.service, "survivor", Map.of());
		awaitAnswers(this.channel, "victim", "survivor");
		Map<String, Integer> answers = underLoad((seen) -> {
			await().until(() -> seen.containsKey("victim"));
			victim.destroyForcibly().onExit().join();
			int before = seen.getOrDefault("survivor", 0);
			await().until(() -> seen.getOrDefault("survivor", 0) > before + 200);
		});
		answers.keySet().removeAll(Set.of("victim", "survivor"));
		// A thread's next call may be written before the end of the connection is known.
		assertThat(answers.values().stream().mapToInt(Integer::intValue).sum()).as("%s", answers)
			.isLessThanOrEqualTo(2 * THREADS);
		assertThat(count(this.channel, 50)).containsOnlyKeys("survivor");
	}

	@Test
	void callsFollowWeightsAndAvoidADrainedInstance() throws Exception {
		String heavy = instance(this.service, "heavy", Map.of("weight", "3"));
		instance(this.service, "light", Map.of());
		awaitAnswers(this.channel, "heavy", "light");
		assertThat(count(this.channel, 400).get("heavy")).isBetween(290, 310);
		this.caller.getBean(CuratorFramework.class)
			.setData()
			.forPath(heavy, new String(this.caller.getBean(CuratorFramework.class).getData().forPath(heavy),
					StandardCharsets.UTF_8)
				.replace("\"UP\"", "\"DRAINING\"")
				.getBytes(StandardCharsets.UTF_8));
		await().untilAsserted(() -> assertThat(count(this.channel, 20)).containsOnlyKeys("light"));
	}

	@Test
	void theLocalZoneIsPreferredUntilItsInstanceFails() throws Exception {
		AtomicBoolean sick = new AtomicBoolean();
		Server near = Who.serve((request) -> {
			if (sick.get()) {
				throw Status.INTERNAL.asRuntimeException();
			}
			return "near";
		});
		this.started.add(near::shutdownNow);
		instance(this.service, "far", Map.of("zone", "south"));
		awaitAnswers(this.channel, "far");
		register(this.service, InstanceData.at("127.0.0.1", near.getPort()).withMetadata(Map.of("zone", "north")));
		await().untilAsserted(() -> assertThat(count(this.channel, 20)).containsOnlyKeys("near"));
		sick.set(true);
		assertThat(count(this.channel, 200).get("far")).isGreaterThan(170);
	}

	@Test
	void aLaneTravelsThroughAServerAndFallsBackWhenItsInstanceDies() throws Exception {
		String next = this.service + "-next";
		instance(next, "normal", Map.of());
		Server laptop = Who.serve((request) -> "laptop");
		this.started.add(laptop::shutdownNow);
		register(next + "@anna", InstanceData.at("127.0.0.1", laptop.getPort()));
		server("hop", Map.of());
		Metadata headers = new Metadata();
		headers.put(Metadata.Key.of("baggage", Metadata.ASCII_STRING_MARSHALLER), "lane=anna");
		Channel inLane = ClientInterceptors.intercept(this.channel, MetadataUtils.newAttachHeadersInterceptor(headers));
		await().until(() -> Who.ask(inLane, next).equals("hop > laptop"));
		for (int i = 0; i < 50; i++) {
			assertThat(Who.ask(this.channel, next)).isEqualTo("hop > normal");
			assertThat(Who.ask(inLane, next)).isEqualTo("hop > laptop");
		}
		laptop.shutdown().awaitTermination();
		assertThat(Who.ask(inLane, next)).isEqualTo("hop > normal");
	}

	@Test
	void theReserveIsUsedWhileNoLocalInstanceResponds() throws Exception {
		Server abroad = Who.serve((request) -> "abroad");
		this.started.add(abroad::shutdownNow);
		this.caller.getBean(CuratorFramework.class)
			.create()
			.creatingParentsIfNeeded()
			.forPath(ReserveFormat.ROOT + "/" + this.service + "/west",
					ReserveFormat.write(Map.of("one", InstanceData.at("127.0.0.1", abroad.getPort()))).data());
		Server home = Who.serve((request) -> "home");
		String first = register(this.service, InstanceData.at("127.0.0.1", home.getPort()));
		await().untilAsserted(() -> assertThat(count(this.channel, 20)).containsOnlyKeys("home"));
		home.shutdown().awaitTermination();
		assertThat(count(this.channel, 20)).containsOnlyKeys("abroad");
		String back = instance(this.service, "back", Map.of());
		await().untilAsserted(() -> assertThat(count(this.channel, 20)).containsOnlyKeys("back"));

		// Both become suspects, and one of them still answers.
		for (String path : List.of(first, back)) {
			this.caller.getBean(CuratorFramework.class).delete().forPath(path);
		}
		await().atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(count(this.channel, 20)).containsOnlyKeys("abroad"));
		abroad.shutdown().awaitTermination();
		assertThat(count(this.channel, 20)).containsOnlyKeys("back");
	}

	@Test
	void tlsChecksTheNameOfTheInstance(@TempDir Path folder) {
		TestCertificates certificate = TestCertificates.create(folder, "server");
		String bundle = "spring.ssl.bundle.pem.grpc.";
		Map<String, String> tls = new HashMap<>(
				Map.of("spring.grpc.server.ssl.bundle", "grpc", bundle + "keystore.certificate",
						TestCertificates.certificatesPem(certificate), bundle + "keystore.private-key",
						certificate.keyPem(), "spring.cloud.zookeeper.discovery.instance-host", "localhost"));
		ConfigurableApplicationContext right = server("secure", tls);
		ConfigurableApplicationContext trusting = run(
				Map.of("spring.grpc.server.enabled", "false", "spring.grpc.client.channel.named.target",
						"discovery:///" + this.service, "spring.grpc.client.channel.named.ssl.bundle", "grpc",
						bundle + "truststore.certificate", TestCertificates.certificatesPem(certificate)));
		this.started.add(trusting);
		Channel secure = trusting.getBean(GrpcChannelFactory.class).createChannel("named");
		awaitAnswers(secure, "secure");
		right.close();
		tls.put("spring.cloud.zookeeper.discovery.metadata.gRPC_authority", "another.test");
		server("impostor", tls);
		await().until(() -> Who.ask(secure, "").contains("accepts a connection"));
	}

	@Test
	@Tag("variant")
	void eachApplicationContextHasItsOwnInstances() throws Exception {
		instance(this.service, "here", Map.of());
		ConfigurableApplicationContext other = run(
				Map.of("spring.grpc.server.enabled", "false", "roster.discovery.root", "/others"));
		this.started.add(other);
		assertThat(Who.ask(channel(other, this.service), ""))
			.isEqualTo("UNAVAILABLE: No service is called '" + this.service + "'");
		other.close();
		assertThat(Who.ask(channel(this.caller, this.service), "")).isEqualTo("here");
	}

	@Test
	void aTargetWithTwoSlashesIsExplained() {
		assertThatThrownBy(() -> this.caller.getBean(GrpcChannelFactory.class).createChannel("discovery://bikes"))
			.hasMessageContaining("three slashes");
	}

	/**
	 * Runs a step while threads make unary and streaming calls, and counts the answers.
	 */
	private Map<String, Integer> underLoad(Consumer<Map<String, Integer>> step) throws Exception {
		Map<String, Integer> answers = new ConcurrentHashMap<>();
		AtomicBoolean over = new AtomicBoolean();
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		IntStream.range(0, THREADS).forEach((thread) -> threads.execute(() -> {
			while (!over.get()) {
				answers.merge((thread == 0) ? Who.ask(this.channel, "") : Who.stream(this.channel), 1, Integer::sum);
			}
		}));
		try {
			step.accept(answers);
		}
		finally {
			over.set(true);
			threads.shutdown();
		}
		assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
		return answers;
	}

}
