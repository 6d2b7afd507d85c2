package io.roster.registry.compat.consul;

import io.roster.http.access.PlainPort;
import lombok.RequiredArgsConstructor;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.stereotype.Component;

/**
 * Opens an additional plain HTTP port for Consul clients, with the address and limits of
 * the main port. Fails if the main port uses TLS. This customizer has no order, so it
 * runs last, when the main port is fully configured.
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
