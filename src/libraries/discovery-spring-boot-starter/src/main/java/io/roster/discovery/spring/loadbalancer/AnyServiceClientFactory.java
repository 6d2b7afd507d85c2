package io.roster.discovery.spring.loadbalancer;

import java.util.Map;
import java.util.Objects;

import io.roster.discovery.spring.clientfactory.CachingClientFactory;

import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Makes the load balancers of an application that was processed ahead of time. Spring
 * Cloud's own factory then fails for each service that was not named at build time.
 */
final class AnyServiceClientFactory extends CachingClientFactory {

	/** Is processed as a service, and stands for each one that was not named. */
	static final String ANY = "any-service";

	private final LoadBalancerClientsProperties properties;

	private final Map<String, Object> initializers;

	AnyServiceClientFactory(LoadBalancerClientsProperties properties, Map<String, Object> initializers) {
		super(properties);
		this.properties = properties;
		this.initializers = initializers;
	}

	/** The generated code calls this with an initializer for each processed service. */
	@Override
	public LoadBalancerClientFactory withApplicationContextInitializers(Map<String, Object> initializers) {
		return new AnyServiceClientFactory(this.properties, initializers);
	}

	@Override
	@SuppressWarnings("unchecked") // the generated code has objects
	public GenericApplicationContext createContext(String name) {
		GenericApplicationContext context = buildContext(name);
		Object initializer = Objects.requireNonNull(
				this.initializers.containsKey(name) ? this.initializers.get(name) : this.initializers.get(ANY));
		((ApplicationContextInitializer<GenericApplicationContext>) initializer).initialize(context);
		context.refresh();
		return context;
	}

}
