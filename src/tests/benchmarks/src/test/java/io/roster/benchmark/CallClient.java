package io.roster.benchmark;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The clients of the part "call".
 */
enum CallClient {

	RESTCLIENT("`RestClient`", CallStack.SERVLET),

	FEIGN("Feign", CallStack.SERVLET),

	WEBMVC_GATEWAY("the gateway on WebMVC", CallStack.SERVLET),

	WEBCLIENT("`WebClient`", CallStack.REACTIVE),

	WEBFLUX_GATEWAY("the gateway on WebFlux", CallStack.REACTIVE),

	GRPC("gRPC", CallStack.REACTIVE);

	final String title;

	final CallStack stack;

	CallClient(String title, CallStack stack) {
		this.title = title;
		this.stack = stack;
	}

	/** Returns the clients in {@code benchmark.call.clients}, by default all. */
	static List<CallClient> chosen() {
		String names = System.getProperty("benchmark.call.clients");
		if (names == null) {
			return List.of(values());
		}
		return Arrays.stream(names.toUpperCase(Locale.ROOT).replace('-', '_').split(",", -1))
			.map(CallClient::valueOf)
			.toList();
	}

	boolean isGateway() {
		return this == WEBMVC_GATEWAY || this == WEBFLUX_GATEWAY;
	}

}
