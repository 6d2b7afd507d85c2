package io.roster.discovery.spring.nacos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.discovery.Instance;
import io.roster.discovery.spring.Neighbours;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static io.roster.discovery.spring.nacos.Settings.NACOS;
import static io.roster.discovery.spring.nacos.Settings.ZOOKEEPER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/**
 * Tests the checks beside Nacos's real starter. It never registers, and nothing looks up
 * a service, so its client never connects.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class NacosChecksTests {

	private static final String BALANCER = "spring.cloud.loadbalancer.nacos.enabled=true";

	private static final String[] TRAPS = { NACOS + "group=PROD", NACOS + "service=billing", NACOS + "ip=127.0.0.2",
			NACOS + "port=7001", NACOS + "instanceEnabled=false", NACOS + "metadata.version=secret-2", BALANCER };

	private static final String[] HARMLESS = { NACOS + "service=billing", NACOS + "metadata.version=secret-2",
			BALANCER };

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void startEnsemble() {
		ensemble = LocalEnsemble.start(1);
	}

	@AfterAll
	static void stopEnsemble() {
		ensemble.close();
	}

	@ParameterizedTest
	@CsvSource({ "group=PROD, roster.discovery.single-environment=true",
			"register-enabled=false, discovery.register=false",
			"instanceEnabled=false, discovery.initial-status=OUT_OF_SERVICE",
			"ip=127.0.0.2, discovery.instance-host=127.0.0.2", "port=7001, discovery.instance-port=7001" })
	void aSettingThatWouldMisrouteCallsFailsTheStart(String setting, String remedy) {
		SpringApplication application = application(
				new String[] { NACOS + setting, "spring.main.lazy-initialization=true" });
		// Lets Roster choose the address, as by default.
		application.addInitializers((context) -> {
			PropertySource<?> defaults = context.getEnvironment().getPropertySources().get("defaultProperties");
			((MapPropertySource) Objects.requireNonNull(defaults)).getSource().remove(ZOOKEEPER + "instance-host");
		});
		assertThatThrownBy(application::run).hasStackTraceContaining(remedy);
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(strings = { "register-enabled=false", "port=7001" })
	void aTestWithEmbeddedRosterStarts(String setting) {
		try (ConfigurableApplicationContext context = application(new String[] { NACOS + setting },
				"roster.test.embedded=true")
			.run()) {
			await().until(() -> !instances(context, "billing-app").isEmpty());
		}
	}

	@Test
	void eachWarningComesOnceWithItsRemedy(CapturedOutput output) {
		try (ConfigurableApplicationContext context = application(HARMLESS, "spring.main.lazy-initialization=true")
			.run()) {
			ZookeeperAutoServiceRegistration registration = context.getBean(ZookeeperAutoServiceRegistration.class);
			registration.stop();
			registration.start();
			assertThat(warnings(output, "loadbalancer")).singleElement().asString().contains("Remove " + BALANCER);
			assertThat(warnings(output, "registration")).satisfiesExactly(
					(name) -> assertThat(name).contains("spring.application.name=billing"),
					(metadata) -> assertThat(metadata).contains("metadata version.").doesNotContain("secret-2"));
			assertThat(balancer(context)).isEqualTo("NacosLoadBalancer");
		}
	}

	@Test
	@Tag("variant")
	void theRemediesWorkAndEndTheWarnings(CapturedOutput output) {
		try (ConfigurableApplicationContext context = application(TRAPS,
				"spring.cloud.zookeeper.connect-string=" + ensemble.connectString() + "/prod",
				"spring.application.name=billing", ZOOKEEPER + "instance-host=127.0.0.2",
				ZOOKEEPER + "instance-port=7001", ZOOKEEPER + "initial-status=OUT_OF_SERVICE",
				ZOOKEEPER + "metadata.version=2", "spring.cloud.loadbalancer.nacos.enabled=false")
			.run(); ConfigurableApplicationContext outsider = TestApplication.startConsumer(ensemble)) {
			await().until(() -> !instances(context, "billing").isEmpty());
			Instance instance = instances(context, "billing").get(0);
			assertThat(instance.address() + ":" + instance.port()).isEqualTo("127.0.0.2:7001");
			assertThat(instance.routable()).isFalse();
			assertThat(instance.metadata()).containsEntry("version", "2");
			assertThat(instances(outsider, "billing")).isEmpty();
			assertThat(balancer(context)).isEqualTo("LeastRequestsLoadBalancer");
			assertNoWarning(output);
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@CsvSource({ "NAMESPACE, staging, namespace", "REGISTERENABLED, off, register-enabled" })
	void environmentVariablesCountAsTheyDoForNacos(String variable, String value, String key) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment",
					Map.of("SPRING_CLOUD_NACOS_DISCOVERY_" + variable, value)));
		SpringApplication application = application(new String[0]);
		application.setEnvironment(environment);
		assertThatThrownBy(application::run).hasStackTraceContaining(NACOS + key + " with value '" + value + "'");
	}

	@Test
	@Tag("variant")
	void anInstanceInALaneStartsOnlyIfItStaysOutOfNacos() {
		String[] laptop = { Neighbours.NACOS_REGISTRATION, "roster.lane=anna",
				NACOS + "graceful-shutdown-wait-time=0" };
		assertThatThrownBy(application(laptop)::run).hasStackTraceContaining("at Nacos as billing-app")
			.hasStackTraceContaining(NACOS + "register-enabled=false");
		try (ConfigurableApplicationContext context = application(laptop, NACOS + "register-enabled=false").run()) {
			await().until(() -> !instances(context, "billing-app@anna").isEmpty());
		}
	}

	@Test
	@Tag("variant")
	void defaultsAndEqualValuesNeedNoWarning(CapturedOutput output) {
		application(new String[] { NACOS + "group=DEFAULT_GROUP", NACOS + "namespace=public", NACOS + "ip=127.0.0.1",
				NACOS + "port=-1", NACOS + "service=${spring.application.name}", NACOS + "metadata.zone=north",
				"spring.cloud.loadbalancer.zone=north", NACOS + "metadata.preserved.heart.beat.interval=1000" })
			.run()
			.close();
		assertNoWarning(output);
	}

	@Test
	@Tag("variant")
	void anApplicationWithRostersOwnPropertiesStarts(CapturedOutput output) {
		String[] nacos = { NACOS + "register-enabled=false", NACOS + "group=PROD" };
		application(nacos, ZOOKEEPER + "register=true", "roster.discovery.root=/prod-servers").run().close();
		application(nacos, ZOOKEEPER + "register=false", "roster.discovery.single-environment=true").run().close();
		assertNoWarning(output);
	}

	@Test
	@Tag("variant")
	void anApplicationThatDoesNotRegisterInRosterNeedsNoWarning(CapturedOutput output) {
		application(new String[] { ZOOKEEPER + "register=false", NACOS + "ip=127.0.0.2", NACOS + "port=7001",
				NACOS + "service=billing" })
			.run()
			.close();
		assertNoWarning(output);
	}

	/**
	 * The conditions on this property compare its text, and only the warning converts it.
	 */
	@Test
	@Tag("variant")
	void aValueThatAWarningCannotReadDoesNotFailTheStart() {
		try (ConfigurableApplicationContext context = application(HARMLESS, "spring.cloud.loadbalancer.enabled=never")
			.run()) {
			assertThat(context.isRunning()).isTrue();
		}
	}

	@Test
	@Tag("variant")
	void leftoverPropertiesNeedNoWarning(CapturedOutput output) {
		for (String off : List.of("neighbours.nacos=false", NACOS + "enabled=false",
				"roster.discovery.enabled=false")) {
			application(TRAPS, off).run().close();
		}
		assertNoWarning(output);
	}

	private static SpringApplication application(String[] properties, String... overrides) {
		List<String> all = new ArrayList<>(
				List.of(Neighbours.NACOS, "spring.application.name=billing-app", "roster.discovery.drain-grace=0s",
						NACOS + "server-addr=" + RefusingPort.address(), "roster.discovery.health.enabled=false"));
		all.addAll(List.of(properties));
		all.addAll(List.of(overrides));
		return TestApplication.application(ensemble, all.toArray(String[]::new));
	}

	private static List<Instance> instances(ConfigurableApplicationContext context, String service) {
		ServiceLookup lookup = context.getBean(ServiceLookup.class);
		lookup.ready(service).block();
		return lookup.all(service).instances();
	}

	private static String balancer(ConfigurableApplicationContext context) {
		return context.getBean(LoadBalancerClientFactory.class).getInstance("bikes").getClass().getSimpleName();
	}

	private static List<String> warnings(CapturedOutput output, String logger) {
		return output.getAll()
			.lines()
			.filter((line) -> line.contains("WARN") && line.contains("io.roster.nacos." + logger))
			.toList();
	}

	private static void assertNoWarning(CapturedOutput output) {
		assertThat(warnings(output, "")).isEmpty();
	}

}
