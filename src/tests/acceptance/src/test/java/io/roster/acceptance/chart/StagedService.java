package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import com.sun.net.httpserver.HttpServer;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.application.TestApplication;
import io.roster.acceptance.faults.ClassPaths;
import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.InstanceData;
import io.roster.discovery.registration.Registrar;
import io.roster.ensemble.FreePorts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A service in a running server, whose instances register, fail and stop as a row of
 * {@link VerdictsIT} says. Each step returns when the server has recorded it.
 */
final class StagedService {

	/**
	 * If most health checks fail at once, the server holds their results back for 30 s.
	 */
	static final ConditionFactory AWAIT = Awaitility.await()
		.atMost(Duration.ofSeconds(90))
		.pollDelay(Duration.ZERO)
		.pollInterval(Duration.ofMillis(200))
		.pollInSameThread();

	/** A drain outlasts its instances, so no two instances share a host by chance. */
	private static final AtomicInteger HOSTS = new AtomicInteger();

	private final Deque<AutoCloseable> cleanups = new ArrayDeque<>();

	private final RunningApplication server;

	private final String zooKeeper;

	private final String name;

	StagedService(RunningApplication server, String zooKeeper, String name) {
		this.server = server;
		this.zooKeeper = zooKeeper;
		this.name = name;
	}

	/** Returns another service, which is removed together with this one. */
	StagedService neighbour(String otherName) {
		StagedService other = new StagedService(this.server, this.zooKeeper, otherName);
		this.cleanups.push(other::remove);
		return other;
	}

	static String newHost() {
		int number = HOSTS.getAndIncrement();
		return "127.1.%d.%d".formatted(number / 250, number % 250 + 1);
	}

	/** Registers instances over HTTP that stay up. */
	List<URI> start(int count) {
		return IntStream.range(0, count).mapToObj((i) -> startOn(newHost())).toList();
	}

	URI startOn(String host) {
		return register("{'address':'%s','port':80,'ttl':'1h'}".formatted(host));
	}

	/** Registers an instance over HTTP that sends no heartbeat. */
	void startWithoutHeartbeats(Duration ttl) {
		register("{'address':'%s','port':80,'ttl':'%s'}".formatted(newHost(), ttl));
	}

	void stop(List<URI> instances) throws Exception {
		awaitEvents(instances.size(), "cause", "CLOSED",
				() -> instances.forEach((instance) -> require(Http.delete(instance))));
	}

	/** Registers instances with a health check, which passes at first and then fails. */
	void startAndFailChecks(int count) throws Exception {
		AtomicInteger status = new AtomicInteger(200);
		awaitEvents(count, "status", "UP", () -> startWithChecks(count, status));
		awaitEvents(count, "status", "OUT_OF_SERVICE", () -> status.set(503));
	}

	/** Registers instances whose health check has never passed. */
	void startSlowly(int count) throws IOException {
		startWithChecks(count, new AtomicInteger(503));
		AWAIT.until(() -> require(Http.get(this.server.uri("/api/v1/status-reasons"))).json()
			.findValuesAsString("cause")
			.stream()
			.filter("CHECK_FAILED"::equals)
			.count() == count);
	}

	private void startWithChecks(int count, AtomicInteger status) throws IOException {
		for (int i = 0; i < count; i++) {
			registerWithCheck(status);
		}
	}

	/** Registers an instance whose health check passes. */
	Checked startWithCheck() throws Exception {
		long before = countEvents("status", "UP");
		Checked instance = registerWithCheck(new AtomicInteger(200));
		AWAIT.until(() -> countEvents("status", "UP") > before);
		return instance;
	}

	private Checked registerWithCheck(AtomicInteger status) throws IOException {
		HttpServer instance = HttpServer.create(new InetSocketAddress("127.0.0.1", FreePorts.next()), 0);
		instance.createContext("/health", (exchange) -> {
			exchange.sendResponseHeaders(status.get(), -1);
			exchange.close();
		});
		instance.start();
		this.cleanups.push(() -> instance.stop(0));
		return new Checked(instance,
				register("{'address':'127.0.0.1','port':%d,'check':{'http':'/health','interval':'1s'}}"
					.formatted(instance.getAddress().getPort())));
	}

	/**
	 * Registers an instance with Curator alone, as Spring Cloud ZooKeeper does.
	 * @return the normal stop, which leaves no sign of a deregistration
	 */
	Step startPlainClient() throws Exception {
		CuratorFramework client = CuratorFrameworkFactory.newClient(this.zooKeeper, new RetryOneTime(100));
		this.cleanups.push(client);
		client.start();
		ServiceDiscovery<Void> discovery = ServiceDiscoveryBuilder.builder(Void.class)
			.client(client)
			.basePath("/services")
			.thisInstance(ServiceInstance.<Void>builder().name(this.name).address(newHost()).port(80).build())
			.build();
		awaitEvents(1, "change", "JOINED", discovery::start);
		AutoCloseable stop = () -> awaitEvents(1, "change", "LEFT", discovery::close);
		this.cleanups.push(stop);
		return () -> {
			this.cleanups.remove(stop);
			stop.close();
		};
	}

	/** Starts a Spring Boot application, which then publishes REFUSING_TRAFFIC. */
	void startApplicationAndRefuseTraffic(Path folder) throws Exception {
		RunningApplication application = RunningApplication.launchClass(this.name, ClassPaths.withRoster(folder),
				TestApplication.class, folder, "spring.application.name=" + this.name, "server.address=127.0.0.1",
				"spring.cloud.zookeeper.connect-string=" + this.zooKeeper, "roster.discovery.health.interval=1s",
				"management.endpoint.health.probes.enabled=true");
		this.cleanups.push(application::stop);
		awaitEvents(1, "status", "UP", application::awaitReady);
		awaitEvents(1, "status", "OUT_OF_SERVICE", () -> require(Http.post(application.uri("/refuse-traffic"), "")));
	}

	/** Registers instances as the starter does, all in one session of ZooKeeper. */
	Session startInSession(int count) throws Exception {
		Coordination coordination = Coordination.connect(this.zooKeeper, Duration.ofSeconds(30));
		this.cleanups.push(coordination);
		Registrar registrar = Registrar.over(coordination.mirror("/servers", MirrorOptions.withData()));
		this.cleanups.push(registrar);
		awaitEvents(count, "change", "JOINED", () -> {
			for (int i = 0; i < count; i++) {
				registrar.register(this.name, InstanceData.at(newHost(), 80)).registered().get(30, TimeUnit.SECONDS);
			}
		});
		return new Session(coordination, registrar, count);
	}

	/** Starts a Spring Boot application that is ready for as long as a folder exists. */
	RunningApplication startApplication(Path disk) throws Exception {
		Files.createDirectories(disk);
		RunningApplication application = RunningApplication.launch("demo-bikesvc", FreePorts.next(),
				disk.resolve("..").normalize(), "spring.application.name=" + this.name,
				"spring.cloud.zookeeper.connect-string=" + this.zooKeeper, "roster.discovery.health.interval=1s",
				"management.endpoint.health.group.readiness.include=readinessState,diskSpace",
				"management.health.diskspace.path=" + disk);
		this.cleanups.push(application::stop);
		awaitEvents(1, "status", "UP", application::awaitReady);
		return application;
	}

	/** Registers clients of Eureka that are up, and then report another status. */
	List<URI> startInEurekaAndReport(int count, String status) throws Exception {
		List<URI> instances = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			String host = newHost();
			URI instance = this.server.uri("/eureka/apps/" + this.name + "/" + host);
			instances.add(instance);
			this.cleanups.push(() -> Http.delete(instance));
			awaitEvents(1, "status", "UP", () -> reportToEureka(host, "UP"));
			awaitEvents(1, "status", "OUT_OF_SERVICE", () -> reportToEureka(host, status));
		}
		return instances;
	}

	private void reportToEureka(String host, String status) {
		require(Http.post(this.server.uri("/eureka/apps/" + this.name), json("""
				{'instance':{'instanceId':'%1$s','hostName':'%1$s','ipAddr':'%1$s','app':'%2$s','vipAddress':'%2$s',
				'status':'%3$s','port':{'$':80,'@enabled':'true'},'dataCenterInfo':{'name':'MyOwn'},
				'leaseInfo':{'durationInSecs':3600}}}""".formatted(host, this.name, status))));
	}

	/** Registers a client of Consul, and turns its maintenance mode on. */
	void startInConsulAndMaintain() throws Exception {
		String agent = "/v1/agent/service/";
		require(Http.put(this.server.uri(agent + "register"),
				json("{'ID':'%1$s','Name':'%1$s','Address':'%2$s','Port':80}".formatted(this.name, newHost()))));
		this.cleanups.push(() -> Http.put(this.server.uri(agent + "deregister/" + this.name), ""));
		awaitEvents(1, "status", "OUT_OF_SERVICE", () -> require(
				Http.put(this.server.uri(agent + "maintenance/" + this.name + "?enable=true&reason=upgrade"), "")));
	}

	void drain(String host) throws Exception {
		awaitEvents(1, "status", "DRAINING", () -> require(Http
			.post(this.server.uri("/api/v1/hosts/" + host + "/drain"), json("{'reason':'patch day','force':true}"))));
		this.cleanups.push(() -> Http.post(this.server.uri("/api/v1/hosts/" + host + "/undrain"), "{}"));
	}

	void share(String lane, int percent) {
		URI share = this.server.uri("/api/v1/lanes/" + lane + "/share");
		require(Http.put(share, json("{'percent':%d}".formatted(percent))));
		this.cleanups.push(() -> Http.put(share, json("{'percent':0}")));
	}

	void awaitDeaths(int count) {
		AWAIT.until(() -> countEvents("cause", "EXPIRED") == count);
	}

	/** Takes a step, and waits for the new events in which a field has a value. */
	void awaitEvents(int count, String field, String value, Step step) throws Exception {
		long expected = countEvents(field, value) + count;
		step.take();
		AWAIT.alias("%d events with the %s %s".formatted(count, field, value))
			.until(() -> countEvents(field, value) >= expected);
	}

	private long countEvents(String field, String value) {
		Predicate<JsonNode> matches = (event) -> value.equals(event.path(field).asString(""));
		URI events = this.server.uri("/api/v1/events?limit=1000&service=" + this.name);
		return require(Http.get(events)).json().path("events").valueStream().filter(matches).count();
	}

	/** Removes all instances. The last one stops normally, which ends any finding. */
	void remove() throws Exception {
		while (!this.cleanups.isEmpty()) {
			this.cleanups.pop().close();
		}
		stop(start(1));
		AWAIT
			.until(() -> Http.get(this.server.uri("/api/v1/services/" + this.name)).json().path("instances").isEmpty());
	}

	private URI register(String registration) {
		String instances = "/api/v1/services/" + this.name + "/instances";
		JsonNode created = require(Http.post(this.server.uri(instances), json(registration))).json();
		URI instance = this.server.uri(instances + "/" + created.path("id").asString());
		this.cleanups.push(() -> Http.delete(instance));
		return instance;
	}

	private static Http.Answer require(Http.Answer answer) {
		assertThat(answer.status()).as(answer.body()).isBetween(200, 204);
		return answer;
	}

	private static String json(String text) {
		return text.replace('\'', '"');
	}

	interface Step {

		void take() throws Exception;

	}

	/** An instance with a health check. */
	final class Checked {

		private final HttpServer process;

		private final URI entry;

		private Checked(HttpServer process, URI entry) {
			this.process = process;
			this.entry = entry;
		}

		URI entry() {
			return this.entry;
		}

		/** Closes the port, and leaves the entry in the registry. */
		void kill() throws Exception {
			awaitEvents(1, "status", "OUT_OF_SERVICE", () -> this.process.stop(0));
		}

	}

	/** The instances of one session. */
	final class Session {

		private final Coordination coordination;

		private final Registrar registrar;

		private final int count;

		private Session(Coordination coordination, Registrar registrar, int count) {
			this.coordination = coordination;
			this.registrar = registrar;
			this.count = count;
		}

		void stop() throws Exception {
			awaitEvents(this.count, "cause", "CLOSED", this.registrar::close);
		}

		/** Ends the session without a deregistration, as ZooKeeper does after a crash. */
		void die() throws Exception {
			awaitEvents(this.count, "cause", "EXPIRED", this.coordination::close);
		}

	}

}
