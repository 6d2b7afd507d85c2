package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Which instance gets a request, with each of Spring Cloud's configurations of the load
 * balancer. The name of a service begins with its configuration.
 */
@Tag("slow")
@NullMarked
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway.Init") // the applications start once for all tests
class ChoiceOfInstanceTests {

	static final List<String> CONFIGURATIONS = List.of("default", "request-based-sticky-session",
			"same-instance-preference", "zone-preference", "subset", "weighted", "health-check");

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext caller;

	private static RestClient client;

	private final List<Server> servers = new ArrayList<>();

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		Stream<String> services = CONFIGURATIONS.stream()
			.flatMap((configuration) -> Stream.of("dead", "sick", "damaged", "light")
				.map((kind) -> "spring.cloud.loadbalancer.clients." + configuration + "-" + kind + ".")
				.flatMap((prefix) -> Stream.of(prefix + "configurations=" + configuration, prefix + "subset.size=1")));
		Stream<String> own = Stream.of("spring.cloud.loadbalancer.zone=north", "roster.discovery.warm-up=1h",
				"management.endpoints.web.exposure.include=roster");
		SpringApplication application = TestApplication.application(ensemble,
				Stream.concat(services, own).toArray(String[]::new));
		// Spring Cloud's health checks need a client that is not load-balanced.
		application.addInitializers((GenericApplicationContext context) -> context.registerBean("plain",
				WebClient.Builder.class, WebClient::builder, (definition) -> definition.setPrimary(true)));
		caller = application.run("--spring.application.name=caller");
		client = TestApplication.client(caller);
	}

	@AfterEach
	void stopServers() {
		this.servers.forEach((server) -> server.http.stop(0));
	}

	@AfterAll
	static void stop() {
		caller.close();
		ensemble.close();
	}

	@ParameterizedTest
	@FieldSource("CONFIGURATIONS")
	void noCallFailsWhenThePreferredInstanceIsDead(String configuration) throws IOException {
		String service = configuration + "-dead";
		Server preferred = preferred(service);
		preferred.http.stop(0);
		assertThat(failures(12, service, preferred)).isZero();
	}

	@ParameterizedTest
	@FieldSource("CONFIGURATIONS")
	void fewCallsFailWhenThePreferredInstanceIsSick(String configuration) throws IOException {
		String service = configuration + "-sick";
		Server preferred = preferred(service);
		preferred.status = 500;
		long withoutSession = failures(100, service, null);
		assertThat(withoutSession + failures(50, service, preferred)).isBetween(1L, 15L);
	}

	@Test
	void theFailuresOfAStickySessionEjectNoInstance() throws IOException {
		String service = "request-based-sticky-session-damaged";
		Server preferred = preferred(service);
		preferred.status = 500;
		assertThat(failures(30, service, preferred)).isEqualTo(30);
		assertThat(ejected(service)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "default", "weighted", "zone-preference" })
	void aLightInstanceGetsItsShare(String configuration) throws IOException {
		String service = configuration + "-light";
		Server light = serve(service, Map.of("weight", "1"));
		serve(service, Map.of("weight", "19"));
		assertThat(failures(100, service, null)).isZero();
		assertThat(light.requests).hasValueBetween(4, 6);
	}

	@Test
	void theLogTheEndpointAndAMetricNameTheEjectedInstance(CapturedOutput log) throws IOException {
		Server sick = serve("bikes", Map.of());
		serve("bikes", Map.of());
		sick.status = 503;
		assertThat(failures(300, "bikes", null)).isBetween(1L, 15L);
		assertThat(ejected("bikes")).hasSize(1);
		Gauge gauge = ejected("bikes").get(0);
		assertThat(gauge.getId().getTag("id")).isEqualTo(sick.id);
		assertThat(gauge.getId().getTag("cause")).isEqualTo("failures");
		assertThat(log.getOut()).containsOnlyOnce(sick.id + " of bikes is ejected");
		assertThat(RestClient.create()
			.get()
			.uri("http://127.0.0.1:" + TestApplication.port(caller) + "/actuator/roster/bikes")
			.retrieve()
			.body(String.class)).containsOnlyOnce("\"ejectedBecause\":\"it failed ");
		sick.registration.deregister().join();
		await().until(() -> ejected("bikes").isEmpty());
	}

	@Test
	@Tag("variant")
	void theSwitchTurnsEjectionsForFailuresOff() throws IOException {
		serve("scooters", Map.of()).status = 500;
		serve("scooters", Map.of());
		try (ConfigurableApplicationContext other = TestApplication.startConsumer(ensemble,
				"roster.discovery.outlier-detection.enabled=false")) {
			assertThat(failures(TestApplication.client(other), 100, "scooters", null)).isEqualTo(50);
		}
	}

	@Test
	void anInstanceThatWarmsUpBeginsWithATenthOfItsShare() throws IOException {
		await().until(() -> !caller.getBean(ServiceLookup.class).routable("caller").isEmpty());
		Map<String, String> own = caller.getBean(ServiceLookup.class).all("caller").instances().get(0).metadata();
		assertThat(own).containsEntry(Instance.WARM_UP_KEY, "PT1H");
		Server cold = serve("trains", Map.of(Instance.WARM_UP_KEY, "PT1H"));
		serve("trains", Map.of(Instance.WARM_UP_KEY, "no time"));
		assertThat(failures(110, "trains", null)).isZero();
		assertThat(cold.requests).hasValueBetween(9, 11);
	}

	private static List<Gauge> ejected(String service) {
		return List.copyOf(
				caller.getBean(MeterRegistry.class).find("roster.discovery.ejected").tag("service", service).gauges());
	}

	/** Starts three instances, of which one is in the caller's zone. */
	private Server preferred(String service) throws IOException {
		for (String zone : List.of("north", "south", "south")) {
			serve(service, Map.of("zone", zone));
		}
		if (service.startsWith("health-check")) {
			// Spring Cloud lists each instance when its first check has answered.
			ServiceInstanceListSupplier checked = Objects.requireNonNull(caller.getBean(LoadBalancerClientFactory.class)
				.getInstance(service, ServiceInstanceListSupplier.class));
			await().until(() -> checked.get().blockFirst(), (all) -> all != null && all.size() == 3);
		}
		assertThat(failures(1, service, null)).isZero();
		return this.servers.stream().filter((server) -> server.requests.get() > 0).findFirst().orElseThrow();
	}

	private static long failures(int calls, String service, @Nullable Server sticky) {
		return failures(client, calls, service, sticky);
	}

	private static long failures(RestClient by, int calls, String service, @Nullable Server sticky) {
		return IntStream.range(0, calls)
			.filter((call) -> Boolean.TRUE.equals(by.get()
				.uri("http://" + service + "/")
				.header("Cookie", (sticky != null) ? "sc-lb-instance-id=" + sticky.id : "none=1")
				.exchange((request, answer) -> answer.getStatusCode().isError())))
			.count();
	}

	private Server serve(String service, Map<String, String> metadata) throws IOException {
		Server server = new Server(service, metadata);
		this.servers.add(server);
		return server;
	}

	/** An instance that stays healthy for health checks. */
	private static final class Server {

		private final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
				0);

		private final AtomicInteger requests = new AtomicInteger();

		private final Registration registration;

		private final String id;

		private volatile int status = 204;

		Server(String service, Map<String, String> metadata) throws IOException {
			this.http.createContext("/", (exchange) -> {
				boolean check = exchange.getRequestURI().getPath().startsWith("/actuator");
				this.requests.addAndGet(check ? 0 : 1);
				exchange.sendResponseHeaders(check ? 200 : this.status, -1);
				exchange.close();
			});
			this.http.start();
			int port = this.http.getAddress().getPort();
			this.registration = caller.getBean(Registrar.class)
				.register(service, InstanceData.at("127.0.0.1", port).withMetadata(metadata));
			this.id = await().pollInSameThread()
				.until(() -> caller.getBean(ServiceLookup.class)
					.routable(service)
					.stream()
					.filter((instance) -> instance.getPort() == port)
					.map((instance) -> String.valueOf(instance.getInstanceId()))
					.findFirst()
					.orElse(""), (found) -> !found.isEmpty());
		}

	}

}
