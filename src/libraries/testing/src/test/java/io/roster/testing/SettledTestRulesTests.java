package io.roster.testing;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.discovery.registration.Registration;
import io.roster.ensemble.FreePorts;
import io.roster.locks.client.LockClient;
import io.roster.locks.spring.WithLock;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.mockito.Mockito.verifyNoInteractions;

/**
 * The settled rules of {@code roster-test}. Each row is a correct test suite.
 */
@Tag("slow")
class SettledTestRulesTests {

	private final String service = "stub-" + UUID.randomUUID() + "-service";

	private final Map<Integer, Registration> stubs = new HashMap<>();

	/**
	 * A semicolon ends a test. {@code +1} registers a stub with port 1, and {@code -1}
	 * closes it. {@code =12} expects the ports 1 and 2 at once, and {@code ~12} soon.
	 */
	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			a stub is registered once                   | true  | +1 =1; =1
			one test has two stubs                      | true  | +1 +2 =12
			each test has its own stub                  | true  | +1; +2 =2; +3 =3; =3
			each test registers the same port           | true  | +1; +1 =1; +1 =1
			later tests borrow the service              | true  | +1; +2 -2; =1; +3 -3; =1
			a test closes its stub to see a fallback    | true  | +1; +2 -2 ~
			a replaced stub is closed                   | true  | +1; +2 -1 -2; =
			a stub was closed before                    | true  | +1 -1; +2 =2 -2; =
			one of two replacements stays               | true  | +1; +2 +3 -2; ~3 -3; =1
			replacements end in turn                    | true  | +1; +2; +3 -3; =2 -2; =1
			a test adds to the stubs of an earlier test | false | +1; +2 =12 -2 ~1; =1
			""")
	void stubs(String suite, boolean replaces, String tests) throws Exception {
		for (String test : tests.split("; ")) {
			runTest(replaces ? SwitchedOff.class : AddingStubs.class,
					(context) -> Stream.of(test.split(" ")).forEach((step) -> perform(step, context)));
		}
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			a later test expects an empty service | +1; +2 =2 -2 ~; =
			replacements end in turn              | +1; +2; +3 =3 -3 ~; =; +4 =4
			a stub stays until it is replaced     | +1 +2 =12; =12; +3 =3; =3
			a stub was closed before              | +1 -1; +2 =2
			""")
	void stubsThatStayAway(String suite, String tests) throws Exception {
		for (String test : tests.split("; ")) {
			runTest(WithoutRestoring.class,
					(context) -> Stream.of(test.split(" ")).forEach((step) -> perform(step, context)));
		}
	}

	@Test
	void aTestKeepsItsEmptyServiceWhileAnotherTestBegins() throws Exception {
		runTest(SwitchedOff.class, (context) -> perform("+1", context));
		runTest(SwitchedOff.class, (context) -> {
			Stream.of("+2", "-2", "~").forEach((step) -> perform(step, context));
			assertThatNoException().isThrownBy(() -> runTest(SwitchedOff.class, (same) -> perform("=", same)));
		});
	}

	@Test
	void aMockOfTestServicesGetsNoCalls() throws Exception {
		runTest(MockOfTestServices.class, (context) -> verifyNoInteractions(context.getBean(TestServices.class)));
	}

	private void perform(String step, ApplicationContext context) {
		List<Integer> ports = step.substring(1).chars().mapToObj(Character::getNumericValue).toList();
		switch (step.charAt(0)) {
			case '+' ->
				this.stubs.put(ports.get(0), context.getBean(TestServices.class).register(this.service, ports.get(0)));
			case '-' -> Objects.requireNonNull(this.stubs.get(ports.get(0))).close();
			case '~' -> await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertPorts(ports, context));
			default -> assertPorts(ports, context);
		}
	}

	private void assertPorts(List<Integer> ports, ApplicationContext context) {
		assertThat(context.getBean(DiscoveryClient.class).getInstances(this.service))
			.extracting(ServiceInstance::getPort)
			.containsExactlyInAnyOrderElementsOf(ports);
		if (!ports.isEmpty()) {
			assertThat(context.getBean(LoadBalancerClient.class).choose(this.service).getPort()).isIn(ports);
		}
	}

	static Stream<Arguments> switches() {
		return Stream.of(arguments(SwitchedOff.class, true, true), arguments(MockInField.class, false, true),
				arguments(MockOnClass.class, false, true), arguments(OwnSwitch.class, false, true),
				arguments(MockOfSecondClient.class, true, true), arguments(WithoutLocks.class, true, false));
	}

	@ParameterizedTest
	@MethodSource
	void switches(Class<?> testClass, boolean hasDiscovery, boolean hasLocks) throws Exception {
		runTest(testClass, (context) -> {
			assertThat(context.getBeanNamesForType(TestServices.class)).hasSize(hasDiscovery ? 1 : 0);
			assertThat(context.getBeanNamesForType(LockClient.class)).hasSize(hasLocks ? 1 : 0);
		});
	}

	static Stream<Arguments> standby() {
		return Stream.of(arguments(Plain.class, true, false), arguments(PlainWithTask.class, true, true),
				arguments(PlainWithElection.class, true, true), arguments(LeadingInTests.class, false, false),
				arguments(AddressInProperties.class, false, false), arguments(AddressInFile.class, false, false),
				arguments(DynamicAddress.class, false, false), arguments(Unnamed.class, false, false));
	}

	@ParameterizedTest
	@MethodSource
	@ExtendWith(OutputCaptureExtension.class)
	void standby(Class<?> testClass, boolean standsBy, boolean isLogged, CapturedOutput log) throws Exception {
		runTest(testClass, (context) -> {
			assertThat(context.getBean(LockClient.class).isStandingBy()).isEqualTo(standsBy);
			assertThat(log.getAll().contains("lead-in-tests=true")).isEqualTo(isLogged);
		});
	}

	@Test
	void aTestThatStandsByRunsOnlyDirectCallsOfATask() throws Exception {
		runTest(Unnamed.class, (embedded) -> {
			StandingBy.url = embedded.getEnvironment().getRequiredProperty("roster.locks.client.urls");
			assertThatNoException().isThrownBy(() -> runTest(StandingBy.class, (context) -> {
				Tasks tasks = context.getBean(Tasks.class);
				await().atMost(Duration.ofSeconds(60)).until(() -> tasks.ticks().get() > 3);
				assertThat(tasks.runs()).hasValue(0);
				tasks.run();
				assertThat(tasks.runs()).hasValue(1);
			}));
		});
	}

	@Test
	void anEmbeddedApplicationWithoutANameRunsItsTasks() throws Exception {
		runTest(Unnamed.class, (context) -> await().atMost(Duration.ofSeconds(60))
			.until(() -> context.getBean(Tasks.class).runs().get() > 0));
	}

	private static void runTest(Class<?> testClass, Consumer<ApplicationContext> body) throws Exception {
		Object test = BeanUtils.instantiateClass(testClass);
		Method method = testClass.getMethod("toString");
		TestContextManager manager = new TestContextManager(testClass);
		manager.beforeTestClass();
		try {
			manager.prepareTestInstance(test);
			manager.beforeTestMethod(test, method);
			body.accept(manager.getTestContext().getApplicationContext());
		}
		finally {
			manager.afterTestMethod(test, method, null);
			manager.afterTestClass();
		}
	}

	@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "spring.config.name=secured")
	@EmbeddedRoster
	@ActiveProfiles("off")
	static class SwitchedOff {

	}

	@TestPropertySource(properties = "roster.test.replace-stubs=false")
	static class AddingStubs extends SwitchedOff {

	}

	@TestPropertySource(properties = "roster.test.restore-stubs=false")
	static class WithoutRestoring extends SwitchedOff {

	}

	@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "spring.config.name=staging")
	@DirtiesContext
	static class Plain {

		@DynamicPropertySource
		static void addressOfStaging(DynamicPropertyRegistry properties) {
			String url = "http://127.0.0.1:" + FreePorts.next();
			properties.add("staging.url", () -> url);
		}

	}

	@Import(Tasks.class)
	static class PlainWithTask extends Plain {

	}

	@TestPropertySource(properties = "roster.locks.leader-election.locks=boss")
	static class PlainWithElection extends Plain {

	}

	@TestPropertySource(properties = "roster.locks.client.lead-in-tests=true")
	static class LeadingInTests extends Plain {

	}

	@TestPropertySource(properties = "roster.locks.client.urls=${staging.url}")
	static class AddressInProperties extends Plain {

	}

	@TestPropertySource("classpath:own-address.properties")
	static class AddressInFile extends Plain {

	}

	static class DynamicAddress extends Plain {

		@DynamicPropertySource
		static void address(DynamicPropertyRegistry properties) {
			properties.add("roster.locks.client.urls", () -> "${staging.url}");
		}

	}

	@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "spring.config.name=staging")
	@Import(Tasks.class)
	@DirtiesContext
	static class StandingBy {

		static volatile String url = "";

		@DynamicPropertySource
		static void addressOfStaging(DynamicPropertyRegistry properties) {
			properties.add("staging.url", () -> url);
		}

	}

	@SpringBootTest(webEnvironment = WebEnvironment.NONE,
			properties = { "spring.config.name=missing", "spring.config.import=optional:zookeeper:" })
	@EmbeddedRoster
	@Import(Tasks.class)
	@DirtiesContext
	static class Unnamed {

	}

	@EnableScheduling
	static class Tasks {

		private final AtomicInteger ticks = new AtomicInteger();

		private final AtomicInteger runs = new AtomicInteger();

		@Scheduled(fixedDelay = 100)
		void tick() {
			this.ticks.incrementAndGet();
		}

		@Scheduled(fixedDelay = 100)
		@WithLock("${spring.application.name}-task")
		void run() {
			this.runs.incrementAndGet();
		}

		AtomicInteger ticks() {
			return this.ticks;
		}

		AtomicInteger runs() {
			return this.runs;
		}

	}

	static class MockInField extends SwitchedOff {

		@MockitoBean
		CuratorFramework curator;

	}

	@Import(SecondClient.class)
	static class MockOfSecondClient extends SwitchedOff {

		@MockitoBean(name = "legacy")
		CuratorFramework legacy;

	}

	static class SecondClient {

		@Bean(defaultCandidate = false)
		CuratorFramework legacy() {
			throw new IllegalStateException("The test replaces this bean");
		}

	}

	@MockitoBean(types = TestServices.class)
	static class MockOfTestServices extends SwitchedOff {

	}

	@MockitoBean(types = CuratorFramework.class)
	static class MockOnClass extends SwitchedOff {

	}

	@TestPropertySource(properties = "spring.cloud.zookeeper.enabled=false")
	static class OwnSwitch extends SwitchedOff {

	}

	@ActiveProfiles(profiles = "without-locks", inheritProfiles = false)
	static class WithoutLocks extends SwitchedOff {

	}

}
