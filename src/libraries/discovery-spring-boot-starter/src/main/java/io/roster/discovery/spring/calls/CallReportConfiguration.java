package io.roster.discovery.spring.calls;

import java.util.List;

import io.roster.coordination.Coordination;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.calls.ReportContent.Caller;
import io.roster.discovery.spring.lane.CurrentLane;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Configuration for the call report, which is shared by all application contexts of a
 * hierarchy.
 */
@Configuration(proxyBeanMethods = false)
public final class CallReportConfiguration {

	@Bean
	@ConditionalOnMissingBean
	CalledServices rosterCalledServices() {
		return new CalledServices(System::nanoTime);
	}

	@Bean
	@ConditionalOnMissingBean
	CallReport rosterCallReport(CalledServices services, ServiceLookup lookup, ReserveLookup reserves,
			Coordination coordination, ObjectProvider<Registrar> registrars, ZookeeperDiscoveryProperties properties,
			CurrentLane lane, Environment environment) {
		String name = Lanes.registeredName(environment.getProperty("spring.application.name", "application"),
				lane.own());
		List<Registrar> own = registrars.stream().toList();
		return new CallReport(services, lookup, reserves, coordination,
				() -> own.stream()
					.flatMap((registrar) -> registrar.registrations().stream())
					.map((first) -> new Caller(first.service(), address(first.data().address(), first.data().port())))
					.findFirst()
					.orElseGet(() -> new Caller(name, address(properties.getInstanceHost(),
							environment.getProperty("local.server.port", Integer.class)))));
	}

	/**
	 * Returns {@code host:port}, or {@code host/pid} if there is no port. An IPv6 address
	 * is enclosed in brackets.
	 */
	private static String address(@Nullable String host, @Nullable Integer port) {
		return ((host != null && host.contains(":") && !host.startsWith("[")) ? '[' + host + ']' : host)
				+ ((port != null) ? ":" + port : "/" + ProcessHandle.current().pid());
	}

}
