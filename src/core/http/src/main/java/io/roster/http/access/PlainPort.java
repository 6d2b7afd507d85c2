package io.roster.http.access;

import org.apache.catalina.connector.Connector;
import org.apache.coyote.AbstractProtocol;
import org.apache.coyote.ProtocolHandler;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.tomcat.TomcatProtocolHandlerCustomizer;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * Opens a plain HTTP port in addition to the TLS port, for use while callers migrate to
 * HTTPS. Both ports have the same address, rules and limits.
 */
public final class PlainPort implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

	private final @Nullable Integer port;

	PlainPort(@Nullable Integer port) {
		this.port = port;
	}

	@Override
	public void customize(TomcatServletWebServerFactory factory) {
		Integer plainPort = this.port;
		if (plainPort == null) {
			return;
		}
		boolean validPort = plainPort >= 1 && plainPort <= 65535 && plainPort != factory.getPort();
		if (!Ssl.isEnabled(factory.getSsl()) || !validPort) {
			throw new InvalidConfigurationPropertyValueException("roster.access.plain-port", plainPort,
					"It must be a port from 1 to 65535 other than server.port, and server.ssl must be set.");
		}
		// The factory is not fully configured until it creates the TLS connector.
		factory.addConnectorCustomizers((connector) -> {
			if (connector.getSecure()) {
				open(factory, plainPort);
			}
		});
	}

	/**
	 * Adds a connector without TLS that has the same address and limits as the main
	 * connector.
	 * @param factory the fully configured factory
	 * @param port the port number
	 */
	public static void open(TomcatServletWebServerFactory factory, int port) {
		Connector connector = new Connector(factory.getProtocol());
		connector.setThrowOnFailure(true);
		connector.setPort(port);
		if (connector.getProtocolHandler() instanceof AbstractProtocol<?> protocol && factory.getAddress() != null) {
			protocol.setAddress(factory.getAddress());
		}
		factory.getProtocolHandlerCustomizers()
			.forEach((customizer) -> apply(customizer, connector.getProtocolHandler()));
		factory.getConnectorCustomizers().forEach((customizer) -> customizer.customize(connector));
		factory.addAdditionalConnectors(connector);
	}

	/** The cast is safe because both ports use the same type of handler. */
	@SuppressWarnings("unchecked")
	private static <T extends ProtocolHandler> void apply(TomcatProtocolHandlerCustomizer<T> customizer,
			ProtocolHandler handler) {
		customizer.customize((T) handler);
	}

}
