package io.roster.discovery.spring.loadbalancer.gateway;

import java.util.function.Supplier;

import io.roster.discovery.lane.Baggage;
import io.roster.discovery.spring.lane.AgentBaggage;

import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Applies {@link AgentBaggage} to all routes of Spring Cloud Gateway on WebMVC.
 */
record AgentProxyExchange(ProxyExchange gateway, Supplier<AgentBaggage> agent) implements ProxyExchange {

	@Override
	public RequestBuilder request(ServerRequest request) {
		return this.gateway.request(request);
	}

	@Override
	public ServerResponse exchange(Request request) {
		try (AgentBaggage.Scope _ = this.agent.get().open(() -> request.getHeaders().getOrEmpty(Baggage.HEADER))) {
			return this.gateway.exchange(request);
		}
	}

}
