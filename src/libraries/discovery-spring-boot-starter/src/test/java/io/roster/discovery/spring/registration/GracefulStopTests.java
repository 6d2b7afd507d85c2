package io.roster.discovery.spring.registration;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationProperties;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The order of a stop, in both kinds of web application.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class GracefulStopTests {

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

	/** Spring Boot refuses traffic as the first step of a close. That writes nothing. */
	@ParameterizedTest
	@EnumSource(value = WebApplicationType.class, names = { "SERVLET", "REACTIVE" })
	void anInstanceLeavesTheListsInOneTransactionAndThenFinishesItsRequests(WebApplicationType type) throws Exception {
		String name = "graceful-" + type.name().toLowerCase(Locale.ROOT);
		SlowEndpoint endpoint = new SlowEndpoint();
		ConfigurableApplicationContext context = start(type, name, endpoint);
		Directory directory = consumer.getBean(Directory.class);
		// The watch must not see the last write of the start.
		await().untilAsserted(() -> assertThat(directory.instances(name).instances()).extracting(Instance::status)
			.containsExactly(InstanceStatus.UP));
		Queue<WatchedEvent> events = new ConcurrentLinkedQueue<>();
		consumer.getBean(CuratorFramework.class)
			.getZookeeperClient()
			.getZooKeeper()
			.addWatch(directory.instances(name).instances().get(0).path(), events::add, AddWatchMode.PERSISTENT);
		CompletableFuture<String> answer = CompletableFuture
			.supplyAsync(() -> RestClient.create("http://127.0.0.1:" + TestApplication.port(context) + "/slow")
				.get()
				.retrieve()
				.body(String.class));
		assertThat(endpoint.arrived.await(30, TimeUnit.SECONDS)).isTrue();
		CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
		await().until(() -> directory.instances(name).instances().isEmpty());
		assertThat(closed).as("a request is in flight").isNotDone();
		assertThat(answer).isNotDone();
		endpoint.end.countDown();
		assertThat(answer.get(30, TimeUnit.SECONDS)).isEqualTo("done");
		closed.get(60, TimeUnit.SECONDS);
		await().until(() -> events.stream().anyMatch((event) -> event.getType() == EventType.NodeDeleted));
		assertThat(events).extracting(WatchedEvent::getType)
			.containsExactly(EventType.NodeDataChanged, EventType.NodeDeleted);
		assertThat(events.stream().map(WatchedEvent::getZxid).distinct()).hasSize(1);
	}

	/** Spring stops the application's own beans before those of an auto-configuration. */
	@Test
	void anInstanceLeavesTheListsBeforeABeanOfTheApplicationStops() {
		SpringApplication application = TestApplication.application(ensemble);
		application.addInitializers(
				(context) -> ((GenericApplicationContext) context).registerBean("slowStop", SlowStop.class));
		ConfigurableApplicationContext context = application.run("--spring.application.name=slow-stop");
		Directory directory = consumer.getBean(Directory.class);
		await().until(() -> directory.instances("slow-stop").instances().size() == 1);
		SlowStop bean = context.getBean(SlowStop.class);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
		try {
			await().until(() -> directory.instances("slow-stop").instances().isEmpty());
			assertThat(closed).isNotDone();
		}
		finally {
			bean.end.countDown();
			closed.join();
		}
	}

	/** The lists of the application are stale then, but the ensemble is there. */
	@Test
	@Tag("variant")
	void anInstanceAnswersAfterItHasLeftTheListsAlsoWhileARootIsRefused() throws Exception {
		CuratorFramework client = consumer.getBean(CuratorFramework.class);
		client.create().forPath("/refused");
		ConfigurableApplicationContext context = TestApplication.start(ensemble, "refused",
				"spring.cloud.zookeeper.discovery.root=/refused", "roster.discovery.drain-grace=6s");
		Directory own = context.getBean(Directory.class);
		own.readFromEnsemble().get(30, TimeUnit.SECONDS);
		Registrar registrar = context.getBean(Registrar.class);
		await().until(() -> registrar.registered() == 1);
		client.setACL()
			.withACL(ZnodeAccess.as(new DigestCredentials("somebody", "else")).acl(ZnodeGrant.PRIVATE))
			.forPath("/refused");
		ensemble.closeSession(context.getBean(Coordination.class).sessionId().orElseThrow());
		await().until(() -> own.refusal() != null && own.stale());
		Directory directory = consumer.getBean(Directory.class);
		await().until(() -> registrar.reregistrations() == 1);
		HealthIndicator indicator = context.getBean("rosterHealthIndicator", HealthIndicator.class);
		await().untilAsserted(() -> assertThat(indicator.health()).asString().contains("state=REGISTERED"));
		await().until(() -> directory.instances("refused").instances().size() == 1);
		warmUp(context);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
		await().until(() -> directory.instances("refused").instances().isEmpty());
		assertThat(RestClient.create("http://127.0.0.1:" + TestApplication.port(context) + "/port")
			.get()
			.retrieve()
			.body(String.class)).isEqualTo(TestApplication.port(context));
		assertThat(closed).as("the grace period runs").isNotDone();
		closed.get(60, TimeUnit.SECONDS);
	}

	@Test
	void anInstanceLeavesOtherRegistriesWhileItStillAnswers() {
		SpringApplication application = TestApplication.application(ensemble);
		application.addInitializers((context) -> ((GenericApplicationContext) context).registerBean("otherRegistration",
				OtherRegistration.class));
		ConfigurableApplicationContext context = application.run("--spring.application.name=in-both");
		OtherRegistration other = context.getBean(OtherRegistration.class);
		assertThat(other.isRunning()).isTrue();
		warmUp(context);
		context.close();
		assertThat(other.answered).containsExactly(TestApplication.port(context));
	}

	@Test
	@Tag("variant")
	void aFailingRegistryIsLoggedAndDoesNotPreventDeregistrationFromOthers(CapturedOutput output) {
		SpringApplication application = TestApplication.application(ensemble);
		application.addInitializers((context) -> {
			GenericApplicationContext beans = (GenericApplicationContext) context;
			beans.registerBean("failingRegistration", FailingRegistration.class, (bean) -> bean.setFallback(true));
			beans.registerBean("otherRegistration", OtherRegistration.class);
		});
		ConfigurableApplicationContext context = application.run("--spring.application.name=in-all");
		context.getBean(FailingRegistration.class).start();
		OtherRegistration other = context.getBean("otherRegistration", OtherRegistration.class);
		warmUp(context);
		context.close();
		assertThat(other.answered).containsExactly(TestApplication.port(context));
		assertThat(output.getOut()).contains("this agent is away");
	}

	@ParameterizedTest
	@Tag("variant")
	@ValueSource(classes = { OtherRegistration.class, SelfLeavingRegistration.class })
	@SuppressWarnings("unchecked")
	void anInstanceOfAnotherRegistryAloneHasAGracePeriodToo(Class<? extends AutoServiceRegistration> other) {
		SpringApplication application = TestApplication.application(ensemble, "roster.discovery.drain-grace=4s");
		application.addInitializers(
				(context) -> ((GenericApplicationContext) context).registerBean("otherRegistration", other));
		ConfigurableApplicationContext context = application.run("--spring.application.name=in-another");
		warmUp(context);
		context.getBean(ServiceRegistry.class).deregister(context.getBean(Registration.class));
		long start = System.nanoTime();
		context.close();
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(4));
	}

	@Test
	@Tag("variant")
	void aStopWithoutAnEnsembleSaysWhyTheApplicationIsStillListed(CapturedOutput output) {
		try (LocalEnsemble stopped = LocalEnsemble.start(1)) {
			ConfigurableApplicationContext context = TestApplication.start(stopped, "cut-off");
			Registrar registrar = context.getBean(Registrar.class);
			await().until(() -> registrar.registered() == 1);
			stopped.stop(1);
			context.close();
		}
		assertThat(output.getOut()).contains("Stops while still registered: the ensemble has not confirmed");
	}

	/**
	 * The first request initializes the client and the servlet, which can take longer
	 * than a stop waits.
	 */
	private static void warmUp(ConfigurableApplicationContext context) {
		RestClient.create("http://127.0.0.1:" + TestApplication.port(context) + "/port")
			.get()
			.retrieve()
			.requiredBody(String.class);
	}

	private static ConfigurableApplicationContext start(WebApplicationType type, String name, SlowEndpoint endpoint) {
		SpringApplication application = TestApplication.application(ensemble);
		application.setWebApplicationType(type);
		application.addInitializers((context) -> ((GenericApplicationContext) context).registerBean("slowEndpoint",
				SlowEndpoint.class, () -> endpoint));
		return application.run("--spring.application.name=" + name);
	}

	/** As that of Consul. */
	static class OtherRegistration extends AbstractAutoServiceRegistration<Registration> {

		private final List<String> answered = new CopyOnWriteArrayList<>();

		@SuppressWarnings("unchecked")
		OtherRegistration(ApplicationContext context, ZookeeperServiceRegistry registry,
				AutoServiceRegistrationProperties properties) {
			super(context, (ServiceRegistry<Registration>) (ServiceRegistry<?>) registry, properties);
		}

		@Override
		protected void register() {
			// This registry is only asked to forget.
		}

		@Override
		protected void deregister() {
			String port = getEnvironment().getRequiredProperty("local.server.port");
			this.answered.add(RestClient.create("http://127.0.0.1:" + port + "/port")
				.get()
				.retrieve()
				.requiredBody(String.class));
		}

		@Override
		protected Object getConfiguration() {
			return this;
		}

		@Override
		protected boolean isEnabled() {
			return true;
		}

		@Override
		protected Registration getRegistration() {
			return getContext().getBean(ZookeeperRegistration.class);
		}

		@Override
		protected Registration getManagementRegistration() {
			return getRegistration();
		}

	}

	/** As that of Eureka, which leaves when the context begins to close. */
	static class SelfLeavingRegistration implements AutoServiceRegistration {

	}

	static class FailingRegistration extends OtherRegistration {

		FailingRegistration(ApplicationContext context, ZookeeperServiceRegistry registry,
				AutoServiceRegistrationProperties properties) {
			super(context, registry, properties);
		}

		@Override
		protected void deregister() {
			throw new IllegalStateException("this agent is away");
		}

	}

	@RestController
	static class SlowEndpoint {

		private final CountDownLatch arrived = new CountDownLatch(1);

		private final CountDownLatch end = new CountDownLatch(1);

		@GetMapping("/slow")
		Mono<String> slow() {
			return Mono.fromCallable(() -> {
				this.arrived.countDown();
				assertThat(this.end.await(60, TimeUnit.SECONDS)).isTrue();
				return "done";
			}).subscribeOn(Schedulers.boundedElastic());
		}

	}

	/** In the default phase. */
	static class SlowStop implements SmartLifecycle {

		private final CountDownLatch end = new CountDownLatch(1);

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			try {
				this.running = !this.end.await(60, TimeUnit.SECONDS);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

}
