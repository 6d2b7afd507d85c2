package io.roster.grpctests;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.client.GrpcChannelFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * An ensemble, a caller in the zone north, and for each test a channel to a new service.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ChannelFixture {

	LocalEnsemble ensemble;

	ConfigurableApplicationContext caller;

	String service;

	final List<AutoCloseable> started = new ArrayList<>();

	ManagedChannel channel;

	@BeforeAll
	void startTheCaller() {
		Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
		Awaitility.setDefaultPollInterval(Duration.ofMillis(10));
		this.ensemble = LocalEnsemble.start(1);
		this.caller = run(Map.of("spring.grpc.server.enabled", "false", "spring.cloud.loadbalancer.zone", "north"));
	}

	@AfterAll
	void stopTheCaller() {
		this.caller.close();
		this.ensemble.close();
	}

	@BeforeEach
	void openTheChannel() {
		this.service = "s" + UUID.randomUUID().toString().substring(0, 8) + "s";
		this.channel = channel(this.caller, this.service);
	}

	@AfterEach
	void stop() throws Exception {
		this.channel.shutdownNow();
		for (AutoCloseable each : this.started) {
			each.close();
		}
		this.started.clear();
	}

	static void awaitAnswers(Channel channel, String... names) {
		await().untilAsserted(() -> assertThat(count(channel, 10)).containsOnlyKeys(names));
	}

	static Map<String, Integer> count(Channel channel, int calls) {
		Map<String, Integer> answers = new TreeMap<>();
		IntStream.range(0, calls).forEach((call) -> answers.merge(Who.ask(channel, ""), 1, Integer::sum));
		return answers;
	}

	static ManagedChannel channel(ApplicationContext application, String service) {
		return application.getBean(GrpcChannelFactory.class).createChannel("discovery:///" + service);
	}

	String instance(String name, String me, Map<String, String> metadata) throws Exception {
		Server server = Who.serve((request) -> me);
		this.started.add(server::shutdownNow);
		return register(name, InstanceData.at("127.0.0.1", server.getPort()).withMetadata(metadata));
	}

	String register(String name, InstanceData data) throws Exception {
		int before = this.caller.getBean(DiscoveryClient.class).getInstances(name).size();
		String path = this.caller.getBean(CuratorFramework.class)
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath("/servers/" + name, InstanceFormat.write(name, UUID.randomUUID().toString(), Instant.now(), data));
		await().until(() -> this.caller.getBean(DiscoveryClient.class).getInstances(name).size() > before);
		return path;
	}

	ConfigurableApplicationContext server(String me, Map<String, String> properties) {
		Map<String, String> all = new HashMap<>(Map.of("me", me, "spring.application.name", this.service,
				"spring.grpc.server.port", "0", "spring.grpc.server.address", "127.0.0.1"));
		all.putAll(properties);
		ConfigurableApplicationContext server = run(all);
		this.started.add(server);
		return server;
	}

	ConfigurableApplicationContext run(Map<String, String> properties) {
		return new SpringApplicationBuilder(Application.class)
			.properties("spring.main.web-application-type=none", "spring.main.banner-mode=off",
					"spring.main.register-shutdown-hook=false", "spring.cloud.zookeeper.session-timeout=40s",
					"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
					"spring.cloud.zookeeper.discovery.instance-host=127.0.0.1", "roster.discovery.startup-wait=20s",
					"me=caller")
			.run(properties.entrySet().stream().map((property) -> "--" + property).toArray(String[]::new));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		ObservationRegistry observations() {
			return ObservationRegistry.create();
		}

		/** A request that is not empty names the service to ask next. */
		@Bean
		BindableService who(ApplicationContext context) {
			String me = context.getEnvironment().getRequiredProperty("me");
			Map<String, Channel> channels = new ConcurrentHashMap<>();
			return () -> Who.service((next) -> next.isEmpty() ? me
					: me + " > " + Who.ask(channels.computeIfAbsent(next, (name) -> channel(context, name)), ""));
		}

	}

}
