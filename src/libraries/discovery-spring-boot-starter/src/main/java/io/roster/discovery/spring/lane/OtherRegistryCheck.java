package io.roster.discovery.spring.lane;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Fails the start of an instance in a lane that is about to register at another registry
 * under a name without its lane. It would get normal requests from there.
 */
record OtherRegistryCheck(LaneProperties properties,
		Environment environment) implements ApplicationListener<InstancePreRegisteredEvent> {

	@Override
	public void onApplicationEvent(InstancePreRegisteredEvent event) {
		String lane = this.properties.ownLane();
		if (lane == null) {
			return;
		}
		for (Registry registry : Registry.values()) {
			if (registry.owns(event.getRegistration()) && registers(registry)) {
				registry.names(event.getRegistration()).forEach((name) -> requireLane(name, lane, registry));
			}
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/** Some starters also publish the event if they then skip the registration. */
	private boolean registers(Registry registry) {
		return Binder.get(this.environment).bind(registry.registerProperty, Boolean.class).orElse(true);
	}

	/** Consul's starter replaces the {@code @} of a name with a hyphen. */
	private static void requireLane(String name, String lane, Registry registry) {
		if (!name.matches("(?i).+[@-]" + Pattern.quote(lane))) {
			throw new InvalidConfigurationPropertyValueException("roster.lane", lane,
					"This instance would also register at " + registry.title + " as " + name
							+ ", and get requests from outside its lane. Set " + registry.registerProperty + "=false.");
		}
	}

	private enum Registry {

		EUREKA("Eureka", "org.springframework.cloud.netflix.eureka.", "eureka.client.register-with-eureka"),

		CONSUL("Consul", "org.springframework.cloud.consul.", "spring.cloud.consul.discovery.register"),

		NACOS("Nacos", "com.alibaba.cloud.nacos.", "spring.cloud.nacos.discovery.register-enabled");

		private final String title;

		private final String packagePrefix;

		private final String registerProperty;

		Registry(String title, String packagePrefix, String registerProperty) {
			this.title = title;
			this.packagePrefix = packagePrefix;
			this.registerProperty = registerProperty;
		}

		boolean owns(Registration registration) {
			for (Class<?> type = registration.getClass(); type != null; type = type.getSuperclass()) {
				if (type.getName().startsWith(this.packagePrefix)) {
					return true;
				}
			}
			return false;
		}

		/** Eureka's clients find an instance by its virtual address, too. */
		List<String> names(Registration registration) {
			List<String> names = new ArrayList<>(List.of(registration.getServiceId()));
			if (this == EUREKA && new BeanWrapperImpl(registration)
				.getPropertyValue("instanceConfig.virtualHostName") instanceof String virtualAddress) {
				names.add(virtualAddress);
			}
			return names;
		}

	}

}
