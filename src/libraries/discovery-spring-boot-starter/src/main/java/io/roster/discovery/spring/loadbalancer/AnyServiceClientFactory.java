package io.roster.discovery.spring.loadbalancer;

import java.util.Map;
import java.util.Objects;

import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Creates the load balancers of an application that was processed ahead of time. Unlike
 * Spring Cloud's factory, it also supports services that were not known at build time.
 */
final class AnyServiceClientFactory extends LoadBalancerClientFactory {

	/**
	 * The name of a pseudo service, whose generated initializer is used for all services
	 * that were not known at build time.
	 */
	static final String ANY = "any-service";

	private final LoadBalancerClientsProperties properties;

	private final Map<String, Object> initializers;

	AnyServiceClientFactory(LoadBalancerClientsProperties properties, Map<String, Object> initializers) {
		super(properties);
		this.properties = properties;
		this.initializers = initializers;
	}

	/**
	 * The generated code calls this method with an initializer for each processed
	 * service.
	 */
	@Override
	public LoadBalancerClientFactory withApplicationContextInitializers(Map<String, Object> initializers) {
		return new AnyServiceClientFactory(this.properties, initializers);
	}

	@Override
	@SuppressWarnings("unchecked") // the initializers are declared as Object
	public GenericApplicationContext createContext(String name) {
		GenericApplicationContext context = buildContext(name);
		String initializerName = this.initializers.containsKey(name) ? name : ANY;
		Object initializer = Objects.requireNonNull(this.initializers.get(initializerName));
		((ApplicationContextInitializer<GenericApplicationContext>) initializer).initialize(context);
		context.refresh();
		return context;
	}

}
