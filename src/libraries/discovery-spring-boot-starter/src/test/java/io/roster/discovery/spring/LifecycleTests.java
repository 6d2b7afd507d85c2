package io.roster.discovery.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registrar;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.apache.catalina.Context;
import org.apache.catalina.Lifecycle;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.SpringServletContainerInitializer;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * Applications whose context is paused, stopped and started again, has a parent, or has
 * no web server.
 */
@Tag("slow")
class LifecycleTests {

	private static LocalEnsemble ensemble;

	private static ConfigurableApplicationContext consumer;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		consumer = TestApplication.startConsumer(ensemble);
	}

	@AfterAll
	static void stop() {
		consumer.close();
		ensemble.close();
	}

	@Test
	@SuppressWarnings("unchecked")
	void aContextThatTheTestCachePausesStaysRegisteredAndFollowed() {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "paused",
				"roster.discovery.drain-grace=20s")) {
			await().until(() -> instances("paused").size() == 1);
			List<Instance> before = instances("paused");
			assertThat(CompletableFuture.runAsync(context::pause)).succeedsWithin(Duration.ofSeconds(10));
			context.restart();
			assertThat(instances("paused")).isEqualTo(before);
			refuseTraffic(context, "paused");
			AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
			await().until(() -> instances("paused").get(0).status() == InstanceStatus.UP);
			// What has left already has no grace period when the context closes.
			context.getBean(ServiceRegistry.class).deregister(context.getBean(Registration.class));
		}
	}

	@Test
	void anApplicationIsOutOfServiceFromTheActuatorsPauseToItsResume() {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "resting",
				"management.endpoints.web.exposure.include=*", "management.endpoint.restart.access=unrestricted",
				"management.endpoint.pause.access=unrestricted", "management.endpoint.resume.access=unrestricted")) {
			await().until(() -> instances("resting").size() == 1);
			RestClient actuator = RestClient.create("http://127.0.0.1:" + TestApplication.port(context) + "/actuator");
			actuator.post().uri("/pause").retrieve().toBodilessEntity();
			await().until(() -> instances("resting").get(0).status() == InstanceStatus.OUT_OF_SERVICE);
			AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
			assertThat(registered(context).get(0).metadata()).containsValue("the application is paused");
			actuator.post().uri("/resume").retrieve().toBodilessEntity();
			await().until(() -> instances("resting").get(0).status() == InstanceStatus.UP);
		}
	}

	@Test
	void aContextThatIsStoppedLeavesAndComesBackWhenItIsStarted() {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "restarted")) {
			await().until(() -> instances("restarted").size() == 1);
			context.stop();
			await().until(() -> instances("restarted").isEmpty());
			context.start();
			await().until(() -> instances("restarted").size() == 1);
			assertThat(answer("restarted")).isEqualTo(TestApplication.port(context));
			refuseTraffic(context, "restarted");
			AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
			await().until(() -> instances("restarted").get(0).status() == InstanceStatus.UP);
		}
	}

	@Test
	@Tag("variant")
	void aChildContextWithTheWebServerIsRegisteredOnceAndLeavesBeforeItsServerStops() {
		assertChildServesTheApplication("family", 0);
	}

	/** The parent context registers first, because it starts before its child exists. */
	@Test
	@Tag("variant")
	void aChildContextWithTheWebServerAtTheInstancePortServesTheApplication() {
		int port = FreePorts.next();
		assertChildServesTheApplication("family-at-port", port,
				"spring.cloud.zookeeper.discovery.instance-port=" + port, "roster.discovery.health.enabled=false");
	}

	private static void assertChildServesTheApplication(String service, int port, String... properties) {
		ConfigurableApplicationContext child = withoutWebServer(service).properties("roster.discovery.drain-grace=6s")
			.properties(properties)
			.child(TestApplication.class)
			.web(WebApplicationType.SERVLET)
			.properties("server.port=" + port)
			.run();
		try (ConfigurableApplicationContext family = (ConfigurableApplicationContext) Objects
			.requireNonNull(child.getParent())) {
			await().until(() -> instances(service).size() == 1);
			assertThat(child.getBean(Registrar.class)).isSameAs(family.getBean(Registrar.class));
			assertThat(child.getBean(Directory.class)).isSameAs(family.getBean(Directory.class));
			assertThat(family.getBean(Registrar.class).registrations()).hasSize(1);
			refuseTraffic(child, service);
			AvailabilityChangeEvent.publish(child, ReadinessState.ACCEPTING_TRAFFIC);
			await().until(() -> instances(service).get(0).status() == InstanceStatus.UP);
			String url = "http://127.0.0.1:" + TestApplication.port(child) + "/port";
			CompletableFuture<Void> closed = CompletableFuture.runAsync(family::close);
			await().until(() -> instances(service).isEmpty());
			assertThat(closed).isNotDone();
			assertThat(RestClient.create(url).get().retrieve().body(String.class))
				.isEqualTo(TestApplication.port(child));
			closed.join();
		}
	}

	@Test
	@Tag("variant")
	void anApplicationLeavesWhenTheChildContextWithItsWebServerCloses() {
		int port = FreePorts.next();
		try (ConfigurableApplicationContext parent = grpc("orphan")
			.properties("spring.cloud.zookeeper.discovery.instance-port=" + port)
			.run()) {
			await().until(() -> instances("orphan").size() == 1);
			new SpringApplicationBuilder(TestApplication.class).parent(parent)
				.properties("server.port=" + port)
				.run()
				.close();
			await().until(() -> instances("orphan").isEmpty());
		}
	}

	@Test
	void aChildContextThatClosesLeavesTheApplicationRegistered() {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "with-child",
				"spring.cloud.zookeeper.discovery.instance-port=9090")) {
			await().until(() -> instances("with-child").size() == 1);
			startChild(context).close();
			assertThat(context.getBean(Registrar.class).registrations()).hasSize(1);
			refuseTraffic(context, "with-child");
		}
	}

	@Test
	@Tag("variant")
	void anApplicationThatHadAChildContextComesBackWhenItIsStartedAgain() {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "had-child")) {
			await().until(() -> instances("had-child").size() == 1);
			startChild(context).close();
			context.stop();
			await().until(() -> instances("had-child").isEmpty());
			context.start();
			await().until(() -> instances("had-child").size() == 1);
		}
	}

	@Test
	@Tag("variant")
	@ExtendWith(OutputCaptureExtension.class)
	void aChildContextWithAnotherWebServerChangesNothing(CapturedOutput output) {
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "with-admin")) {
			await().until(() -> instances("with-admin").size() == 1);
			assertWebServerInChildChangesNothing(context, "with-admin");
		}
		assertThat(output).containsOnlyOnce("is not registered: this application has registered another server");
	}

	/** The start fails after the listeners are registered, as when the port is in use. */
	@Test
	@Tag("variant")
	@ExtendWith(OutputCaptureExtension.class)
	void aFailedStartBlamesNoBeanOfRosterWhenAChildContextCloses(CapturedOutput output) {
		GenericApplicationContext child = new GenericApplicationContext();
		ApplicationContextInitializer<GenericApplicationContext> failsLate = (context) -> {
			context.registerBean("childOwner", DisposableBean.class, () -> {
				child.setParent(context);
				child.refresh();
				return child::close;
			});
			context.registerBean("broken", SmartInitializingSingleton.class,
					() -> () -> context.addApplicationListener((event) -> {
						if (event instanceof ContextRefreshedEvent) {
							throw new IllegalStateException("the real cause");
						}
					}));
		};
		SpringApplication application = TestApplication.application(ensemble, "spring.application.name=fails-late");
		application.addInitializers(failsLate);
		assertThatIllegalStateException().isThrownBy(() -> application.run()).withMessage("the real cause");
		assertThat(child.isClosed()).isTrue();
		assertThat(output).doesNotContainPattern("(?i)BeanCreationNotAllowedException.*(roster|deregistration)");
	}

	@Test
	@Tag("variant")
	void anApplicationWhoseBootstrapContextLooksForAConfigServerIsRegisteredByRoster() {
		ConfigurableApplicationContext bootstrap = new SpringApplicationBuilder(Bootstrap.class)
			.web(WebApplicationType.NONE)
			.run();
		try (bootstrap;
				ConfigurableApplicationContext context = new SpringApplicationBuilder(TestApplication.class)
					.parent(bootstrap)
					.web(WebApplicationType.SERVLET)
					.properties("spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
							"spring.application.name=bootstrapped", "server.port=0",
							"spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
							"spring.main.register-shutdown-hook=false")
					.run()) {
			await().until(() -> instances("bootstrapped").size() == 1);
			assertThat(registered(context)).hasSize(1);
		}
	}

	@Test
	void anApplicationWithoutAWebServerIsRegisteredAtThePortThatItNames() {
		try (ConfigurableApplicationContext context = grpc("grpc").run()) {
			await().until(() -> instances("grpc").size() == 1);
			assertThat(instances("grpc").get(0)).returns(9090, Instance::port).returns(false, Instance::secure);
		}
		await().until(() -> instances("grpc").isEmpty());
	}

	@Test
	@Tag("variant")
	void aServerThatARunnerStartsIsRegisteredAtThePortThatTheRunnerSets() {
		ApplicationContextInitializer<GenericApplicationContext> runner = (starting) -> starting
			.registerBean(ApplicationRunner.class, () -> (arguments) -> {
				starting.getBean(ZookeeperRegistration.class).setPort(9091);
				starting.getBean(ZookeeperDiscoveryProperties.class).setInstancePort(9091);
			});
		try (ConfigurableApplicationContext context = withoutWebServer("grpc-late").initializers(runner).run()) {
			await().until(() -> instances("grpc-late").size() == 1);
			assertThat(instances("grpc-late").get(0).port()).isEqualTo(9091);
		}
	}

	@Test
	@Tag("variant")
	void aChildContextOfAnApplicationWithoutAWebServerChangesNothing() {
		try (ConfigurableApplicationContext context = grpc("grpc-with-child").run()) {
			await().until(() -> instances("grpc-with-child").size() == 1);
			List<InstanceData> before = registered(context);
			try (ConfigurableApplicationContext child = startChild(context)) {
				AvailabilityChangeEvent.publish(child, ReadinessState.REFUSING_TRAFFIC);
				assertThat(registered(context)).isEqualTo(before);
			}
			refuseTraffic(context, "grpc-with-child");
		}
	}

	/** Also if the child context has a health endpoint, and the application has none. */
	@ParameterizedTest
	@Tag("variant")
	@ValueSource(strings = { "unrestricted", "none" })
	void aWebServerInAChildContextOfAnApplicationWithAServerOfItsOwnChangesNothing(String healthAccess) {
		String name = "grpc-with-admin-" + healthAccess;
		try (ConfigurableApplicationContext context = grpc(name)
			.properties("management.endpoint.health.access=" + healthAccess)
			.run()) {
			await().until(() -> instances(name).size() == 1);
			assertWebServerInChildChangesNothing(context, name);
		}
		await().until(() -> instances(name).isEmpty());
	}

	@Test
	@Tag("variant")
	void aWebServerThatStartsBeforeTheApplicationIsReadyChangesNothing() {
		AtomicReference<ConfigurableApplicationContext> child = new AtomicReference<>();
		try (ConfigurableApplicationContext context = grpc("grpc-early-admin")
			.initializers((starting) -> ((GenericApplicationContext) starting).registerBean(ApplicationRunner.class,
					() -> (arguments) -> child.set(startWebServer(starting))))
			.run()) {
			await().until(() -> instances("grpc-early-admin").size() == 1);
			assertThat(registered(context)).singleElement().returns(9090, InstanceData::port);
			Objects.requireNonNull(child.get()).close();
			assertThat(registered(context)).hasSize(1);
			refuseTraffic(context, "grpc-early-admin");
		}
	}

	private static void assertWebServerInChildChangesNothing(ConfigurableApplicationContext context, String service) {
		List<InstanceData> before = registered(context);
		try (ConfigurableApplicationContext child = startWebServer(context)) {
			assertThat(registered(context)).isEqualTo(before);
			AvailabilityChangeEvent.publish(child, ReadinessState.REFUSING_TRAFFIC);
			assertThat(registered(context)).isEqualTo(before);
		}
		assertThat(registered(context)).isEqualTo(before);
		refuseTraffic(context, service);
	}

	private static ConfigurableApplicationContext startWebServer(ConfigurableApplicationContext parent) {
		return new SpringApplicationBuilder(TestApplication.class).parent(parent).properties("server.port=0").run();
	}

	@Test
	@Tag("variant")
	void anApplicationLeavesBeforeTheServerInItsChildContextStops() {
		ConfigurableApplicationContext child = grpc("grpc-in-child").properties("roster.discovery.drain-grace=6s")
			.child(Parent.class)
			.web(WebApplicationType.NONE)
			.run();
		try (ConfigurableApplicationContext parent = (ConfigurableApplicationContext) Objects
			.requireNonNull(child.getParent())) {
			await().until(() -> instances("grpc-in-child").size() == 1);
			CompletableFuture<Void> closed = CompletableFuture.runAsync(parent::close);
			await().until(() -> instances("grpc-in-child").isEmpty());
			assertThat(child.isRunning()).isTrue();
			closed.join();
		}
	}

	@Test
	@Tag("variant")
	void aWarInAServletContainerOutsideIsRegisteredAtThePortThatItNames(@TempDir Path folder) throws Exception {
		Tomcat tomcat = startTomcat(folder);
		try {
			await().until(() -> instances("war").size() == 1);
			assertThat(instances("war").get(0)).returns(8443, Instance::port).returns(true, Instance::secure);
		}
		finally {
			tomcat.stop();
			tomcat.destroy();
		}
		await().until(() -> instances("war").isEmpty());
	}

	@Test
	void aWarLeavesTheListsWhileTomcatStillAnswers(@TempDir Path folder) throws Exception {
		Tomcat tomcat = startTomcat(folder);
		RestClient war = RestClient.create("http://127.0.0.1:" + tomcat.getConnector().getLocalPort());
		AtomicBoolean answered = new AtomicBoolean();
		// The last listener before Tomcat pauses its connectors.
		tomcat.getService().addLifecycleListener((event) -> {
			if (event.getType().equals(Lifecycle.BEFORE_STOP_EVENT)) {
				answered.set(instances("war").isEmpty()
						&& war.get().uri("/headers").retrieve().toBodilessEntity().getStatusCode().is2xxSuccessful());
			}
		});
		try {
			await().until(() -> instances("war").size() == 1);
		}
		finally {
			tomcat.stop();
			tomcat.destroy();
		}
		assertThat(answered).isTrue();
	}

	/** A listener would keep all classes of the application in memory. */
	@Test
	@Tag("variant")
	void aWarThatIsUndeployedLeavesNothingInTomcat(@TempDir Path folder) throws Exception {
		Tomcat tomcat = startTomcat(folder);
		try {
			tomcat.getHost().removeChild(tomcat.getHost().findChild(""));
			assertThat(tomcat.getService().findLifecycleListeners()).isEmpty();
			await().until(() -> instances("war").isEmpty());
		}
		finally {
			tomcat.stop();
			tomcat.destroy();
		}
	}

	private Tomcat startTomcat(Path folder) throws LifecycleException {
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir(folder.toString());
		tomcat.setPort(0);
		tomcat.getConnector();
		Context context = tomcat.addContext("", folder.toString());
		context.setParentClassLoader(getClass().getClassLoader());
		context.addServletContainerInitializer(new SpringServletContainerInitializer(), Set.of(War.class));
		tomcat.start();
		return tomcat;
	}

	/** What starts an application that is deployed as a WAR. */
	static class War extends SpringBootServletInitializer {

		@Override
		protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
			return builder.sources(TestApplication.class)
				.properties("spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
						"spring.application.name=war", "spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
						"spring.cloud.zookeeper.discovery.instance-ssl-port=8443", "roster.discovery.drain-grace=2s");
		}

	}

	@Test
	void anApplicationWhoseConnectStringEndsInAPathThatDoesNotExistIsRegisteredBelowIt() {
		String address = ensemble.connectString() + "/team-a";
		try (ConfigurableApplicationContext context = TestApplication.start(ensemble, "chrooted",
				"spring.cloud.zookeeper.connect-string=" + address)) {
			await().until(() -> context.getBean(Directory.class).instances("chrooted").instances().size() == 1);
			assertThat(instances("chrooted")).isEmpty();
		}
	}

	/** An application that has a server which Spring Boot does not know. */
	private static SpringApplicationBuilder grpc(String name) {
		return withoutWebServer(name).properties("spring.cloud.zookeeper.discovery.instance-port=9090");
	}

	private static SpringApplicationBuilder withoutWebServer(String name) {
		return new SpringApplicationBuilder(Parent.class).web(WebApplicationType.NONE)
			.properties("spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
					"spring.application.name=" + name, "spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
					"roster.discovery.drain-grace=300ms", "spring.main.register-shutdown-hook=false");
	}

	private static ConfigurableApplicationContext startChild(ConfigurableApplicationContext parent) {
		return new SpringApplicationBuilder(Parent.class).parent(parent).web(WebApplicationType.NONE).run();
	}

	private static List<InstanceData> registered(ConfigurableApplicationContext context) {
		return context.getBean(Registrar.class).registrations().stream().map((each) -> each.data()).toList();
	}

	/** Consumers learn of it only while the application is registered. */
	private static void refuseTraffic(ConfigurableApplicationContext context, String service) {
		AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
		await().until(() -> instances(service).get(0).status() == InstanceStatus.OUT_OF_SERVICE);
	}

	private static @Nullable String answer(String service) {
		return TestApplication.client(consumer).get().uri("http://" + service + "/port").retrieve().body(String.class);
	}

	private static List<Instance> instances(String service) {
		return consumer.getBean(Directory.class).instances(service).instances();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	static class Bootstrap {

		@Bean
		ServiceDiscovery<ZookeeperInstance> curatorServiceDiscovery() {
			return ServiceDiscoveryBuilder.builder(ZookeeperInstance.class)
				.client(CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(1)))
				.basePath("/services")
				.build();
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Parent {

	}

}
