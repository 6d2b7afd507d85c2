package io.roster.discovery.spring.actuate;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.Operation;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperServiceRegistry;
import org.springframework.context.ApplicationContext;

/**
 * Makes Spring Cloud's {@code serviceregistry} endpoint read-only, unless the application
 * has asked for it or has another registry. Otherwise, adding the starter to an
 * application that exposes {@code *} would let anybody take it out of service.
 *
 * @param <O> the type of the operations
 */
final class ServiceRegistryWriteFilter<O extends Operation> implements OperationFilter<O> {

	private static final EndpointId ENDPOINT = EndpointId.of("serviceregistry");

	private static final List<String> ACCESS_PROPERTIES = List.of("management.endpoint.serviceregistry.access",
			"management.endpoint.serviceregistry.enabled", "management.endpoints.access.default",
			"management.endpoints.enabled-by-default");

	private final ApplicationContext context;

	private final String includeProperty;

	ServiceRegistryWriteFilter(ApplicationContext context, String includeProperty) {
		this.context = context;
		this.includeProperty = includeProperty;
	}

	@Override
	public boolean match(O operation, EndpointId endpointId, Access defaultAccess) {
		if (!endpointId.equals(ENDPOINT) || operation.getType() == OperationType.READ) {
			return true;
		}
		return isAccessConfigured() || isExposedByName() || hasAnotherRegistry();
	}

	private boolean isAccessConfigured() {
		return ACCESS_PROPERTIES.stream().anyMatch(this.context.getEnvironment()::containsProperty);
	}

	private boolean isExposedByName() {
		List<String> included = Binder.get(this.context.getEnvironment())
			.bind(this.includeProperty, Bindable.listOf(String.class))
			.orElseGet(List::of);
		return included.stream()
			.filter((name) -> !name.equals("*"))
			.map(EndpointId::fromPropertyValue)
			.anyMatch(ENDPOINT::equals);
	}

	private boolean hasAnotherRegistry() {
		return Stream.of(this.context.getBeanNamesForType(ServiceRegistry.class, true, false))
			.anyMatch((name) -> !this.context.isTypeMatch(name, ZookeeperServiceRegistry.class));
	}

}
