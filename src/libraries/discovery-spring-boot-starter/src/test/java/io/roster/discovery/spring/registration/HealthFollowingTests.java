package io.roster.discovery.spring.registration;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * The status of an application's instance follows its health.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class HealthFollowingTests {

	private static LocalEnsemble ensemble;

	/** What the health indicator of each application answers. */
	private static volatile Supplier<Health> health = () -> Health.up().build();

	/** Shows the others, too. */
	private static ConfigurableApplicationContext bikes;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		bikes = start("bikes");
	}

	@AfterAll
	static void stop() {
		bikes.close();
		ensemble.close();
	}

	@BeforeEach
	void recover() {
		health = () -> Health.up().build();
		awaitStatus("bikes", InstanceStatus.UP);
	}

	@Test
	void downAndOutOfServiceTakeTheInstanceOutInPlaceAndUpBringsItBack() {
		String id = instances("bikes").get(0).id();
		health = () -> Health.down().build();
		awaitStatus("bikes", InstanceStatus.OUT_OF_SERVICE);
		health = () -> Health.up().build();
		awaitStatus("bikes", InstanceStatus.UP);
		health = () -> Health.outOfService().build();
		awaitStatus("bikes", InstanceStatus.OUT_OF_SERVICE);
		health = () -> Health.unknown().build();
		awaitStatus("bikes", InstanceStatus.UP);
		assertThat(instances("bikes")).extracting(Instance::id).containsExactly(id);
	}

	@Test
	void aCheckThatThrowsOrHangsCountsAsDown() {
		health = () -> {
			throw new IllegalStateException("broken");
		};
		awaitStatus("bikes", InstanceStatus.OUT_OF_SERVICE);
		health = () -> Health.up().build();
		awaitStatus("bikes", InstanceStatus.UP);
		health = () -> {
			throw new NoClassDefFoundError("broken");
		};
		awaitStatus("bikes", InstanceStatus.OUT_OF_SERVICE);
		health = () -> Health.up().build();
		awaitStatus("bikes", InstanceStatus.UP);
		CountDownLatch end = new CountDownLatch(1);
		health = () -> hang(end);
		awaitStatus("bikes", InstanceStatus.OUT_OF_SERVICE);
		health = () -> Health.up().build();
		end.countDown();
		awaitStatus("bikes", InstanceStatus.UP);
	}

	private static Health hang(CountDownLatch end) {
		try {
			end.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return Health.up().build();
	}

	@Test
	void anApplicationThatStartsUnhealthyIsNeverUp() {
		health = () -> Health.down().build();
		try (ConfigurableApplicationContext context = start("ill")) {
			awaitStatus("ill", InstanceStatus.OUT_OF_SERVICE);
			Registration registration = context.getBean(Registrar.class).registrations().get(0);
			assertThat(registration.data().status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
			health = () -> Health.up().build();
			awaitStatus("ill", InstanceStatus.UP);
		}
	}

	@Test
	void anOperatorWhoSetsUpLearnsWhyTheInstanceStaysOut(CapturedOutput output) throws Exception {
		health = () -> Health.down().build();
		awaitStatus("bikes", InstanceStatus.OUT_OF_SERVICE);
		Instance instance = instances("bikes").get(0);
		assertThat(instance.metadata()).containsEntry("instance_status_reason", "the health is DOWN: switched");
		CuratorFramework operator = bikes.getBean(CuratorFramework.class);
		String data = new String(operator.getData().forPath(instance.path()), UTF_8);
		operator.setData().forPath(instance.path(), data.replace("OUT_OF_SERVICE", "UP").getBytes(UTF_8));
		await().until(() -> output.getOut().contains("Somebody else set " + instance.path() + " to UP"));
		awaitStatus("bikes", InstanceStatus.OUT_OF_SERVICE);
	}

	@Test
	void theReasonNamesTheFailingIndicatorsWithoutDetailsAndIsWrittenOnce() throws Exception {
		try (ConfigurableApplicationContext context = start("named",
				"management.endpoint.health.group.readiness.include=*")) {
			awaitStatus("named", InstanceStatus.UP);
			Instant before = Instant.now();
			HealthIndicator up = () -> Health.up().build();
			HealthIndicator down = () -> Health.down().withDetail("url", "jdbc:secret").build();
			HealthContributorRegistry indicators = context.getBean(HealthContributorRegistry.class);
			indicators.registerContributor("db",
					CompositeHealthContributor.fromMap(Map.of("orders", down, "stock", up, "users", down)));
			awaitStatus("named", InstanceStatus.OUT_OF_SERVICE);
			Instance instance = instances("named").get(0);
			assertThat(instance.metadata()).containsEntry("instance_status_reason",
					"the health is DOWN: db/orders, db/users");
			assertThat(Instant.parse(instance.metadata().get("instance_status_at"))).isBetween(before, Instant.now());

			AtomicInteger checks = new AtomicInteger();
			health = () -> Health.down().withDetail("check", checks.incrementAndGet()).build();
			await().until(() -> checks.get() > 10);
			assertThat(instances("named").get(0).metadata()).isEqualTo(instance.metadata());
			assertThat(dataOf(instance)).doesNotContain("secret");

			health = () -> Health.up().build();
			indicators.unregisterContributor("db");
			awaitStatus("named", InstanceStatus.UP);
			assertThat(instances("named").get(0).metadata()).doesNotContainKeys("instance_status_reason",
					"instance_status_at");

			indicators.registerContributor("x".repeat(InstanceFormat.LARGEST), down);
			awaitStatus("named", InstanceStatus.OUT_OF_SERVICE);
			assertThat(instances("named").get(0).metadata().get("instance_status_reason")).hasSize(200)
				.endsWith("x...");
		}
	}

	@Test
	@Tag("variant")
	void anInstanceWithoutRoomForAReasonIsTakenOutAnyway() throws Exception {
		int room = InstanceFormat.LARGEST - dataOf(instances("bikes").get(0)).length();
		try (ConfigurableApplicationContext context = start("large",
				"spring.cloud.zookeeper.discovery.metadata.a=" + "x".repeat(room - 50))) {
			awaitStatus("large", InstanceStatus.UP);
			health = () -> Health.down().build();
			awaitStatus("large", InstanceStatus.OUT_OF_SERVICE);
			assertThat(instances("large").get(0).metadata()).doesNotContainKey("instance_status_reason");
		}
	}

	private static String dataOf(Instance instance) throws Exception {
		return new String(bikes.getBean(CuratorFramework.class).getData().forPath(instance.path()), UTF_8);
	}

	@Test
	@Tag("variant")
	void theReadinessOfAChildContextChangesNothing() {
		try (ConfigurableApplicationContext context = start("with-child");
				ConfigurableApplicationContext child = new SpringApplicationBuilder(Child.class).parent(context)
					.web(WebApplicationType.NONE)
					.run()) {
			awaitStatus("with-child", InstanceStatus.UP);
			AvailabilityChangeEvent.publish(child, ReadinessState.REFUSING_TRAFFIC);
			health = () -> Health.down().build();
			awaitStatus("with-child", InstanceStatus.OUT_OF_SERVICE);
		}
	}

	static class Child {

	}

	@Test
	@Tag("variant")
	void aFailedRegistrationIsNotReportedAsAFailedHealthCheck(CapturedOutput output) {
		CountDownLatch started = new CountDownLatch(1);
		SpringApplication application = TestApplication.application(ensemble,
				"management.endpoint.health.group.readiness.include=readinessState,late");
		application.addInitializers((context) -> {
			GenericApplicationContext starting = (GenericApplicationContext) context;
			// If the health were known earlier, the start itself would register the
			// application, and fail.
			starting.registerBean("lateHealthIndicator", HealthIndicator.class, () -> () -> hang(started));
			starting.registerBean(ApplicationRunner.class,
					() -> (arguments) -> starting.getBean(Registrar.class).close());
		});
		try (ConfigurableApplicationContext context = application.run("--spring.application.name=unregistered")) {
			started.countDown();
			await().until(() -> output.getOut().contains("this registrar is closed"));
			assertThat(context.isRunning()).isTrue();
		}
		assertThat(output.getOut()).doesNotContain("the health check failed");
	}

	@Test
	@Tag("variant")
	void theConfiguredHealthGroupIsFollowedAndMustExist() {
		health = () -> Health.down().build();
		try (ConfigurableApplicationContext context = start("grouped", "roster.discovery.health.group=liveness")) {
			awaitStatus("grouped", InstanceStatus.UP);
		}
		assertThatException().isThrownBy(() -> start("misspelt", "roster.discovery.health.group=redyness"))
			.withStackTraceContaining("roster.discovery.health.group names the health group 'redyness'");
	}

	@Test
	@Tag("variant")
	void twoServicesWhoseHealthChecksCallEachOtherBothComeUp() {
		try (ConfigurableApplicationContext other = startCalling("other-of-two", "bikes");
				ConfigurableApplicationContext third = startCalling("third-of-two", "fourth-of-two");
				ConfigurableApplicationContext fourth = startCalling("fourth-of-two", "third-of-two")) {
			awaitStatus("other-of-two", InstanceStatus.UP);
			awaitStatus("third-of-two", InstanceStatus.UP);
			awaitStatus("fourth-of-two", InstanceStatus.UP);
			await().until(() -> third.getBean(HealthEndpoint.class).health().getStatus().equals(Status.UP));
			await().until(() -> fourth.getBean(HealthEndpoint.class).health().getStatus().equals(Status.UP));
		}
	}

	private static ConfigurableApplicationContext startCalling(String name, String called) {
		SpringApplication application = TestApplication.application(ensemble);
		application.addInitializers((context) -> ((GenericApplicationContext) context)
			.registerBean("calledHealthIndicator", HealthIndicator.class, () -> () -> {
				String port = TestApplication.client(context)
					.get()
					.uri("http://" + called + "/port")
					.retrieve()
					.body(String.class);
				return Health.up().withDetail("port", String.valueOf(port)).build();
			}));
		return application.run("--spring.application.name=" + name);
	}

	@Test
	@Tag("variant")
	void healthFollowingCanBeDisabled() {
		health = () -> Health.down().build();
		try (ConfigurableApplicationContext context = start("unfollowed", "roster.discovery.health.enabled=false")) {
			assertThat(context.getBeansOfType(HealthFollower.class)).isEmpty();
			awaitStatus("unfollowed", InstanceStatus.UP);
		}
	}

	private static ConfigurableApplicationContext start(String name, String... properties) {
		List<String> all = new ArrayList<>(List.of("roster.discovery.health.interval=100ms",
				"management.endpoint.health.group.readiness.include=readinessState,switched",
				"management.endpoint.health.group.liveness.include=livenessState"));
		all.addAll(List.of(properties));
		SpringApplication application = TestApplication.application(ensemble, all.toArray(String[]::new));
		application.addInitializers((context) -> ((GenericApplicationContext) context)
			.registerBean("switchedHealthIndicator", HealthIndicator.class, () -> () -> health.get()));
		return application.run("--spring.application.name=" + name);
	}

	private static List<Instance> instances(String service) {
		return bikes.getBean(Directory.class).instances(service).instances();
	}

	private static void awaitStatus(String service, InstanceStatus status) {
		await().untilAsserted(() -> assertThat(instances(service)).singleElement().returns(status, Instance::status));
	}

}
