package io.roster.registry.compat.consul;

import io.roster.http.access.PlainPort;
import lombok.RequiredArgsConstructor;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.stereotype.Component;

/**
 * Opens another port, with the address and the limits of the first one. A customizer
 * without an order runs last, when the first port has all its settings.
 */
@Component
@ConditionalOnProperty("roster.consul.port")
@RequiredArgsConstructor
class ConsulPort implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

	private final ConsulProperties properties;

	@Override
	public void customize(TomcatServletWebServerFactory factory) {
		if (this.properties.port() < 0) {
			return;
		}
		if (Ssl.isEnabled(factory.getSsl())) {
			throw new IllegalStateException("roster.consul.port would be open without TLS, but server.ssl is set: "
					+ "remove roster.consul.port, and let clients of Consul use server.port");
		}
		PlainPort.open(factory, this.properties.port());
	}

}
