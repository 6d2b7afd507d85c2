package io.roster.discovery.spring.actuate;

import java.util.List;

import io.roster.discovery.spring.CoordinationAutoConfiguration;
import io.roster.discovery.spring.RosterDiscoveryAutoConfiguration;
import io.roster.discovery.spring.registration.RosterRegistrationAutoConfiguration;
import io.roster.ensemble.RefusingPort;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.EndpointsSupplier;
import org.springframework.boot.actuate.endpoint.ExposableEndpoint;
import org.springframework.boot.actuate.endpoint.Operation;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.jmx.JmxEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jmx.JmxAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryAutoConfiguration;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependenciesAutoConfiguration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperServiceRegistryAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/** The operations that Actuator offers for the endpoint {@code serviceregistry}. */
@Tag("slow")
class ServiceRegistryWriteFilterTests {

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ZookeeperAutoConfiguration.class, CoordinationAutoConfiguration.class,
				RosterDiscoveryAutoConfiguration.class, RosterRegistrationAutoConfiguration.class,
				RosterActuatorAutoConfiguration.class, ZookeeperDiscoveryAutoConfiguration.class,
				ZookeeperDependenciesAutoConfiguration.class, UtilAutoConfiguration.class,
				ZookeeperServiceRegistryAutoConfiguration.class, ServiceRegistryAutoConfiguration.class,
				EndpointAutoConfiguration.class, WebEndpointAutoConfiguration.class))
		.withPropertyValues("spring.cloud.zookeeper.connect-string=" + RefusingPort.address(),
				"spring.cloud.zookeeper.block-until-connected-wait=0", "roster.discovery.startup-wait=0s",
				"management.endpoints.web.exposure.include=*");

	@Test
	void aWildcardExposesOnlyTheReadOperation() {
		this.runner
			.withConfiguration(AutoConfigurations.of(JmxAutoConfiguration.class, JmxEndpointAutoConfiguration.class))
			.withPropertyValues("spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=*")
			.run((context) -> {
				assertThat(operations(context.getBean(WebEndpointsSupplier.class))).containsExactly(OperationType.READ);
				assertThat(operations(context.getBean(JmxEndpointsSupplier.class))).containsExactly(OperationType.READ);
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "management.endpoint.serviceregistry.access=UNRESTRICTED",
			"management.endpoint.serviceregistry.enabled=true", "management.endpoints.access.default=UNRESTRICTED",
			"management.endpoints.enabled-by-default=true",
			"management.endpoints.web.exposure.include=*,service-registry" })
	void anApplicationCanAskForTheWriteOperation(String property) {
		assertWritable(this.runner.withPropertyValues(property));
	}

	@Test
	void anApplicationWithAnotherRegistryKeepsTheWriteOperation() {
		assertWritable(this.runner.withBean(OtherRegistry.class, OtherRegistry::new));
	}

	private static void assertWritable(WebApplicationContextRunner runner) {
		runner.run((context) -> assertThat(operations(context.getBean(WebEndpointsSupplier.class)))
			.containsExactlyInAnyOrder(OperationType.READ, OperationType.WRITE));
	}

	private static List<OperationType> operations(EndpointsSupplier<? extends ExposableEndpoint<?>> supplier) {
		return supplier.getEndpoints()
			.stream()
			.filter((endpoint) -> endpoint.getEndpointId().equals(EndpointId.of("serviceregistry")))
			.<Operation>flatMap((endpoint) -> endpoint.getOperations().stream())
			.map(Operation::getType)
			.toList();
	}

	static final class OtherRegistry implements ServiceRegistry<Registration> {

		@Override
		public void register(@Nullable Registration registration) {
		}

		@Override
		public void deregister(@Nullable Registration registration) {
		}

		@Override
		public void close() {
		}

		@Override
		public void setStatus(Registration registration, String status) {
		}

		@Override
		public <T> T getStatus(Registration registration) {
			throw new UnsupportedOperationException();
		}

	}

}
