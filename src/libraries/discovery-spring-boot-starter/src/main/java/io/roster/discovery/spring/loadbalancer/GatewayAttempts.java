package io.roster.discovery.spring.loadbalancer;

import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.gateway.server.mvc.common.MvcUtils;

/**
 * Creates the first attempt when Spring Cloud Gateway on WebMVC starts to load-balance a
 * request, and stores it in a request attribute for {@code FailoverProxyExchange}. This
 * works because the gateway's load balancer filter passes on the attributes of the
 * incoming request.
 * <p>
 * {@link InFlightRequests} calls this class. A second lifecycle bean would slow down all
 * clients: Spring Cloud looks up each one for every request, and copies Feign's response
 * for it.
 */
public record GatewayAttempts(Failover failover) {

	/**
	 * Stores a new first attempt in the request's attributes if these contain the
	 * gateway's original URL. Ignores the requests of other clients.
	 */
	void prepare(Request<Object> request) {
		RequestData data = ServiceBalancers.requestData(request);
		if (data != null && data.getAttributes().containsKey(MvcUtils.GATEWAY_ORIGINAL_REQUEST_URL_ATTR)) {
			data.getAttributes().put(Attempt.ATTRIBUTE, this.failover.firstAttempt(data.getHttpMethod(), null));
		}
	}

}
