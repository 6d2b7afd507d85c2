package io.roster.discovery.spring;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.boot.web.server.Ssl;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.cloud.gateway.handler.FilteringWebHandler;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.cloud.zookeeper.ZookeeperProperties;
import org.springframework.cloud.zookeeper.config.ZookeeperConfigDataLocationResolver;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.proxies;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

class DiscoveryRuntimeHintsTests {

	private final RuntimeHints hints = new RuntimeHints();

	@BeforeEach
	void registerHints() {
		AotServices.factories()
			.load(RuntimeHintsRegistrar.class)
			.stream()
			.filter(DiscoveryRuntimeHints.class::isInstance)
			.forEach((registrar) -> registrar.registerHints(this.hints, getClass().getClassLoader()));
	}

	@Test
	void optionalLibrariesCanBeDetected() {
		assertThat(reflection().onType(ConfigServerInstanceProvider.class)).accepts(this.hints);
		assertThat(reflection().onType(ZookeeperConfigDataLocationResolver.class)).accepts(this.hints);
		assertThat(reflection().onType(FilteringWebHandler.class)).accepts(this.hints);
		assertThat(reflection().onType(ProxyExchange.class)).accepts(this.hints);
		assertThat(reflection().onType(ServerResponse.class)).accepts(this.hints);
	}

	@Test
	void propertiesCanBeBound() {
		assertThat(reflection().onType(RosterDiscoveryProperties.class)).accepts(this.hints);
		assertThat(reflection().onMethodInvocation(ZookeeperProperties.class, "setConnectString")).accepts(this.hints);
		assertThat(reflection().onMethodInvocation(InetUtilsProperties.class, "setPreferredNetworks"))
			.accepts(this.hints);
		assertThat(reflection().onMethodInvocation(Ssl.class, "setEnabled")).accepts(this.hints);
	}

	@Test
	void theRequestOfAGatewayCanBeWrapped() {
		assertThat(proxies().forInterfaces(ServerRequest.class)).accepts(this.hints);
		assertThat(reflection().onMethodInvocation(ServerRequest.class, "headers")).accepts(this.hints);
	}

	@Test
	void theHealthDetailsCanBeWritten() throws ClassNotFoundException {
		assertThat(reflection().onMethodInvocation("io.roster.discovery.spring.actuate.OwnRegistration", "service"))
			.accepts(this.hints);
	}

}
