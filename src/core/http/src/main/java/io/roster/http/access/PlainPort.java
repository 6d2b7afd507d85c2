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
 * Opens a port without TLS beside the port with TLS, while callers change to HTTPS. Both
 * ports have the same address, rules and limits.
 */
public final class PlainPort implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

	private final @Nullable Integer port;

	PlainPort(@Nullable Integer port) {
		this.port = port;
	}

	@Override
	public void customize(TomcatServletWebServerFactory factory) {
		Integer wanted = this.port;
		if (wanted == null) {
			return;
		}
		if (!Ssl.isEnabled(factory.getSsl()) || wanted < 1 || wanted > 65535 || wanted == factory.getPort()) {
			throw new InvalidConfigurationPropertyValueException("roster.access.plain-port", wanted,
					"It must be a port from 1 to 65535 other than server.port, and server.ssl must be set.");
		}
		// The factory has all its settings only when it makes the port with TLS.
		factory.addConnectorCustomizers((connector) -> {
			if (connector.getSecure()) {
				open(factory, wanted);
			}
		});
	}

	/**
	 * Adds a port without TLS, with the address and the limits of the first port.
	 * @param factory has all its settings
	 * @param port the number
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

	/** Both ports have the same kind of handler. */
	@SuppressWarnings("unchecked")
	private static <T extends ProtocolHandler> void apply(TomcatProtocolHandlerCustomizer<T> customizer,
			ProtocolHandler handler) {
		customizer.customize((T) handler);
	}

}
