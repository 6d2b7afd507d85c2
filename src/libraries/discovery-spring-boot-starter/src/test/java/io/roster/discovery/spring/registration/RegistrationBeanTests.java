package io.roster.discovery.spring.registration;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperServiceRegistry;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.SerializationUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * An application that describes its instance through Spring Cloud's registration bean.
 */
@Tag("slow")
class RegistrationBeanTests {

	@Test
	void labelsAreRegisteredUntilTheApplicationIsReadyAndALaterChangeIsPublishedByRegister() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext context = labellingApplication(ensemble).run()) {
			awaitMetadata(context, Map.of("team", "shop", "bean", "1", "event", "2", "runner", "3"));
			assertThat(instance(context).getPort()).hasToString(TestApplication.port(context));

			ZookeeperRegistration registration = context.getBean(ZookeeperRegistration.class);
			ZookeeperServiceRegistry registry = context.getBean(ZookeeperServiceRegistry.class);
			assertThat(metadata(registration))
				.isSameAs(context.getBean(ZookeeperDiscoveryProperties.class).getMetadata());
			assertThat(SerializationUtils.clone(new AtomicReference<>(metadata(registration))).get())
				.containsEntry("bean", "1");
			metadata(registration).put("late", "5");
			metadata(registration).remove("bean");
			registry.register(registration);
			awaitMetadata(context, Map.of("late", "5"));
			assertThat(instance(context).getMetadata()).doesNotContainKey("bean");
		}
	}

	private static SpringApplication labellingApplication(LocalEnsemble ensemble) {
		SpringApplication application = TestApplication.application(ensemble, "spring.application.name=labelled",
				"spring.cloud.zookeeper.discovery.metadata.team=shop");
		application.addInitializers((GenericApplicationContext context) -> {
			context.registerBean(InitializingBean.class,
					() -> () -> readAndLabel(context.getBean(ZookeeperRegistration.class)));
			context.registerBean(ApplicationRunner.class,
					() -> (arguments) -> metadata(context.getBean(ZookeeperRegistration.class)).put("runner", "3"));
		});
		application.addListeners((ApplicationEvent event) -> {
			if (event instanceof InstancePreRegisteredEvent registering) {
				metadata(registering.getRegistration()).put("event", "2");
			}
		});
		return application;
	}

	private static void readAndLabel(ZookeeperRegistration registration) {
		assertThat(registration.getServiceId()).isEqualTo("labelled");
		assertThat(registration.getHost()).isEqualTo("127.0.0.1");
		assertThat(registration.getServiceInstance().getName()).isEqualTo("labelled");
		assertThat(registration.getPort()).isZero();
		assertThat(registration.getMetadata()).containsEntry("team", "shop");
		metadata(registration).put("bean", "1");
	}

	private static Map<String, String> metadata(ServiceInstance instance) {
		return Objects.requireNonNull(instance.getMetadata());
	}

	private static void awaitMetadata(ConfigurableApplicationContext context, Map<String, String> expected) {
		await().untilAsserted(() -> assertThat(instance(context).getMetadata()).containsAllEntriesOf(expected));
	}

	private static ServiceInstance instance(ConfigurableApplicationContext context) {
		return assertThat(context.getBean(DiscoveryClient.class).getInstances("labelled")).singleElement().actual();
	}

}
